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
  /// The value of backups.every when it was taken.
  Duration interval = {};
};
/// Sorted by `order`, so the last one was written last.
using StoredBackups = std::vector<StoredBackup>;

/// It tolerates the small differences between the clocks of machines that share a folder.
bool is_dated_in_future(WallTime date, WallTime now);

/// The `order` for a new backup.
WallTime order_after(const StoredBackups& backups, WallTime date);

/// The backups beyond `keep`, in the order in which to delete them. The two written last stay, if `keep` allows.
/// Those dated in the future go first, and then those older than `keep` times their interval. After that, the older of
/// the two closest in time goes, so that a series of extra backups replaces itself and not the history.
StoredBackups surplus_backups(StoredBackups backups, std::size_t keep, WallTime now);

/// If the dates cast doubt on which backup is the latest, returns the other candidate besides the last one.
const StoredBackup* rival_of_latest(const StoredBackups& backups, WallTime now);

}  // namespace gavel::serve
