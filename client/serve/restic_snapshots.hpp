// Reads a restic repository's snapshots as backups, so that the rules of the backup folder apply to them.
#pragma once

#include <set>

#include "client/serve/backup_retention.hpp"
#include "client/serve/system.hpp"

namespace gavel::serve {

/// Only the snapshots that have Gavel's tags, from any host and path. Each is named by its ID.
struct ResticSnapshots {
  StoredBackups complete;
  StoredBackups partial;
  std::set<std::string> houses;  ///< The houses that wrote them.
};

/// Reads the output of `restic snapshots --json`.
ResticSnapshots read_restic_snapshots(const std::string& json);
/// The tags for the next snapshot, separated by commas.
std::string next_snapshot_tags(const ResticSnapshots& snapshots, const std::string& house, WallTime date);
/// The IDs to forget. Partial backups are counted separately, and also expire with the complete ones that follow them.
Words expired_snapshots(const ResticSnapshots& snapshots, std::size_t keep, WallTime now);

}  // namespace gavel::serve
