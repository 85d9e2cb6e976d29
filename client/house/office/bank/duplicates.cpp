#include "client/house/office/bank/duplicates.hpp"

#include <algorithm>

#include "client/house/office/bank/values.hpp"

namespace gavel::bank {

DuplicateDates::DuplicateDates(const std::vector<Line>& file) {
  for (const Line& line : file) {
    auto& [first, last] = periods_.try_emplace(line.source, line.day, line.day).first->second;
    first = std::min(first, line.day);
    last = std::max(last, line.day);
  }
}

bool DuplicateDates::may_be_same(const Line& line, Day day, const SeenSources& sources) const {
  const bool has_source = sources.contains(line.source);
  const bool has_order = has_source && sources.at(line.source) == line.date_order;
  if (has_source && line.is_distinct_in_source) return false;
  // An earlier import may have used another column of dates, or another date order.
  if ((!has_order && day == with_day_and_month_swapped(line.day)) || std::ranges::count(line.other_days, day) > 0)
    return true;
  // In the same account and format, a payment outside this file's period is another instalment.
  const auto [first, last] = periods_.at(line.source);
  if (has_source && (day < first || day > last)) return false;
  return std::abs(day - line.day) <= kDaysApart;
}

}  // namespace gavel::bank
