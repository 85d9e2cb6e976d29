// The folder of backups: what it contains, whether its disk is there, and how backups leave it. Several machines may
// share the folder, so hold its lock for every change.
#pragma once

#include "client/house/serve/backup_retention.hpp"
#include "client/house/serve/house.hpp"

namespace gavel::serve {

inline constexpr const char* kCompletePrefix = "backup-";
/// Partial backups are counted separately, so that a long outage cannot push out the last complete one.
inline constexpr const char* kPartialPrefix = "partial-";
/// In a partial backup, it names each group or journal that is missing, one on a line.
inline constexpr const char* kMissingParts = "missing-parts";

/// The time in a name such as backup-20261229T030000Z.
std::optional<WallTime> date_of_backup(const std::string& name);
/// The backups whose names begin with `prefix`.
StoredBackups backups_in(const fs::path& folder, const std::string& prefix = {});
/// The time for a backup that starts now. It waits until no other backup is named after the current second.
WallTime start_of_new_backup(const fs::path& folder);
/// Adds checksums to the backup in the subfolder `work`, and gives it its name. Returns the new path.
fs::path publish_backup(const fs::path& work, const std::string& prefix, WallTime started);

/// Fails if the folder is only the mount point of a missing disk.
void require_backup_disk(const House& house);
/// Whether the disk is there, and this machine has recorded its marker. It never throws.
bool is_backup_disk_marked(const House& house);
/// Lets require_backup_disk() tell this disk from the folder that it covers.
void mark_backup_disk(const House& house);

/// Deletes the surplus after the backup `latest`, which has every file of the others that the house may still need.
void expire_backups(const House& house, const fs::path& latest);
/// Deletes the surplus without a new backup, but never the last copy of a needed file. Returns whether it deleted any.
bool make_room_for_backup(const House& house);

}  // namespace gavel::serve
