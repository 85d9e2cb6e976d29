// Lets the idle groups of a large house rest, and keeps watch for them (PROTOCOL.md §2, "Rest"). Every node beats in
// the directory, which never rests: a node that falls silent is suspected in all groups, as soon as without a
// rest. In a pool, a node subscribes to those heartbeats only for its partners, with which it shares a resting group.
#pragma once

#include <map>

#include "node/directory/directory_service.hpp"
#include "node/host/replicas.hpp"

namespace gavel::host {

class RestWatch {
 public:
  RestWatch(const NodeSetup& setup, Replicas& replicas) : setup_(setup), replicas_(replicas) {}

  /// In any group.
  void on_beat(TimePoint at, GroupId group, Uid from, const wire::Beat& beat, NodeEffects& effects);
  void on_directory(Now now, const DirectoryService& directory, NodeEffects& effects);
  /// About once a heartbeat.
  void run(Now now, NodeEffects& effects);

 private:
  const NodeSetup& setup_;
  Replicas& replicas_;
  std::map<Uid, TimePoint> beaten_;    ///< Omits nodes that were already reported as silent.
  std::map<Uid, TimePoint> partners_;  ///< The time of the last heartbeat in a shared group.
};

}  // namespace gavel::host
