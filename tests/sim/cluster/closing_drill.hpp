// The simulator's `closing` mode: a lot or a single auction reaches its end during a fault. The checks use only the
// simulator's clock and what the clients receive, never the outages that the nodes declare.
#pragma once

#include "tests/sim/cluster/cluster_world.hpp"

namespace gavel::sim {

/// Throws a Violation if a bidder who began in time is too late, if the lot is extended without an outage, or if it
/// does not close.
void drill_closing(ClusterWorld& world);

}  // namespace gavel::sim
