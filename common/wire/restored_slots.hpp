// A restore cannot edit a group's database, so it tells the people group about itself through the log index.
#pragma once

#include <cstdint>

#include "common/base/ids.hpp"

namespace gavel {

/// A restored people group continues above this index. Restores by version 1.1.0 stay far below it, so that an upgrade
/// is not mistaken for a restore.
inline constexpr Slot kRestoredPeopleSlot{std::uint64_t{1} << 41U};

}  // namespace gavel
