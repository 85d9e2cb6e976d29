// A backup can keep its files in a folder beside it, each named by its hash. A file that has not changed is a hard
// link to the previous backup's. It then takes no more space, and either backup can be deleted or copied on its own.
#pragma once

#include <set>
#include <string>

#include "common/base/bytes.hpp"
#include "common/base/result.hpp"

namespace gavel::survivor {

inline constexpr const char* kLinkedFilesSuffix = ".files";

std::string linked_folder(const std::string& backup);
std::string linked_path(const std::string& backup, BytesView hash);

/// The error is ErrorCode::corrupt if only this file is unreadable. The caller checks the contents against the hash.
Result<Bytes> read_linked_file(const std::string& backup, BytesView hash);
/// The hashes that the folder's file names claim.
std::set<Bytes> list_linked_files(const std::string& backup);
/// Shares the file at the path `source` with this backup. Returns false if it cannot.
bool link_file(const std::string& backup, BytesView hash, const std::string& source);
Result<void> write_linked_file(const std::string& backup, BytesView hash, BytesView contents);
/// Replaces a corrupt copy with a link to `source`, or else with `contents`, and reads it back.
Result<void> replace_linked_file(const std::string& backup, BytesView hash, BytesView contents,
                                 const std::string& source);
/// Makes the links and the written files durable.
Result<void> sync_linked_files(const std::string& backup);

}  // namespace gavel::survivor
