// Reads a lot number as catalogues print it: "8*", "10 A", "Lot 12".
#pragma once

#include <string>

namespace gavel::office {

struct LotLabel {
  std::string number;
  std::string marks = {};  ///< Symbols that refer to the conditions of sale, such as "*" or "†".
};

/// If the text holds no valid lot number, `number` is the unchanged text.
LotLabel read_lot_label(const std::string& text);

/// Joins a lot number that a file has in two columns.
LotLabel with_lot_suffix(const LotLabel& label, const std::string& suffix);

/// "7-Jan" and "07.01.2026" are what spreadsheets make of 7.1.
bool looks_like_date(const std::string& number);

}  // namespace gavel::office
