// Verifies a backup of a house. The cluster's backup has its own checksums, and SHA256SUMS covers the other files.
#pragma once

#include "client/house/serve/system.hpp"

namespace gavel::serve {

void write_checksums(const fs::path& backup);

/// Reads the whole backup. A restore saves what it can from a damaged one, so damage is an error only if `is_strict`.
/// Otherwise it is logged.
void check_backup(const fs::path& backup, bool is_strict);

}  // namespace gavel::serve
