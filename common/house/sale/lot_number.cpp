#include "common/house/sale/lot_number.hpp"

#include <algorithm>

#include "common/base/ascii.hpp"

namespace gavel::sale {
namespace {

constexpr bool is_digit(char c) { return c >= '0' && c <= '9'; }
constexpr bool is_letter(char c) { return ascii_lower(c) >= 'a' && ascii_lower(c) <= 'z'; }

/// Takes the digits that `text` begins with, without leading zeros.
std::string_view take_digits(std::string_view& text) {
  const auto end = std::find_if_not(text.begin(), text.end(), is_digit);
  auto digits = text.substr(0, static_cast<std::size_t>(end - text.begin()));
  text.remove_prefix(digits.size());
  while (digits.size() > 1 && digits.front() == '0') digits.remove_prefix(1);
  return digits;
}

}  // namespace

bool is_lot_number(std::string_view text) {
  if (text.empty() || text.size() > kMaxLotNumber) return false;
  bool after_mark = true;
  for (const char c : text) {
    const bool is_mark = c == '.' || c == '-' || c == '_';
    if (is_mark ? after_mark : !is_digit(c) && !is_letter(c)) return false;
    after_mark = is_mark;
  }
  return !after_mark;
}

std::string lot_key(std::string_view number) {
  std::string key;
  while (!number.empty()) {
    if (is_digit(number.front())) {
      key += take_digits(number);
    } else {
      key += ascii_lower(number.front());
      number.remove_prefix(1);
    }
  }
  return key;
}

std::weak_ordering compare_lot_numbers(std::string_view a, std::string_view b) {
  while (!a.empty() && !b.empty()) {
    if (is_digit(a.front()) && is_digit(b.front())) {
      const auto x = take_digits(a);
      const auto y = take_digits(b);
      if (x.size() != y.size()) return x.size() <=> y.size();
      if (x != y) return x <=> y;
    } else {
      if (ascii_lower(a.front()) != ascii_lower(b.front())) return ascii_lower(a.front()) <=> ascii_lower(b.front());
      a.remove_prefix(1);
      b.remove_prefix(1);
    }
  }
  return a.size() <=> b.size();
}

}  // namespace gavel::sale
