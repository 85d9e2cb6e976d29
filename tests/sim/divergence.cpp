#include "tests/sim/divergence.hpp"

#include <algorithm>

#include "tests/sim/checkers/violation.hpp"
#include "tests/sim/print.hpp"

namespace gavel::sim {
namespace {

constexpr Duration kDigestPeriod = 100ms;
constexpr Duration kRepairBound = 5s;

SimNode& random_voter(GroupWorld& world) {
  const auto& voters = world.goal().voters;
  const auto last = static_cast<std::int64_t>(voters.size()) - 1;
  return world.node(voters[static_cast<std::size_t>(world.random.between(0, last))]);
}

/// Restarts every node with periodic digests, and raises the group to the feature level that they need.
void upgrade(GroupWorld& world, const std::function<void()>& come_to_rest) {
  world.plan.options.digest_period = kDigestPeriod;
  for (const auto index : world.living()) {
    world.crash(world.nodes[index]);
    world.restart(world.nodes[index]);
  }
  world.on_answer = [](SimNode& /*node*/, const order::Answered& /*answer*/) {};
  world.submit(random_voter(world), {wire::RequestKind::raise, {}, {kLevel}, {}});
  come_to_rest();
}

void check_repair(GroupWorld& world, SimNode& victim) {
  const auto deadline = world.timeline.now() + kRepairBound;
  const auto is_unrepaired = [](const SimNode& node) {
    return node.up && (node.ledger->is_corrupt() || node.replica->retakes_state());
  };
  while (!victim.up || std::ranges::any_of(world.nodes, is_unrepaired)) {
    if (world.timeline.now() > deadline)
      throw Violation(Invariant::total_order,
                      "the corrupt state of " + show(victim.uid) + " has not been repaired after 5 s");
    world.run_until(world.timeline.now() + 2ms);
    for (const auto& node : world.nodes)
      if (node.up && node.replica->retakes_state() && !node.ledger->is_corrupt())
        throw Violation(Invariant::total_order, show(node.uid) + " has stopped serving although its state is intact");
  }
}

}  // namespace

bool draws_divergence(const GroupWorld& world, const RunOptions& options) {
  // An onlooker would rightly report the different digests. A ledger in a file has faults of its own.
  return world.plan.mode == Mode::damage && options.faults.test(static_cast<std::size_t>(Fault::diverged)) &&
         options.onlooker == nullptr && !world.plan.filed && world.goal().voters.size() >= 3;
}

void diverge_and_repair(GroupWorld& world, const std::function<void()>& come_to_rest) {
  upgrade(world, come_to_rest);
  for (int round = 0; round < 2; ++round) {
    auto* const leader = world.leader();
    auto& victim = leader != nullptr && world.random.chance(0.3) ? *leader : random_voter(world);
    world.narrator.say(victim.uid, "has a corrupt state");
    world.statistics.count(Fault::diverged);
    victim.ledger->corrupt();
    if (world.random.chance(0.5)) world.clients->go_on();
    if (world.random.chance(0.3)) {  // It may crash before, during or after the repair.
      world.run_until(world.timeline.now() + world.random.between(Duration{}, 2 * kDigestPeriod));
      world.crash(victim);
      world.restart(victim);
    }
    check_repair(world, victim);
    come_to_rest();
  }
}

}  // namespace gavel::sim
