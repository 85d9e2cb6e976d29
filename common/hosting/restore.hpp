// The rules for continuing a group from a snapshot in a backup.
#pragma once

#include <string>

#include "common/order/replica.hpp"

namespace gavel::hosting {

/// The snapshot's feature level, or the first level if it cannot be decoded.
Level level_of(const wire::SnapshotRecord& snapshot);
/// Fails if `level` is above this program's. The error follows the data's name, and ends with `remedy`.
Result<void> check_level(Level level, const std::string& remedy);

/// Whether the snapshot's log index and term leave room for skipped_ahead().
bool can_skip_ahead(const wire::SnapshotRecord& snapshot);
/// Skips the log indexes and terms that the old group can have used after the backup. The gap grows with the backup's
/// age, so a second restore of the same file also skips the indexes of the first.
order::Recovered skipped_ahead(wire::SnapshotRecord snapshot, WallTime now);

}  // namespace gavel::hosting
