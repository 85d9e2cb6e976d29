// Fills a data directory for a restore, completely or not at all.
//
// The directory can be a mount point, so it cannot be renamed into place. The files are written to a folder inside it
// and then moved out, node.id last. Until then no member starts on the directory, and a new restore starts again.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/order/replica.hpp"

namespace gavel::group {

/// Stores the promise and the snapshot under a random group ID, with a new member as the only voter.
Result<void> fill_directory(const std::string& directory, const std::string& name, order::Recovered state);

/// Whether a restore is filling the directory, or was interrupted.
bool has_unfinished_restore(const std::string& directory);

}  // namespace gavel::group
