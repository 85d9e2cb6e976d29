// The picture files that staff have chosen in the browser, and the lots that get them.
#pragma once

#include <algorithm>
#include <cstdint>
#include <string>
#include <vector>

#include "client/house/office/import/picture_match.hpp"

namespace gavel::web {

/// The path of a file from a chosen folder begins with that folder. As on the command line, files in its subfolders
/// are not matched by their names.
inline std::vector<office::PictureFile> chosen_pictures(const std::vector<std::string>& paths) {
  std::vector<office::PictureFile> files;
  files.reserve(paths.size());
  for (const std::string& path : paths) files.push_back({.path = path, .by_name = std::ranges::count(path, '/') < 2});
  return files;
}

struct LotPhotoNames {
  std::string lot = {};
  std::vector<std::string> names = {};
  std::vector<std::uint32_t> files = {};  ///< Their positions in the request, because two files can have one name.
  std::string replaced_picture = {};      ///< The picture in the lot's terms that these files replace, if any.
  GAVEL_FIELDS(lot, names, files, replaced_picture);
};

inline LotPhotoNames photo_names_of(const std::string& lot, const std::vector<std::size_t>& files,
                                    const std::vector<std::string>& paths) {
  LotPhotoNames chosen{.lot = lot};
  for (const std::size_t file : files) {
    chosen.names.push_back(paths.at(file));
    chosen.files.push_back(static_cast<std::uint32_t>(file));
  }
  return chosen;
}

}  // namespace gavel::web
