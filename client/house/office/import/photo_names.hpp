// Decides which picture files belong to which lot, and in which order.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "common/wire/sale/records.hpp"

namespace gavel::office {

bool has_picture_extension(const std::string& name);

struct MatchedFiles {
  std::map<std::string, std::vector<std::string>> by_lot = {};  ///< By the lot's number as the sale spells it.
  std::vector<std::string> unmatched = {};  ///< Pictures that match no lot, and other files that do.
};

/// Matches names such as 12A.jpg, 12A-2.jpg, 12A_3.jpg and "12A (4).jpg" to lot 12A, and orders them by their numbers.
/// If the sale has a lot 12-2, then 12-2.jpg is its picture, and not the second one of lot 12. Hidden files are left
/// out.
MatchedFiles match_files(const std::vector<std::string>& names, const std::vector<std::string>& lots);

/// Returns Photo::folders for a file. Its path begins with the folder that staff chose.
std::vector<std::uint32_t> folders_of(const std::string& path);

/// A photograph of a lot, and an imported one of the same name.
struct PhotoReplacement {
  PhotoRef earlier = {};
  PhotoRef later = {};
  GAVEL_FIELDS(earlier, later);
  bool operator==(const PhotoReplacement&) const = default;
};

struct PhotoMerge {
  Photos photos = {};
  std::uint32_t replaced = 0;
  std::vector<PhotoReplacement> unclear = {};  ///< Both stay until staff choose the replacement.
};

/// A lot's photographs after an import of `named`. An import removes none, except that a changed file replaces the
/// photograph of the same path, or the one that staff have `chosen` among the unclear ones. The same path is unclear
/// too if `named` omits a namesake, and the photograph then loses its folders. The order of `named` applies if it
/// covers all that the lot has.
PhotoMerge merged_photos(const sale::LotEntry& lot, const Photos& named,
                         const std::vector<PhotoReplacement>& chosen = {});

}  // namespace gavel::office
