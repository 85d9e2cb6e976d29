#include "tests/sim/cluster/pool_drill.hpp"

#include <utility>

#include "common/wire/envelope.hpp"
#include "tests/sim/checkers/violation.hpp"

namespace gavel::sim {
namespace {

bool is_quiet_learner(const ClusterNode& node) { return node.node && node.node->replica(kDirectoryGroup)->quiet(); }

}  // namespace

void check_pool_traffic(ClusterWorld& world) {
  // A node stays subscribed to a former partner for ten rest periods.
  const TimePoint strict_from = world.timeline.now() + 22 * world.plan.options.suspicion;
  std::set<std::pair<Uid, Uid>> partners;
  std::string excess;
  auto former = world.on_sent;
  world.on_sent = [&](const ClusterNode& sender, const host::NodeEffects& effects) {
    if (former) former(sender, effects);
    for (const auto& publish : effects.publishes) {
      const auto opened = wire::open(publish.frame, "sim");
      if (!opened || opened->kind != wire::Beat::kKind) continue;
      for (const auto& node : world.nodes) {
        if (node.uid == sender.uid || !is_quiet_learner(node) || !node.subscribes_to(publish.topic)) continue;
        if (opened->envelope.group != kDirectoryGroup) partners.emplace(node.uid, sender.uid);
        if (world.timeline.now() < strict_from || partners.contains({node.uid, sender.uid})) continue;
        if (std::get<wire::Beat>(*opened->body<wire::OrderMessage>()).role != wire::Role::leader)
          excess = show(node.uid) + " receives the heartbeats of " + show(sender.uid) + ", but does not need them";
      }
    }
  };
  world.run_until(strict_from + 3 * world.plan.options.suspicion);
  world.on_sent = std::move(former);
  if (!excess.empty()) throw Violation(Invariant::boundedness, excess);
}

void drill_silent_partner(ClusterWorld& world) {
  for (const auto& node : world.nodes) {
    if (!is_quiet_learner(node)) continue;
    for (const GroupId group : node.node->groups()) {
      const auto* leader = world.leader_of(group);
      if (!leader || leader == &node || !node.node->replica(group)->rests()) continue;
      world.narrator.say(leader->uid, "is cut off while its group rests");
      world.network.isolate(leader->index);
      world.run_until(world.timeline.now() + 2 * world.plan.options.suspicion);
      world.network.isolate(leader->index, false);
      const auto* replica = node.node ? node.node->replica(group) : nullptr;
      if (replica && replica->leader(world.timeline.now()) == leader->uid)
        throw Violation(Invariant::liveness, show(node.uid) + " still follows the silent leader " + show(leader->uid));
      return;
    }
  }
}

}  // namespace gavel::sim
