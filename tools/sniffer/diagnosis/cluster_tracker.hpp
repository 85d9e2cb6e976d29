// Builds the state of a cluster from its traffic. The sniffer sees what nodes send, and not what arrives, so links come
// only from the heartbeats' `hears` lists. Pure, and bounded to 1,024 nodes and 4,096 groups.
#pragma once

#include <map>

#include "tools/sniffer/diagnosis/group_tracker.hpp"
#include "tools/sniffer/watch/standstill.hpp"

namespace gavel::sniffer {

class ClusterTracker {
 public:
  /// `names` outlives this.
  explicit ClusterTracker(const Names& names) : names_(names) {}

  void take(const Seen& seen);
  void advance(WallTime now);
  /// The sniffer has lost messages, or is reading them late.
  void fell_behind();
  /// Call this four times a second.
  ClusterState assess();
  /// Null for an unknown group.
  const ReplicaLogs* logs_of(GroupId group) const {
    return groups_.contains(group) ? &groups_.at(group).logs() : nullptr;
  }

 private:
  struct Node {
    WallTime heard_at;  ///< For a node that has sent nothing, when the sniffer began to wait.
    bool silent = false;
    std::uint64_t messages = 0;
    std::uint64_t rate = 0;
  };

  /// Returns the silent ones.
  std::set<Uid> update_nodes();
  Links confirmed_links(const std::set<Uid>& silent);
  void update_losses(const std::set<Uid>& silent);

  const Names& names_;
  std::map<Uid, Node> nodes_;
  std::map<GroupId, GroupTracker> groups_;
  std::map<std::pair<Uid, Uid>, WallTime> cut_since_;
  StandstillWatch standstills_;
  MessageLoss loss_;
  WallTime now_;
  WallTime behind_until_;
  WallTime counted_since_;
};

}  // namespace gavel::sniffer
