// The metadata group's record of the archived sales that are in the file store.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/features.hpp"
#include "common/base/ids.hpp"
#include "common/wire/stored_file.hpp"

namespace gavel::directory {

inline constexpr std::size_t kArchivePieceBytes = std::size_t{32} << 20U;
inline constexpr std::size_t kMaxArchivePieces = 128;
inline constexpr std::size_t kMaxStoredArchives = 8'192;

struct StoredArchive {
  std::string sale = {};
  GroupId group = {};
  /// Joined, these files are an archive (common/wire/archive.hpp) of that group. Empty if no node has the sale any
  /// more.
  std::vector<files::Hash> pieces = {};
  /// A file that consists of the hashes of the sale's photographs and documents. Empty if the sale has none.
  files::Hash file_list = {};
  GAVEL_FIELDS(sale, group, pieces, file_list);
};

/// For operators, after they have stored the files and read them back. Replaces the group's record. The reply is Done.
struct RecordArchive {
  static constexpr std::uint64_t kKind = 1650;
  static constexpr Level kSince = level_of(Feature::stored_archives);
  StoredArchive archive = {};
  GAVEL_FIELDS(archive);
};

}  // namespace gavel::directory
