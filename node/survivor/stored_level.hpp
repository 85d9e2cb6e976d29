// Finds the feature level of stored data. This program cannot apply or restore data above its own level, and cannot
// tell whether that data is intact. Parts that cannot be decoded count as the first level.
#pragma once

#include <string>

#include "common/base/level.hpp"
#include "common/base/result.hpp"
#include "common/store/log_store.hpp"
#include "common/wire/archive.hpp"

namespace gavel::survivor {

Level stored_level(const wire::ArchivedGroup& group);
/// The highest level of all groups.
Level stored_level(const wire::Archive& archive);
/// The highest level of a stopped node's groups, including one that a log entry has raised since the last snapshot.
Level stored_level(const store::Image& groups);
/// The same for a backup file.
Level stored_level_of_backup(const std::string& path);

/// Fails with a request to upgrade if `level` is above this program's. `place` names the data, such as a file's path.
Result<void> require_known_level(Level level, const std::string& place);
/// Fails if the archive is the backup of a library's group, which no version of this program can restore.
Result<void> require_cluster_backup(const wire::Archive& archive, const std::string& place);

}  // namespace gavel::survivor
