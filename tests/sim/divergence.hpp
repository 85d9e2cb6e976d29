// Corrupts the state of one replica at a time in a group that has come to rest, and checks that the group repairs it.
// All other checkers keep running, so the repair must not lose a vote or an acknowledged entry either.
#pragma once

#include <functional>

#include "tests/sim/group_world.hpp"

namespace gavel::sim {

/// Whether a run ends with this phase. The phase comes last, so it does not change what a seed draws before it.
bool draws_divergence(const GroupWorld& world, const RunOptions& options);

/// `come_to_rest` runs the world until its clients are served and its replicas have caught up.
void diverge_and_repair(GroupWorld& world, const std::function<void()>& come_to_rest);

}  // namespace gavel::sim
