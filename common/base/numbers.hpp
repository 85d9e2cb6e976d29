// Reads a whole text as one integer.
#pragma once

#include <charconv>
#include <concepts>
#include <cstdint>
#include <optional>
#include <string_view>

namespace gavel {

/// Returns nothing if the text is empty, contains anything but the number, or is out of the type's range.
template <std::integral Number = std::uint64_t>
std::optional<Number> number_in(std::string_view text, int base = 10) {
  Number number = 0;
  const auto [end, error] = std::from_chars(text.begin(), text.end(), number, base);
  if (error != std::errc() || end != text.end()) return std::nullopt;
  return number;
}

}  // namespace gavel
