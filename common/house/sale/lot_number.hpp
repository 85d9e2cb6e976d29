// Lot numbers, such as "12A" or "7.1". They are stored as written and sorted in natural order: 7.2 before 7.10, and 12
// before 12A. Comparisons ignore case and leading zeros.
#pragma once

#include <compare>
#include <cstddef>
#include <string>
#include <string_view>

namespace gavel::sale {

/// Longest number of a lot, in bytes.
inline constexpr std::size_t kMaxLotNumber = 16;

/// Accepts ASCII letters and digits, with a single '.', '-' or '_' between them.
bool is_lot_number(std::string_view text);

std::weak_ordering compare_lot_numbers(std::string_view a, std::string_view b);

/// A canonical form: two numbers have the same key exactly if they compare as equal.
std::string lot_key(std::string_view number);

struct LotNumberLess {
  using is_transparent = void;
  bool operator()(std::string_view a, std::string_view b) const { return compare_lot_numbers(a, b) < 0; }
};

}  // namespace gavel::sale
