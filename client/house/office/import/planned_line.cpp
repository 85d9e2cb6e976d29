#include "client/house/office/import/planned_line.hpp"

#include <algorithm>

#include "client/house/sheet/text_file.hpp"
#include "common/base/utf8.hpp"

namespace gavel::office {

FieldChange field_change(std::string_view field, const std::string& before, const std::string& after) {
  constexpr std::size_t kShownBytes = 70;
  constexpr std::size_t kContextBytes = 20;
  const auto common = static_cast<std::size_t>(std::ranges::mismatch(before, after).in1 - before.begin());
  const std::size_t from = common + kContextBytes > kShownBytes ? common - kContextBytes : 0;
  const auto excerpt = [from](const std::string& text) {
    const auto boundary = [&text](std::size_t at) {
      while (at < text.size() && is_continuation_byte(text[at])) ++at;
      return at;
    };
    const std::size_t end = boundary(from + kShownBytes);
    return (from > 0 ? "…" : "") + sheet::tidied(text.substr(boundary(from), end - boundary(from)), ' ') +
           (end < text.size() ? "…" : "");
  };
  return {std::string(field), excerpt(before), excerpt(after)};
}

std::string PlannedLine::text(std::size_t column) const {
  return sheet::tidied(std::string(row->cells.text(column)), ' ');
}

}  // namespace gavel::office
