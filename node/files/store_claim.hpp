// A copy of a data directory has the original's cluster ID and file store, but does not learn which files the original
// adds. It must therefore never remove any. To recognize a copy, the directory records its own inode with its store.
// Renaming a directory keeps the inode, and copying it does not.
#pragma once

#include <string>

#include "common/base/result.hpp"
#include "common/wire/file_setting.hpp"

namespace gavel::files {

/// Records that this directory uses the store. Fails with ErrorCode::not_found if it is a copy of one that did.
Result<void> claim_store(const std::string& data_directory, const Location& store);
void forget_store_claim(const std::string& data_directory);

}  // namespace gavel::files
