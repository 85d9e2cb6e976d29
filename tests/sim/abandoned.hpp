// A whole group is put back on copies of its disks and goes another way; then one node is started on the data of the
// history that was abandoned. That history is lived in a second world, which is the same up to the copies.
#pragma once

#include <vector>

#include "tests/sim/group_world.hpp"

namespace gavel::sim {

/// Both worlds are new, and made alike. Afterwards `world` is without that node, and has clients.
void meet_abandoned_history(GroupWorld& world, GroupWorld& abandoned, const std::vector<Index>& founders);

}  // namespace gavel::sim
