#include "client/cli/backup/live_replicas.hpp"

#include <algorithm>
#include <tuple>

#include "client/remote/group_view.hpp"
#include "common/wire/recovery.hpp"

namespace gavel::cli {

std::vector<LiveReplica> live_replicas(const std::vector<NodeAnswer>& nodes, GroupId group) {
  std::vector<LiveReplica> replicas;
  for (const NodeAnswer& one : nodes) {
    const auto* status = own_word(one, group);
    // A replica without voters has not received its first snapshot yet.
    if (status != nullptr && !status->repairing && !status->config.voters.empty()) replicas.push_back({&one, status});
  }
  const auto rank = [](const LiveReplica& one) {
    const auto& status = *one.status;
    return std::tuple(status.last_term, status.last, status.role == wire::Role::leader, !status.observer,
                      status.config.is_voter(one.node->node.uid), one.node->node.is_fit());
  };
  std::ranges::stable_sort(replicas, [&](const auto& a, const auto& b) { return rank(a) > rank(b); });
  return replicas;
}

bool has_leader(const std::vector<NodeAnswer>& nodes, GroupId group) {
  return std::ranges::any_of(nodes, [group](const NodeAnswer& one) {
    const auto* status = own_word(one, group);
    return status != nullptr && status->leader;
  });
}

Voters voters_of(const std::vector<LiveReplica>& replicas, const std::vector<Uid>& assigned) {
  const wire::GroupStatus& best = *replicas.front().status;
  const auto is_running = [&](Uid uid) {
    return std::ranges::any_of(replicas, [uid](const LiveReplica& one) {
      return one.node->node.uid == uid && !one.status->observer && one.node->node.slots > 0;
    });
  };
  Voters voters;
  for (const Uid uid : best.config.voters) (is_running(uid) ? voters.running : voters.lost).push_back(uid);

  // The lost voters could have formed a quorum by themselves after a membership change: by promoting a learner that
  // is lost too, or by removing a running voter. A leader removes only a voter that is no longer assigned.
  const auto is_assigned = [&](Uid uid) { return std::ranges::find(assigned, uid) != assigned.end(); };
  const bool has_same_voters =
      std::ranges::all_of(best.config.learners, is_running) && std::ranges::all_of(voters.running, is_assigned);
  const bool is_current_history = !wire::recovered_since(best.last_term, best.promised);
  voters.hold_everything = voters.running.size() >= voters.lost.size() && has_same_voters && is_current_history;
  return voters;
}

}  // namespace gavel::cli
