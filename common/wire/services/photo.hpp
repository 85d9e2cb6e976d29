// A photograph as the cluster records it. The files are in the file store, and the replicated state has only their
// hashes.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/features.hpp"
#include "common/wire/fields.hpp"
#include "common/wire/stored_file.hpp"

namespace gavel {

/// This many photographs and their receipts always fit into one command.
inline constexpr std::size_t kMaxPhotosInCommand = 50;
/// The most photographs of one lot or one shop item.
inline constexpr std::size_t kMaxPhotos = 250;
constexpr std::size_t max_photos(Level level) {
  return has(level, Feature::large_catalogues) ? kMaxPhotos : kMaxPhotosInCommand;
}
inline constexpr std::size_t kMaxPhotoName = 255;
inline constexpr std::size_t kMaxPhotoFolders = 8;

/// One scaled copy of a photograph.
struct PhotoFile {
  files::Hash hash = {};
  std::uint32_t bytes = 0;
  std::uint32_t width = 0;
  std::uint32_t height = 0;
  GAVEL_FIELDS(hash, bytes, width, height);
  bool operator==(const PhotoFile&) const = default;
};

struct Photo {
  /// Identifies the photograph. It derives from the original file (see photo_id), which is not stored, so an import can
  /// skip a file that it has already processed.
  Bytes hash = {};
  std::string name = {};  ///< The name of the original file, without its directory.
  std::string type = {};  ///< The media type of the scaled copies: "image/jpeg" or "image/png".
  // A photograph is never enlarged, so these may be the same file.
  PhotoFile small = {};
  PhotoFile medium = {};
  PhotoFile large = {};
  /// A checksum of each folder in the original file's path, outermost first, or nothing if they are unknown. The names
  /// themselves would be public, and a folder is often named after a consignor.
  std::vector<std::uint32_t> folders = {};
  GAVEL_FIELDS(hash, name, type, small, medium, large, folders);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::photo_folders) ? 7 : 6; }
  bool operator==(const Photo&) const = default;

  std::array<const PhotoFile*, 3> sizes() const { return {&small, &medium, &large}; }
  bool has_file(const files::Hash& file) const {
    return small.hash == file || medium.hash == file || large.hash == file;
  }
  void for_each_file(const files::HashVisitor& visit) const {
    for (const PhotoFile* file : sizes()) visit(file->hash);
  }
};
using Photos = std::vector<Photo>;

/// Names a photograph that its owner has.
struct PhotoRef {
  Bytes hash = {};
  GAVEL_FIELDS(hash);
  bool operator==(const PhotoRef&) const = default;
};

/// Returns Photo::hash for copies made from an original with this hash: its last four bytes become the version of the
/// scaling recipe. Release 1.1.0 used the hash unchanged, and its copies have wrong colours. Their replacements need
/// another ID, because browsers cache a photograph's address for a year.
inline Bytes photo_id(BytesView original_hash) {
  constexpr BytesView kRecipe("\0\0\0\2", 4);
  return Bytes(original_hash.substr(0, files::kHashBytes - kRecipe.size())).append(kRecipe);
}
inline bool is_same_original(BytesView one_id, BytesView other_id) { return photo_id(one_id) == photo_id(other_id); }

}  // namespace gavel
