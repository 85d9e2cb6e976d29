// A copy of a data directory has the original's cluster ID and file store, but does not learn which files the original
// adds. It must therefore never remove any. To recognize a copy, the directory records its own inode with each store.
// Renaming a directory keeps the inode, and copying it does not.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/wire/file_setting.hpp"

namespace gavel::files {

/// Records that this directory uses the store. Fails with ErrorCode::not_found if the directory is a copy, and the
/// original may use the store too.
Result<void> claim_store(const std::string& data_directory, const Location& store);
/// Gives the store to this directory. Taking the original's latest store declares that the original is gone.
void take_over_store(const std::string& data_directory, const Location& store);

}  // namespace gavel::files
