// The simulator's `lockout` mode: a lot reaches its end while web servers come and go, or after a restore. The checks
// use only the simulator's clock and what the clients receive.
#pragma once

#include "tests/sim/cluster/cluster_world.hpp"

namespace gavel::sim {

/// Throws a Violation if the lot closes while its bidders have no way in, if it waits without a reason, or if it does
/// not close.
void drill_lockout(ClusterWorld& world);

}  // namespace gavel::sim
