// Reads a restic repository's snapshots as backups, so that the rules of the backup folder apply to them.
#pragma once

#include <optional>
#include <set>

#include "client/house/serve/backup_retention.hpp"
#include "client/house/serve/system.hpp"

namespace gavel::serve {

/// A cluster that has written to the repository. A restore keeps the house's key, but creates another cluster.
struct ResticWriter {
  std::string cluster;  ///< Empty for version 1.5.0, whose snapshots name no cluster.
  bool is_restored = false;
  std::size_t snapshots = 1;
  WallTime first;  ///< The date of its oldest snapshot. It tells two machines of one name apart.
  // These describe its latest snapshot.
  StoredBackup latest;
  std::string host;
  bool is_partial = false;
  bool has_conflict = false;
};

/// Only the snapshots that have Gavel's tags, from any host and path. Each is named by its ID.
struct ResticSnapshots {
  StoredBackups complete;
  StoredBackups partial;
  std::set<std::string> houses;  ///< The houses that wrote them.
  /// The one that wrote last is first. Version 1.5.0 is listed only if it wrote after a restore.
  std::vector<ResticWriter> writers;

  /// Each snapshot inherits a conflict from the previous one, until an operator claims the repository.
  bool has_conflict() const { return !writers.empty() && writers.front().has_conflict; }
};

struct SnapshotOrigin {
  std::string house;
  std::string cluster = {};
  bool is_restored = false;  ///< Whether a version after 1.5.0 created the cluster from a backup.
  bool has_conflict = false;
};

/// Reads the output of `restic snapshots --json`.
ResticSnapshots read_restic_snapshots(const std::string& json);
/// The tags for the next snapshot, separated by commas.
std::string next_snapshot_tags(const ResticSnapshots& snapshots, const SnapshotOrigin& origin, WallTime date);
/// Whether this cluster competes with another for the repository. A new cluster may follow an old one, but the old one
/// must not write again. Its own snapshots may all have expired, so `has_copied` says whether it has written before.
bool is_in_conflict(const ResticSnapshots& snapshots, const std::string& cluster, bool has_copied);
/// Whether another cluster has taken this one's place. A snapshot that reports a conflict is no evidence of that,
/// because the replaced cluster writes such snapshots too. `copied` is the date of this machine's last copy.
bool is_replaced(const ResticSnapshots& snapshots, const std::string& cluster, std::optional<WallTime> copied);
/// The IDs to forget. Partial backups are counted separately, and also expire with the complete ones that follow them.
Words expired_snapshots(const ResticSnapshots& snapshots, std::size_t keep, WallTime now);

}  // namespace gavel::serve
