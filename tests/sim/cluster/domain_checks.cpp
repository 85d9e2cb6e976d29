#include "tests/sim/cluster/domain_checks.hpp"

#include <algorithm>
#include <map>

#include "tests/sim/checkers/violation.hpp"
#include "tests/sim/print.hpp"

namespace gavel::sim {
namespace {

struct PlacedGroup {
  std::vector<Uid> members;
  std::size_t chosen = 0;
  bool uses_slots = false;
};

std::map<std::string, PlacedGroup> placed_groups(const DirectoryState& state) {
  std::map<std::string, PlacedGroup> groups{{"directory", {voters_wanted(state), directory::kMaxVoters, false}}};
  for (const auto& id : state.running) groups[id] = {state.auctions.at(id).members, state.placement.replicas, true};
  for (const auto& [id, sale] : state.sales)
    if (!sale.archived) groups[id] = {sale.members, state.placement.replicas_of(id), false};
  return groups;
}

std::map<std::string, std::size_t> count_by_domain(const DirectoryState& state, const std::vector<Uid>& uids) {
  std::map<std::string, std::size_t> counts;
  for (const Uid uid : uids) {
    const std::string label(state.placement.domain_of(uid));
    ++counts[label.empty() ? "only " + show(uid) : label];
  }
  return counts;
}

void check_placed_group(const DirectoryState& state, const std::string& name, const PlacedGroup& group) {
  const auto violation = [&](const std::string& what) {
    return Violation(Invariant::placement, name + " is on " + show(group.members) + ", " + what);
  };
  std::vector<Uid> usable;
  std::size_t fit_members = 0;
  for (const auto& [uid, node] : state.nodes) {
    const bool member = std::ranges::binary_search(group.members, uid);
    if (member && node.life == directory::Life::down) return;  // A move may wait until the node is up or lost.
    if (!node.is_fit()) continue;
    fit_members += member ? 1 : 0;
    if (member || !group.uses_slots || node.used < node.slots) usable.push_back(uid);
  }
  if (group.members.size() > (group.chosen == 0 ? directory::kMaxMembers + 1 : group.chosen))
    throw violation("which is too many replicas");
  const auto available = count_by_domain(state, usable);
  if (available.size() < 3) {
    if (fit_members < group.members.size() && fit_members < usable.size())
      throw violation("and a spare node could replace a member");
    return;
  }
  if (fit_members < group.members.size() || !survives_any_domain(state, group.members))
    throw violation("and would not survive the loss of a domain although " + show(usable) + " are available");
  if (group.chosen == 0) return;
  std::size_t room = 0;
  for (const auto& [domain, nodes] : available) room += std::min(nodes, group.chosen / 2);
  if (room >= group.chosen && group.members.size() < group.chosen)
    throw violation("and " + std::to_string(group.chosen) + " replicas are possible");
}

}  // namespace

bool survives_any_domain(const DirectoryState& state, const std::vector<Uid>& members) {
  return std::ranges::all_of(count_by_domain(state, members),
                             [&](const auto& domain) { return 2 * domain.second < members.size(); });
}

void check_domains(const DirectoryState& state) {
  if (state.placement.domains.empty()) return;
  for (const auto& [name, group] : placed_groups(state)) check_placed_group(state, name, group);
}

void check_no_flapping(const DirectoryState& before, const DirectoryState& after) {
  const bool one_went_down = std::ranges::any_of(after.nodes, [&](const auto& entry) {
    const auto earlier = before.nodes.find(entry.first);
    return earlier != before.nodes.end() && earlier->second.life == directory::Life::up &&
           entry.second.life == directory::Life::down;
  });
  if (!one_went_down || after.placement.domains.empty()) return;
  const auto earlier = placed_groups(before);
  for (const auto& [name, group] : placed_groups(after)) {
    // A move that waited for another node may go ahead now, so only a group without absent members counts.
    const auto& members = earlier.at(name).members;
    const bool waited = std::ranges::any_of(members, [&](Uid uid) {
      return before.nodes.contains(uid) && before.nodes.at(uid).life == directory::Life::down;
    });
    if (!waited && group.members != members)
      throw Violation(Invariant::placement,
                      name + " moves from " + show(members) + " to " + show(group.members) + " because a node is down");
  }
}

}  // namespace gavel::sim
