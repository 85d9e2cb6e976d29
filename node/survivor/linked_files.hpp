// A backup can keep its files in a folder beside it, each named by its hash. A file that has not changed is a hard
// link to the previous backup's. It then takes no more space, and either backup can be deleted or copied on its own.
#pragma once

#include <set>
#include <string>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"

namespace gavel::survivor {

inline constexpr const char* kLinkedFilesSuffix = ".files";

/// The error is ErrorCode::corrupt if only this file is unreadable. The caller checks the contents against the hash.
Result<Bytes> read_linked_file(const std::string& backup, BytesView hash);
/// The hashes that the folder's file names claim.
std::set<Bytes> list_linked_files(const std::string& backup);
/// Shares the file with the first previous backup that has these contents. Returns false if it cannot.
bool link_previous_file(const std::string& backup, const std::vector<std::string>& previous, BytesView hash,
                        BytesView contents);
Result<void> write_linked_file(const std::string& backup, BytesView hash, BytesView contents);
/// Makes the links and the written files durable.
Result<void> sync_linked_files(const std::string& backup);

}  // namespace gavel::survivor
