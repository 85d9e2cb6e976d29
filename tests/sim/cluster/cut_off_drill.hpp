// The drill `cut_off_gateway`: a client's node loses the others while a bid is waiting there.
#pragma once

#include "tests/sim/cluster/cluster_world.hpp"

namespace gavel::sim {

/// Bids in the auction, which must have no other bidders. Throws a Violation if the client stays with the node for too
/// long, or if its reports disagree with the auction (bid_outcomes.hpp).
void drill_cut_off_gateway(ClusterWorld& world, GroupId auction);

}  // namespace gavel::sim
