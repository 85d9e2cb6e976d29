// Checks of the pool of idle nodes, in a cluster that has come to rest. Each throws a Violation.
#pragma once

#include "tests/sim/cluster/cluster_world.hpp"

namespace gavel::sim {

/// A quiet learner receives heartbeats only from the metadata leader, and from nodes with which it shares a group.
void check_pool_traffic(ClusterWorld& world);
/// Cuts off the leader of a resting group that has a replica on a quiet learner. That replica must notice it in time.
void drill_silent_partner(ClusterWorld& world);

}  // namespace gavel::sim
