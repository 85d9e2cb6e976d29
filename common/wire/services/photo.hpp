// A photograph as the cluster records it. The files are in the file store, and the replicated state has only their
// hashes.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <string>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/wire/fields.hpp"
#include "common/wire/stored_file.hpp"

namespace gavel {

/// The most photographs of one lot or one shop item.
inline constexpr std::size_t kMaxPhotos = 50;
inline constexpr std::size_t kMaxPhotoName = 255;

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
  /// The hash of the original file, which is not stored. It identifies the photograph, so an import can skip a file
  /// that it has already processed.
  Bytes hash = {};
  std::string name = {};  ///< The name of the original file, without its directory.
  std::string type = {};  ///< The media type of the scaled copies: "image/jpeg" or "image/png".
  // A photograph is never enlarged, so these may be the same file.
  PhotoFile small = {};
  PhotoFile medium = {};
  PhotoFile large = {};
  GAVEL_FIELDS(hash, name, type, small, medium, large);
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

}  // namespace gavel
