#include "node/directory/spread.hpp"

#include <algorithm>
#include <map>
#include <tuple>

#include "common/wire/services/directory_records.hpp"
#include "node/services/mistakes.hpp"

namespace gavel {
namespace {

using Condition = Candidate::Condition;
using CountByDomain = std::map<std::size_t, std::size_t>;

constexpr std::size_t kSmallestSafeSize = 3;

/// The most replicas that one domain may hold if the others are to form a quorum.
std::size_t domain_limit(std::size_t size) {
  return cluster::broken(cluster::Mistake::crowds_a_domain) ? size / 2 : (size - 1) / 2;
}

/// Returns 0 if no size survives the loss of a domain.
std::size_t safe_size(const CountByDomain& usable, std::size_t chosen) {
  const auto fits = [&](std::size_t size) {
    std::size_t room = 0;
    for (const auto& [domain, nodes] : usable) room += std::min(nodes, domain_limit(size));
    return room >= size;
  };
  if (chosen == 0) {
    // Four replicas need four domains. In three domains, five replicas keep more copies than three.
    for (const std::size_t size : {directory::kMaxMembers, directory::kMaxMembers + 1, kSmallestSafeSize})
      if (fits(size)) return size;
    return 0;
  }
  for (std::size_t size = chosen; size >= kSmallestSafeSize; --size)
    if (fits(size)) return size;
  return 0;
}

/// The size of a group that cannot survive the loss of a domain, usually because one has just failed.
std::size_t fallback_size(std::size_t usable, std::size_t members, std::size_t chosen) {
  const std::size_t goal =
      chosen != 0 ? chosen : std::clamp(members, directory::kMaxMembers, directory::kMaxMembers + 1);
  const std::size_t size = std::min(goal, std::max(usable, members));
  // An even number tolerates no more failures than the odd number below it, so an unusable member only raises the
  // quorum. Two members stay two, because they keep every entry on two disks.
  return size > usable && size > 2 && size % 2 == 0 ? size - 1 : size;
}

/// Picks `size` candidates, each time the one with the lowest rank(candidate, replicas already in its domain).
template <class Rank>
std::vector<Uid> pick_by_rank(std::vector<Candidate> remaining, std::size_t size, const Rank& rank) {
  std::vector<Uid> picked;
  CountByDomain held;
  while (picked.size() < size) {
    const auto best =
        std::ranges::min_element(remaining, {}, [&](const Candidate& one) { return rank(one, held[one.domain]); });
    picked.push_back(best->uid);
    ++held[best->domain];
    remaining.erase(best);
  }
  std::ranges::sort(picked);
  return picked;
}

/// Tells whether the change gives up a member that works while it relies on one that is down.
bool relies_on_down_member(const std::vector<Candidate>& candidates, const std::vector<Uid>& picked) {
  bool drops_up = false;
  bool keeps_down = false;
  for (const Candidate& one : candidates) {
    if (!one.member) continue;
    const bool stays = std::ranges::binary_search(picked, one.uid);
    drops_up = drops_up || (!stays && one.condition == Condition::up);
    keeps_down = keeps_down || (stays && one.condition == Condition::down);
  }
  return drops_up && keeps_down;
}

}  // namespace

std::vector<Uid> spread(const std::vector<Candidate>& candidates, std::size_t chosen) {
  std::vector<Uid> members;
  CountByDomain usable_by_domain;
  std::size_t usable = 0;
  for (const Candidate& one : candidates) {
    if (one.member) members.push_back(one.uid);
    if (!one.is_usable()) continue;
    ++usable_by_domain[one.domain];
    ++usable;
  }
  std::ranges::sort(members);

  std::vector<Uid> picked;
  if (const std::size_t size = safe_size(usable_by_domain, chosen); size != 0) {
    picked = pick_by_rank(candidates, size, [&](const Candidate& one, std::size_t held) {
      return std::tuple(!one.is_usable() || held >= domain_limit(size), !one.member, held, one.condition);
    });
  } else {
    picked = pick_by_rank(candidates, fallback_size(usable, members.size(), chosen),
                          [](const Candidate& one, std::size_t held) {
                            const Condition use = one.is_usable() ? Condition::up : one.condition;
                            return std::tuple(use, held, !one.member, one.condition);
                          });
  }
  // The nodes of a failed domain become lost one after the other. Such a change waits until the last one has.
  return relies_on_down_member(candidates, picked) ? members : picked;
}

}  // namespace gavel
