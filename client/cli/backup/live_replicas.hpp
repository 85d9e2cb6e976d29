// What the nodes' status reports show about a group that may have lost its quorum. These functions do no I/O.
#pragma once

#include <string>
#include <vector>

#include "client/remote/node_answers.hpp"

namespace gavel::cli {

/// A usable replica on a running node. The pointers refer to the reports that it was found in.
struct LiveReplica {
  const NodeAnswer* node = nullptr;
  const wire::GroupStatus* status = nullptr;
};

/// The usable replicas of a group, with the most recent log first. Among equals, the leader comes first, then voters.
std::vector<LiveReplica> live_replicas(const std::vector<NodeAnswer>& nodes, GroupId group);

/// Whether any node reports a leader for the group.
bool has_leader(const std::vector<NodeAnswer>& nodes, GroupId group);

/// The voters of a group, according to its most recent log.
struct Voters {
  std::vector<Uid> running;
  std::vector<Uid> lost;  ///< Unreachable, or without a usable replica.
  /// Every quorum includes a running voter, so the most recent log contains every acknowledged request.
  bool hold_everything = false;

  bool have_quorum() const { return running.size() > lost.size(); }
};

/// `replicas` comes from live_replicas() and is not empty. `assigned` lists the members that the metadata group wants.
Voters voters_of(const std::vector<LiveReplica>& replicas, const std::vector<Uid>& assigned);

}  // namespace gavel::cli
