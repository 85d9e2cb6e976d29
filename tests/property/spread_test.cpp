// Properties of spread(), on seeded random clusters. The reference tries every subset of the nodes.
#include "node/directory/spread.hpp"

#include <algorithm>
#include <array>
#include <bit>
#include <catch2/catch.hpp>

#include "common/base/random.hpp"

namespace gavel {
namespace {

using Condition = Candidate::Condition;

constexpr std::uint64_t kSeeds = 3000;
constexpr std::size_t kMostDomains = 5;

/// A set of candidates. Bit i stands for the candidate with uid i + 1.
using Set = unsigned;

Set bit_of(Uid uid) { return 1U << (uid.value - 1); }
std::size_t size_of(Set set) { return static_cast<std::size_t>(std::popcount(set)); }

struct Case {
  std::vector<Candidate> candidates;
  std::size_t chosen = 0;

  template <class Predicate>
  Set where(const Predicate& predicate) const {
    Set set = 0;
    for (const Candidate& one : candidates) set |= predicate(one) ? bit_of(one.uid) : 0;
    return set;
  }
  Set members() const {
    return where([](const Candidate& one) { return one.member; });
  }
  Set usable() const {
    return where([](const Candidate& one) { return one.is_usable(); });
  }
  Set in(Condition condition) const {
    return where([&](const Candidate& one) { return one.condition == condition; });
  }
  Set result() const {
    Set set = 0;
    for (const Uid uid : spread(candidates, chosen)) set |= bit_of(uid);
    return set;
  }
  /// The same cluster after the group has moved. Only a node that is up can join, so the others are no candidates.
  Case moved_to(Set set) const {
    Case next{{}, chosen};
    for (Candidate one : candidates) {
      one.member = (set & bit_of(one.uid)) != 0;
      if (one.member || one.condition == Condition::up) next.candidates.push_back(one);
    }
    return next;
  }
  std::array<Set, kMostDomains> domains() const {
    std::array<Set, kMostDomains> all{};
    for (const Candidate& one : candidates) all.at(one.domain) |= bit_of(one.uid);
    return all;
  }
};

bool leaves_quorum(const std::array<Set, kMostDomains>& domains, Set group) {
  return std::ranges::all_of(domains, [&](Set domain) { return size_of(group & ~domain) > size_of(group) / 2; });
}

Case drawn_case(std::uint64_t seed, bool with_down_members) {
  Random random(seed);
  Case drawn;
  drawn.chosen = std::array<std::size_t, 4>{0, 3, 5, 7}.at(static_cast<std::size_t>(random.between(0, 3)));
  const std::int64_t domains = random.between(1, std::int64_t{kMostDomains});
  const auto nodes = static_cast<std::uint64_t>(random.between(1, 9));
  const double share_of_members = random.chance(0.2) ? 0 : 0.5;
  for (std::uint64_t uid = 1; uid <= nodes; ++uid) {
    Candidate one{Uid{uid}, static_cast<std::size_t>(random.between(0, domains - 1)), Condition::up, false};
    one.member = size_of(drawn.members()) < 7 && random.chance(share_of_members);
    if (one.member && random.chance(0.3))
      one.condition = static_cast<Condition>(random.between(with_down_members ? 1 : 2, 4));
    drawn.candidates.insert(drawn.candidates.begin() + random.between(0, static_cast<std::int64_t>(uid) - 1), one);
  }
  return drawn;
}

/// Returns every set of usable nodes that survives the loss of any domain and has the most preferred size.
std::vector<Set> best_groups(const Case& drawn) {
  std::vector<std::size_t> sizes{4, 5, 3};
  if (drawn.chosen != 0) sizes.clear();
  for (std::size_t size = drawn.chosen; size >= 3; --size) sizes.push_back(size);
  const Set usable = drawn.usable();
  const auto domains = drawn.domains();
  std::vector<Set> best;
  for (const std::size_t size : sizes) {
    for (Set group = usable; group != 0; group = (group - 1) & usable)
      if (size_of(group) == size && leaves_quorum(domains, group)) best.push_back(group);
    if (!best.empty()) break;
  }
  return best;
}

}  // namespace

TEST_CASE("a group survives the loss of any domain whenever that is possible, with the fewest moves") {
  std::uint64_t possible = 0;
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    CAPTURE(seed);
    const Case drawn = drawn_case(seed, false);
    const auto best = best_groups(drawn);
    if (best.empty()) continue;
    ++possible;
    const Set result = drawn.result();
    REQUIRE(std::ranges::count(best, result) == 1);
    const Set members = drawn.members();
    REQUIRE(
        std::ranges::none_of(best, [&](Set other) { return size_of(other & members) > size_of(result & members); }));
  }
  CHECK(possible > kSeeds / 5);
}

TEST_CASE("a group that cannot survive the loss of a domain uses both domains and keeps its fault tolerance") {
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    CAPTURE(seed);
    const Case drawn = drawn_case(seed, false);
    if (!best_groups(drawn).empty()) continue;
    const Set result = drawn.result();
    const Set usable = drawn.usable();
    const std::size_t goal = drawn.chosen == 0 ? 4 : drawn.chosen;
    REQUIRE(size_of(result & usable) >= std::min(goal, size_of(usable)));
    REQUIRE(size_of(result) <= (drawn.chosen == 0 ? 5 : drawn.chosen));
    REQUIRE((size_of(result) - 1) / 2 >= (std::min(goal, std::max<std::size_t>(size_of(drawn.members()), 1)) - 1) / 2);
    if ((result & ~usable) != 0) REQUIRE((usable & ~result) == 0);
    for (const Set domain : drawn.domains())
      if ((domain & usable & ~result) != 0) REQUIRE(size_of(result & domain) >= size_of(result) / 2);
  }
}

TEST_CASE("a placed group does not move again, even if any one of its nodes goes down") {
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    CAPTURE(seed);
    const Case drawn = drawn_case(seed, false);
    const Set result = drawn.result();
    const Case placed = drawn.moved_to(result);
    REQUIRE(placed.result() == result);
    for (std::size_t i = 0; i < placed.candidates.size(); ++i) {
      Case with_one_down = placed;
      if (placed.candidates[i].condition == Condition::up) with_one_down.candidates[i].condition = Condition::down;
      REQUIRE(with_one_down.moved_to(result).result() == result);
    }
  }
}

TEST_CASE("a group never gives up a working replica while it keeps one that is down") {
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    CAPTURE(seed);
    const Case drawn = drawn_case(seed, true);
    const Set result = drawn.result();
    if ((result & drawn.in(Condition::down)) != 0) REQUIRE((drawn.members() & drawn.in(Condition::up) & ~result) == 0);
    REQUIRE(drawn.moved_to(result).result() == result);
  }
}

}  // namespace gavel
