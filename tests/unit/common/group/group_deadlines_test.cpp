// The rule for deadlines, on replicas in virtual time with seeded faults. Injected bugs prove the checks.
#include <catch2/catch.hpp>

#include "common/base/random.hpp"
#include "common/hosting/deadlines.hpp"
#include "common/order/mistakes.hpp"
#include "tests/random_cases.hpp"
#include "tests/unit/common/group/group_leases.hpp"
#include "tests/unit/common/order/order_pipe.hpp"

namespace gavel::group::deadlines_test {
namespace {

using hosting::DeadlineProposer;

constexpr std::array<std::uint64_t, 3> kUids{1, 2, 3};

/// Three replicas, each with the part of a host that proposes deadlines.
class TimedGroup {
 public:
  explicit TimedGroup(
      wire::Policy policy, const order::Pipe::MakeMachine& make = [] { return std::make_unique<Leases>(); })
      : pipe({.compact_entries = 12, .retained_entries = 2}, make) {
    pipe.found({kUids.begin(), kUids.end()}, policy, kLevel);
  }

  void crash(std::uint64_t uid) {
    proposers.erase(uid);
    pipe.crash(uid);
  }
  void run(Duration time) {
    for (const TimePoint end = pipe.now().at + time; pipe.now().at < end; pipe.run(200us))
      for (const auto uid : kUids)
        if (pipe[uid].replica) propose(uid);
  }
  const Leases::State& state(std::uint64_t uid = 1) { return Leases::of(pipe.at(uid).machine()); }
  void grant(std::uint64_t uid, std::uint64_t count, Duration first, Duration step) {
    pipe.submit(uid, {wire::RequestKind::proposal, {}, {}, Leases::grant(count, first, step)});
  }
  /// Runs until all replicas have the same state, without a lease. Returns false after 20 seconds.
  bool drain() {
    for (int i = 0; i < 100; ++i) {
      run(200ms);
      const auto leader = pipe.leader();
      if (leader && hosting::leads_surely(pipe.at(*leader)) && pipe.agree() && state().open.empty()) return true;
    }
    return false;
  }

  order::Pipe pipe;
  std::map<std::uint64_t, DeadlineProposer> proposers;

 private:
  void propose(std::uint64_t uid) {
    const auto& machine = dynamic_cast<const order::TimedStateMachine&>(pipe.at(uid).machine());
    auto& proposer = proposers.try_emplace(uid, pipe.at(uid), machine).first->second;
    for (const auto& answer : std::exchange(pipe[uid].answers, {}))
      if (answer.id == DeadlineProposer::kId) proposer.on_answer();
    if (auto due = proposer.take(pipe.now())) pipe.step(uid, order::Submit{{*std::move(due)}});
  }
};

void disturb(TimedGroup& group, Random& random) {
  const std::uint64_t uid = kUids.at(random.next() % kUids.size());
  if (!group.pipe[uid].replica)
    group.pipe.start(uid);
  else if (random.chance(0.3))
    group.crash(random.chance(0.5) ? group.pipe.leader().value_or(uid) : uid);
  else if (random.chance(0.3))
    group.pipe.isolate(group.pipe.leader().value_or(uid));
  else if (random.chance(0.5))
    group.pipe.heal();
  if (group.pipe[uid].replica) group.grant(uid, 5, random.between(0ms, 300ms), random.between(0ms, 80ms));
  group.run(random.between(10ms, 500ms));
}

/// Each lease's event must have one place in the log, in every life of every replica.
bool expires_twice(TimedGroup& group) {
  std::map<Bytes, Slot> places;
  for (const auto uid : kUids)
    for (const auto& event : group.pipe[uid].events)
      if (places.try_emplace(event.event.body, event.slot).first->second != event.slot) return true;
  return false;
}

/// What went wrong in the run with this seed, or nothing.
std::string violation_in(std::uint64_t seed) {
  constexpr std::array kPolicies{wire::Policy::sequencer, wire::Policy::raft, wire::Policy::rotating};
  Random random(seed);
  TimedGroup group(kPolicies.at(seed % kPolicies.size()));
  for (int fault = 0; fault < 12; ++fault) disturb(group, random);
  group.pipe.heal();
  for (const auto uid : kUids)
    if (!group.pipe[uid].replica) group.pipe.start(uid);
  // A leadership transfer writes entries and delays timers. After failures, it can wait for 16 hold-down times.
  for (int i = 0; i < 300 && group.pipe.leader() != kUids.back(); ++i) group.run(200ms);
  if (group.pipe.leader() != kUids.back()) return "the preferred leader never takes over";
  if (!group.drain()) return "a lease never expires";
  if (expires_twice(group) || group.state().expired != group.state().granted) return "a lease expires twice";
  if (group.state().early_proposals > 0) return "a command is early";

  constexpr std::uint64_t kDense = 20;
  const std::uint64_t proposals = group.state().proposals;
  group.grant(1, kDense, 50ms, random.between(7ms, 30ms));
  if (!group.drain()) return "a lease never expires";
  if (group.state().proposals > proposals + kDense) return "a deadline has several commands";
  if (group.state().last_delay > 5ms) return "a timer is late";

  const Slot last = group.pipe.at(1).last();
  group.run(500ms);
  return group.pipe.at(1).last() == last ? "" : "an idle group writes";
}

/// Its deadline has always passed, whatever it applies.
struct Stuck : Leases {
  explicit Stuck(WallTime at) : deadline(at) {}
  std::optional<WallTime> next_deadline() const override { return deadline; }
  WallTime deadline;
};

}  // namespace

TEST_CASE("timers fire once, on time and never early, through crashes and partitions under each policy") {
  for (std::uint64_t seed = 1; seed <= random_cases(72); ++seed) {
    CAPTURE(seed);
    const std::string violation = violation_in(seed);
    INFO(violation);
    REQUIRE(violation.empty());
  }
}

#ifdef GAVEL_MUTANTS
TEST_CASE("the checks of timers find each injected bug") {
  using order::Mistake;
  const auto [mistake, violation] =
      GENERATE(table<Mistake, std::string>({{Mistake::deadline_early, "a command is early"},
                                            {Mistake::deadline_floods, "a deadline has several commands"},
                                            {Mistake::deadline_always_pauses, "a timer is late"}}));
  const InjectedBug injected(mistake);
  const std::string found = violation_in(3);
  CHECK(found == violation);
}
#endif

TEST_CASE("an idle minute adds no entry, also with a lease that ends later") {
  TimedGroup group(wire::Policy::sequencer);
  group.grant(1, 1, 1h, {});
  group.run(5s);
  REQUIRE(group.state().open.size() == 1);
  const Slot last = group.pipe.at(1).last();
  group.run(1min);
  CHECK(group.pipe.at(1).last() == last);
}

TEST_CASE("a command that leaves its deadline is repeated ten times a second, and an extreme deadline is safe") {
  const auto [deadline, proposals] =
      GENERATE(table<std::int64_t, std::uint64_t>({{1, 10}, {INT64_MIN, 10}, {INT64_MAX, 0}}));
  TimedGroup group(wire::Policy::sequencer, [at = WallTime{deadline}] { return std::make_unique<Stuck>(at); });
  group.run(2s);
  const std::uint64_t before = group.state().proposals;
  group.run(1s);
  CHECK(group.state().proposals - before == proposals);
}

}  // namespace gavel::group::deadlines_test
