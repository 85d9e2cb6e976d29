#include "tests/sim/cluster/domain_drill.hpp"

#include <algorithm>
#include <vector>

#include "tests/sim/checkers/violation.hpp"
#include "tests/sim/cluster/domain_checks.hpp"

namespace gavel::sim {
namespace {

std::vector<GroupId> safely_placed_groups(const ClusterWorld& world) {
  const DirectoryState& state = world.checks.directory.newest();
  std::vector<GroupId> groups;
  const auto add = [&](GroupId group, const std::vector<Uid>& members) {
    const bool complete = std::ranges::all_of(members, [&](Uid uid) { return world.exists(uid); });
    if (complete && survives_any_domain(state, members) && !world.is_orphan(group)) groups.push_back(group);
  };
  add(kDirectoryGroup, voters_wanted(state));
  for (const auto& [name, standing] : state.standing) add(standing.group, voters_wanted(state));
  for (const auto& id : state.running) add(state.auctions.at(id).group, state.auctions.at(id).members);
  for (const auto& [id, sale] : state.sales) add(sale.group, sale.members);
  return groups;
}

bool is_served_outside(const ClusterWorld& world, GroupId group, const std::string& domain) {
  return std::ranges::any_of(world.nodes, [&](const ClusterNode& node) {
    const auto* replica =
        node.node && world.cluster.domains[node.index] != domain ? node.node->replica(group) : nullptr;
    return replica != nullptr && replica->leads() && replica->commit() == replica->last();
  });
}

}  // namespace

void cut_off_domain(ClusterWorld& world, const std::string& domain) {
  std::vector<bool> inside;
  for (const std::string& label : world.cluster.domains) inside.push_back(label == domain);
  world.network.split(inside);
  world.narrator.say("failure domain " + domain + " is cut off");
}

void drill_domain_loss(ClusterWorld& world) {
  static constexpr Duration kPatience = 5s;
  const std::string domain = world.cluster.domains[static_cast<std::size_t>(
      world.random.between(0, static_cast<std::int64_t>(world.plan.founders) - 1))];
  if (domain.empty()) return;
  auto waiting = safely_placed_groups(world);
  cut_off_domain(world, domain);
  const TimePoint give_up = world.timeline.now() + kPatience;
  // By then, a leader that has lost its quorum has stepped down.
  world.run_until(world.timeline.now() + 4 * world.plan.options.suspicion);
  while (!waiting.empty()) {
    if (world.timeline.now() > give_up)
      throw Violation(Invariant::liveness,
                      "group " + print(waiting.front()) + " does not survive the loss of failure domain " + domain);
    world.run_until(world.timeline.now() + 20ms);
    std::erase_if(waiting, [&](GroupId group) { return is_served_outside(world, group, domain); });
  }
  world.network.clear_links();
}

}  // namespace gavel::sim
