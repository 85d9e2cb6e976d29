// The backups of a house. Each is a folder with the cluster's backup, the payment journals, the settings and the key.
#pragma once

#include "client/house/serve/backup_retention.hpp"
#include "client/house/serve/house.hpp"

namespace gavel::serve {

inline constexpr const char* kClusterBackup = "cluster.gavel";
/// Names the folder that `gavel cluster backup --separate-files` writes.
inline constexpr const char* kBackupFilesSuffix = ".files";

/// The agent sets this variable for `--back-up`, which then does only the work that is due.
inline constexpr const char* kScheduledBackup = "GAVEL_SCHEDULED_BACKUP";

/// Which of the unchanged files a backup verifies.
enum class FileCheck { share, all };

/// Backs up the running house, deletes the surplus, and returns the new backup. A partial backup is kept under another
/// name, and is a failure. It then copies the backup off site, and updates the findings about backups. With
/// kScheduledBackup, the result is empty if no new backup was due.
fs::path take_backup(const House& house, FileCheck check);
/// Whether a scheduled take_backup() has work to do, which may be only the off-site copy.
bool is_backup_due(const House& house, WallTime now);
/// Call it when the house starts. It clears the findings and delays that belong to the previous settings.
void resume_backups(const House& house);

/// The name of the last of `complete`, which must not be empty. It fails if a partial backup is later, or if the order
/// is in doubt. The error writes `prefix` before each name.
std::string latest_backup_of(const StoredBackups& complete, const StoredBackups& partial, const std::string& prefix);
/// `place` is a backup, a folder of backups, or a file from `gavel cluster backup`. Of several, it returns the latest,
/// and fails if that is partial or in doubt.
fs::path find_backup(const fs::path& place);
/// The cluster's backup file, if `place` is a backup or a folder of backups. Otherwise `place` itself.
std::string cluster_backup_in(const std::string& place);
bool has_backups(const House& house);
/// Fills the empty data folder from a backup, and returns the file that the node must restore.
fs::path stage_backup(const House& house, const fs::path& backup);
/// Exists for as long as the cluster that stage_backup() has prepared.
inline fs::path restored_cluster_marker(const House& house) { return house.data() / "restored-cluster"; }
/// The copy that stage_backup() makes if the node runs as another user.
inline fs::path staged_backup(const House& house) { return house.run() / kClusterBackup; }
inline fs::path staged_files(const House& house) { return staged_backup(house) += kBackupFilesSuffix; }

}  // namespace gavel::serve
