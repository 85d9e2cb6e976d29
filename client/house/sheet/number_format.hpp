// Applies a workbook's number format to a stored number, as far as an import needs it.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "client/house/sheet/table.hpp"

namespace gavel::sheet {

struct NumberFormat {
  NumberFormat() = default;
  explicit NumberFormat(std::string code);

  std::size_t digits = 0;                ///< The least number of digits before the point.
  std::size_t decimals = 0;              ///< The least number of digits after it.
  std::optional<std::size_t> rounds_to;  ///< The most digits after it. The format "General" has no limit.
  bool is_date = false;
  bool is_share = false;
  std::string prefix;  ///< Literal text before the number.
  std::string suffix;
  std::string unit;  ///< The currency.
  /// Set if literal text stands between the digits, as in a phone number. Control characters stand for the digits.
  std::string mask;
  std::string condition;                ///< Such as "<=9999999".
  std::vector<NumberFormat> otherwise;  ///< The format for numbers that fail the condition, if there is one.
};

/// Returns an equivalent code for a format that workbooks refer to only by its id.
std::string built_in_format(unsigned id);

Cell number_cell(std::string_view stored, const NumberFormat& format);
/// Infers the format from the text that the spreadsheet displayed.
Cell displayed_number_cell(std::string_view stored, const std::string& displayed);

}  // namespace gavel::sheet
