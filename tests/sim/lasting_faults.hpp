// The `slow` mode, which tests progress. It extends the `partial` mode: a quorum of voters stays up and loses no
// message, but its disks and links can be slow. All other nodes and links can be slow, lossy, one-way or flapping,
// permanently.
#pragma once

#include "tests/sim/group_world.hpp"

namespace gavel::sim {

/// Replaces the random faults with lasting ones, and requires that each request through the quorum gets its response
/// within the bound in guarantees.md. Returns the longest time that a request waited.
Duration require_progress(GroupWorld& world);

}  // namespace gavel::sim
