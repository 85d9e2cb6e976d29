// Verifies a copy of a group's database, such as one in a backup.
#pragma once

#include <string>

#include "common/base/result.hpp"

namespace gavel::wire {
struct SnapshotRecord;
}

namespace gavel::host {

/// Checks the copy's structure and indexes, its row digests and its stored responses, and that it is at the log
/// position of `snapshot`. `path` must be writable and otherwise unused. Its contents do not change. Fails with
/// ErrorCode::corrupt if the copy is at fault, and with ErrorCode::io if this machine is. The message is a clause that
/// does not name the file.
Result<void> check_database(const wire::SnapshotRecord& snapshot, const std::string& path);

}  // namespace gavel::host
