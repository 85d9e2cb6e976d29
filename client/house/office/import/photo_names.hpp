// Decides which picture files belong to which lot, and in which order.
#pragma once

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

/// A lot's photographs after an import of `named`. An import removes none, except that a changed file replaces the
/// photograph of the same name. The order of `named` applies if it covers all that the lot has.
Photos merged_photos(const Photos& present, const Photos& named);

}  // namespace gavel::office
