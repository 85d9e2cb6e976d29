// The file tasks that concern archived sales.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "node/house/files/store.hpp"

namespace gavel::files {

/// Reads a whole file, and checks it against its hash.
Result<Bytes> read_verified(Store& store, const Hash& hash);

/// Reads a piece of an archive in the node's own data directory. The error is `not_found` if the node has none.
Result<FilePiece> read_own_archive(const std::string& data_directory, const ExportArchive& request);

/// The photographs and documents of archived sales. It reads their lists once, because a clean-up checks many files.
class ArchivedFiles {
 public:
  Result<bool> contains(Store& store, const std::vector<Hash>& file_lists, const Hash& hash);

 private:
  std::vector<Hash> file_lists_;
  /// Sorted digests, which take less memory than hashes. A collision only keeps an unused file.
  std::vector<std::uint64_t> digests_;
};

}  // namespace gavel::files
