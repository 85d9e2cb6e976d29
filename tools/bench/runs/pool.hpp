// Measurements of a large temporary cluster in which most nodes are spare.
#pragma once

#include "tools/bench/cluster/target.hpp"

namespace gavel::bench {

/// The mean use of one node, for each second.
struct NodeCost {
  double cpu_ms = 0;
  double messages = 0;  ///< Received over TCP.
  double beacons = 0;   ///< Received over UDP.
};

struct PoolCost {
  NodeCost all;  ///< The sum of all nodes.
  NodeCost leader;
  NodeCost voter;
  NodeCost learner;
};

/// Adds nodes one at a time, each after the previous one has registered.
void grow_pool(Target& target, std::size_t nodes);
/// The roles are those in the metadata group.
PoolCost measure_pool(Target& target, Duration settle, Duration length);
/// Kills the metadata leader, and returns the time until the newest node has had an entry committed. Restarts the
/// leader.
Duration measure_metadata_failover(Target& target);

}  // namespace gavel::bench
