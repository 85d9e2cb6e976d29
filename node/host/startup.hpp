// Decides when a node has finished starting, so that a rolling restart may stop the next one. A node that has finished
// stays so: later changes in its groups must not take it out of a load balancer.
#pragma once

#include <string>
#include <vector>

#include "node/host/listed_group.hpp"
#include "node/host/replicas.hpp"

namespace gavel::host {

struct NodeSetup;

class Startup {
 public:
  Startup(const NodeSetup& setup, const Replicas& replicas) : setup_(setup), replicas_(replicas) {}

  /// Call it regularly. `metadata` is null unless it lists this run of the node, and its group has a leader.
  void run(TimePoint at, const DirectoryService* metadata);
  /// What the node is waiting for. Empty once it has finished starting.
  const std::string& obstacle() const { return obstacle_; }

 private:
  /// Obstacles for which there is evidence. The node waits for as long as they last.
  std::string known_obstacle(TimePoint at, const DirectoryService& metadata) const;
  /// Obstacles that a node suspects because it has only just started. It waits a limited time for evidence.
  std::string possible_obstacle(TimePoint at, const DirectoryService& metadata) const;
  std::string obstacle_in(TimePoint at, GroupId group, const std::string& title) const;
  /// Returns the other nodes with this node's name that have replicas. After a lost disk, that is its predecessor.
  std::vector<const directory::NodeRecord*> namesakes_with_replicas(const DirectoryService& metadata) const;

  static constexpr const char* kRegistering = "registering with the cluster";

  const NodeSetup& setup_;
  const Replicas& replicas_;
  std::string obstacle_ = kRegistering;
  TimePoint clear_since_ = kNever;  ///< Since when there has been no known obstacle.
};

}  // namespace gavel::host
