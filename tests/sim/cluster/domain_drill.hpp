// Cuts a failure domain off a cluster that is at rest, and checks that the rest of the cluster keeps serving.
#pragma once

#include <string>

#include "tests/sim/cluster/cluster_world.hpp"

namespace gavel::sim {

/// Cuts all links between the nodes with this label and the other nodes.
void cut_off_domain(ClusterWorld& world, const std::string& domain);

/// Cuts off the domain of a random node, and reconnects it afterwards. Throws a Violation unless every group that the
/// metadata group has placed safely gets a leader outside the domain that commits its whole log.
void drill_domain_loss(ClusterWorld& world);

}  // namespace gavel::sim
