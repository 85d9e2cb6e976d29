// Decides which backups expire and which is the latest. These functions read no disk and no clock.
#pragma once

#include <string>
#include <vector>

#include "common/base/time.hpp"

namespace gavel::serve {

struct StoredBackup {
  std::string name;
  /// The time in its name, from a clock that may have been wrong.
  WallTime date;
  /// Rises with each backup that is written to the folder. It equals `date`, unless a clock was set back.
  WallTime order;
};
/// Sorted by `order`, so the last one was written last.
using StoredBackups = std::vector<StoredBackup>;

/// It tolerates the small differences between the clocks of machines that share a folder.
bool is_dated_in_future(WallTime date, WallTime now);

/// The `order` for a new backup.
WallTime order_after(const StoredBackups& backups, WallTime date);

/// The backups to delete. The latest `keep` stay, and so does the last of each of the latest `keep` days (UTC) that
/// have one. Backups that are dated in the future count for neither rule. Only one of those expires at a time, because
/// it may be the present clock that is wrong.
StoredBackups surplus_backups(const StoredBackups& backups, std::size_t keep, WallTime now);

/// If the dates cast doubt on which backup is the latest, returns the other candidate besides the last one.
const StoredBackup* rival_of_latest(const StoredBackups& backups, WallTime now);

}  // namespace gavel::serve
