// The simulator's `thin` mode: a member that the quorum needs has missed 4 MB, and its link has little bandwidth.
#pragma once

#include "tests/sim/group_world.hpp"

namespace gavel::sim {

/// Returns how long a request waited. Throws a Violation if that took too long, or if over three times the data was
/// sent.
Duration catch_up_over_thin_link(GroupWorld& world);

}  // namespace gavel::sim
