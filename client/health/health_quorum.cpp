#include "client/health/health_quorum.hpp"

#include <algorithm>
#include <vector>

#include "client/print/rows.hpp"
#include "common/wire/finding_codes.hpp"

namespace gavel::cli {
namespace {

const NodeAnswer* node_with(const Sight& sight, Uid uid) {
  const auto at = std::ranges::find_if(sight.nodes, [&](const NodeAnswer& one) { return one.node.uid == uid; });
  return at == sight.nodes.end() ? nullptr : &*at;
}

/// Tells whether `group.heard` includes this voter.
bool counts_for_quorum(const GroupView& group, const MemberView& voter) {
  if (group.word == nullptr) return voter.has_data() || voter.is_leader;
  const auto entry = std::ranges::find(group.word->members, voter.uid, &wire::MemberStatus::uid);
  return entry != group.word->members.end() && entry->heard;
}

/// The voters that do not count for the quorum.
struct AbsentVoters {
  std::vector<std::string> names;  ///< Those that may still have their data.
  std::size_t running = 0;         ///< How many of `names` are running.
  std::size_t hung = 0;            ///< How many of `names` accept connections but do not respond.
  std::vector<std::string> lost;   ///< Those that run without their data.
  /// Those whose name now belongs to a running node with another ID. Their data directories may still exist.
  std::vector<std::string> restarted;
};

bool has_running_namesake(const Sight& sight, const MemberView& member) {
  const auto is_namesake = [&](const NodeAnswer& one) {
    return one.report && one.node.uid != member.uid && one.node.name == member.name;
  };
  return std::ranges::any_of(sight.nodes, is_namesake) || std::ranges::any_of(sight.joining, is_namesake);
}

AbsentVoters absent_voters(const Sight& sight, const GroupView& group) {
  AbsentVoters absent;
  for (const MemberView& member : group.members) {
    if (!member.is_voter || counts_for_quorum(group, member)) continue;
    if (const auto* successor = successor_of(sight, member.uid)) {
      absent.lost.push_back(successor->node.name);
      continue;
    }
    const auto* node = node_with(sight, member.uid);
    if ((node == nullptr || (!node->report && !node->hung)) && has_running_namesake(sight, member)) {
      absent.restarted.push_back(member.name);
      continue;
    }
    absent.names.push_back(member.name);
    if (node != nullptr && node->report) ++absent.running;
    if (node != nullptr && node->hung) ++absent.hung;
  }
  std::ranges::sort(absent.lost);
  std::ranges::sort(absent.restarted);
  return absent;
}

/// Names the nodes that would restore the quorum, e.g. "start n3 or n4".
std::string advice_to_start(const AbsentVoters& absent, std::size_t needed) {
  const std::size_t count = absent.names.size();
  if (count == 0) return "start its nodes";
  const std::string verb = absent.running == count ? "reconnect "
                           : absent.hung == count  ? "repair or restart "
                           : absent.running > 0    ? "start or reconnect "
                           : absent.hung > 0       ? "start or repair "
                                                   : "start ";
  if (needed == 1 && count <= 2) return verb + joined(absent.names, " or ");
  return verb + (needed < count ? "any " + std::to_string(needed) + " of " : "") + joined(absent.names);
}

/// Without the metadata group, the names of other groups may be unknown. The command then finds the groups itself.
std::string recover_command(const GroupView& group) {
  const bool named = group.auction != nullptr || group.sale != nullptr;
  return "gavel cluster recover" + (named ? " " + group.title : "");
}

std::string advice_to_restore(const GroupView& group) {
  if (group.auction == nullptr && group.sale == nullptr)
    return "restore the cluster from a backup: gavel-node --bootstrap --restore FILE";
  return "restore it from a backup: gavel cluster restore FILE " + group.title + " --to NODE";
}

/// No running node has a replica. The group may have been assigned to other nodes since, so every stopped node counts.
QuorumDiagnosis without_replica(const Sight& sight, const GroupView& group) {
  std::vector<std::string> stopped;
  for (const NodeAnswer& one : sight.nodes)
    if (!one.report && successor_of(sight, one.node.uid) == nullptr) stopped.push_back(one.node.name);
  const std::string what = "has no quorum: no running node has a replica of it; ";
  if (!stopped.empty())
    return {wire::finding::kNoQuorum,
            what + "start " + joined(stopped) + ". If their data is permanently gone, " + advice_to_restore(group)};
  const bool was_lost = std::ranges::any_of(group.members, [&](const MemberView& member) {
    return member.own != nullptr || successor_of(sight, member.uid) != nullptr;
  });
  if (was_lost) return {wire::finding::kReplicasLost, what + advice_to_restore(group)};
  return {wire::finding::kNoQuorum, what + "if it was not created just now, " + advice_to_restore(group)};
}

/// Running nodes that are not members, and are not known to have replaced one.
std::vector<std::string> empty_nodes(const Sight& sight, const AbsentVoters& absent) {
  std::vector<std::string> names;
  for (const auto* list : {&sight.nodes, &sight.joining})
    for (const NodeAnswer& one : *list)
      if (is_joining(one) && std::ranges::find(absent.lost, one.node.name) == absent.lost.end())
        names.push_back(one.node.name);
  return names;
}

/// A node that has restarted looks for the others at the addresses that it remembers.
bool waits_after_restart(const NodeAnswer& one) {
  return one.report && std::ranges::any_of(one.report->coded_alarms, [](const wire::Alarm& alarm) {
           return alarm.code == wire::finding::kRestartWaiting;
         });
}

}  // namespace

const NodeAnswer* successor_of(const Sight& sight, Uid uid) {
  const auto* old = node_with(sight, uid);
  if (!uid || (old != nullptr && old->report)) return nullptr;
  for (const auto* list : {&sight.nodes, &sight.joining})
    for (const NodeAnswer& one : *list) {
      if (!one.report) continue;
      if (std::ranges::find(one.report->former_uids, uid) != one.report->former_uids.end()) return &one;
      // A member with another name may merely have been given the address.
      if (old != nullptr && one.node.endpoints.client == old->node.endpoints.client &&
          (one.node.name == old->node.name || is_joining(one)))
        return &one;
    }
  return nullptr;
}

bool is_foreign(const Sight& sight, const NodeAnswer& node) {
  if (!node.report || is_joining(node)) return false;
  const auto metadata = std::ranges::find(node.report->groups, kDirectoryGroup, &wire::GroupStatus::group);
  return std::ranges::none_of(sight.nodes,
                              [&](const NodeAnswer& ours) { return metadata->config.is_member(ours.node.uid); });
}

QuorumDiagnosis diagnose_quorum(const Sight& sight, const GroupView& group) {
  if (!group.leader && std::ranges::none_of(group.members, &MemberView::has_data)) return without_replica(sight, group);
  const std::size_t voters = group.config.voters.size();
  const std::size_t needed = group.majority() - group.heard;
  const AbsentVoters absent = absent_voters(sight, group);
  std::string what = "has no quorum: " + std::to_string(group.heard) + " of " + std::to_string(voters) +
                     (voters == 1 ? " replica" : " replicas") + (group.heard == 1 ? " is up; " : " are up; ");
  if (absent.names.size() + absent.restarted.size() < needed)
    return {wire::finding::kQuorumLost, what + joined(absent.lost) +
                                            (absent.lost.size() == 1 ? " has lost its" : " have lost their") +
                                            " data and cannot vote (a node keeps a corrupt log as log.damaged-N). To "
                                            "continue from the best surviving replica, run: " +
                                            recover_command(group)};
  if (absent.names.size() < needed) {
    what += joined(absent.restarted) +
            (absent.restarted.size() == 1
                 ? " restarted without its data and cannot vote. Restore its data directory"
                 : " restarted without their data and cannot vote. Restore their data directories");
    if (!absent.names.empty()) what += " and " + advice_to_start(absent, absent.names.size());
    return {wire::finding::kNoQuorum, what + ", or run: " + recover_command(group)};
  }
  what += advice_to_start(absent, needed);
  if (absent.running == absent.names.size()) return {wire::finding::kNoQuorum, what};
  if (const auto empty = empty_nodes(sight, absent); !empty.empty())
    what += " (" + joined(empty) + " started without data and cannot vote)";
  if (std::ranges::any_of(sight.nodes, waits_after_restart))
    what +=
        ". If their addresses have changed, list the new ones in the file DIR/peers of gavel serve, or after --join, "
        "and restart";
  return {wire::finding::kNoQuorum, what + ". If their data is permanently gone, run: " + recover_command(group)};
}

}  // namespace gavel::cli
