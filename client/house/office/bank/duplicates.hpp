// Decides by their dates whether two lines with different keys can be the same transfer.
#pragma once

#include <map>

#include "client/house/office/bank/statement.hpp"

namespace gavel::bank {

/// Without a name or a number, a typed payment must be this close. So must the same transfer in two formats.
inline constexpr Day kDaysApart = 4;

/// The sources that have shown a transfer, each with its date order. The order is empty below feature level 8.
using SeenSources = std::map<std::string, std::string>;

class DuplicateDates {
 public:
  explicit DuplicateDates(const std::vector<Line>& file);

  /// Whether a line of the file can be a transfer that earlier imports have dated on `day`.
  bool may_be_same(const Line& line, Day day, const SeenSources& sources) const;

 private:
  std::map<std::string, std::pair<Day, Day>> periods_;  ///< The first and last day of each source's lines.
};

}  // namespace gavel::bank
