// A backup can keep its files in a folder beside it, each named by its hash. A file that has not changed is a hard
// link to the previous backup's. It then takes no more space, and either backup can be deleted or copied on its own.
#pragma once

#include <string>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"

namespace gavel::survivor {

inline constexpr const char* kLinkedFilesSuffix = ".files";

/// The error is ErrorCode::corrupt if only this file is unreadable. The caller checks the contents against the hash.
Result<Bytes> read_linked_file(const std::string& backup, BytesView hash);
/// `previous` may be empty. The file is durable after sync_linked_files().
Result<void> write_linked_file(const std::string& backup, const std::string& previous, BytesView hash,
                               BytesView contents);
Result<void> sync_linked_files(const std::string& backup);

}  // namespace gavel::survivor
