// Slows the heartbeats of idle groups when many groups are open, and detects failures for them (PROTOCOL.md §2,
// "Rest"). Every node sends heartbeats in the directory, which never rests, so all groups suspect a silent node as
// quickly as usual. In a pool, a node subscribes to those heartbeats only for its partners, with which it shares a
// resting group.
#pragma once

#include <map>

#include "node/directory/directory_service.hpp"
#include "node/host/replicas.hpp"

namespace gavel::host {

class RestWatch {
 public:
  RestWatch(const NodeSetup& setup, Replicas& replicas) : setup_(setup), replicas_(replicas) {}

  /// Call it for the heartbeats of every group.
  void on_beat(TimePoint at, GroupId group, Uid from, const wire::Beat& beat, NodeEffects& effects);
  void on_directory(Now now, const DirectoryService& directory, NodeEffects& effects);
  /// Call it about once per heartbeat interval.
  void run(Now now, NodeEffects& effects);

 private:
  const NodeSetup& setup_;
  Replicas& replicas_;
  std::map<Uid, TimePoint> beaten_;    ///< Omits nodes that were already reported as silent.
  std::map<Uid, TimePoint> partners_;  ///< The time of the last heartbeat in a shared group.
};

}  // namespace gavel::host
