#include "common/base/plain_text.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

namespace gavel {
namespace {

/// Bytes that a sequence with this first byte has; 0 if no sequence starts so.
std::size_t sequence_length(unsigned char first) {
  if (first < 0x80) return 1;
  if (first >= 0xc2 && first < 0xe0) return 2;
  if (first >= 0xe0 && first < 0xf0) return 3;
  if (first >= 0xf0 && first < 0xf5) return 4;
  return 0;
}

/// Takes one code point off the front; nothing if what stands there is none.
std::optional<std::uint32_t> take_code_point(std::string_view& text) {
  constexpr std::uint32_t kLeast[] = {0, 0, 0x80, 0x800, 0x10000};
  const auto first = static_cast<unsigned char>(text.front());
  const std::size_t length = sequence_length(first);
  if (length == 0 || text.size() < length) return {};
  std::uint32_t point = length == 1 ? first : first & (0x7fU >> length);
  for (std::size_t i = 1; i < length; ++i) {
    const auto byte = static_cast<unsigned char>(text[i]);
    if ((byte & 0xc0U) != 0x80U) return {};
    point = point << 6U | (byte & 0x3fU);
  }
  const bool surrogate = point >= 0xd800 && point <= 0xdfff;
  if (point < kLeast[length] || point > 0x10ffff || surrogate) return {};
  text.remove_prefix(length);
  return point;
}

/// Control characters, those that turn the direction of what follows or break its line, and those that nobody sees. (A
/// joiner, U+200D, is seen in emoji.)
bool is_control(std::uint32_t point) {
  return point < 0x20 || (point >= 0x7f && point <= 0x9f) || point == 0xad || point == 0x61c || point == 0x180e ||
         (point >= 0x200b && point <= 0x200f && point != 0x200d) || (point >= 0x2028 && point <= 0x202e) ||
         (point >= 0x2060 && point <= 0x2069) || point == 0xfeff;
}

/// Whether a text of 16 letters or more is printable ASCII throughout. The compiler makes one step of each block.
bool is_long_and_printable(std::string_view text) {
  std::array<unsigned char, 16> highest{};
  if (text.size() < highest.size()) return false;
  for (std::size_t at = 0; at < text.size(); at += highest.size()) {
    const char* const block = text.data() + std::min(at, text.size() - highest.size());
    for (std::size_t i = 0; i < highest.size(); ++i)
      highest[i] = std::max(highest[i], static_cast<unsigned char>(block[i] - ' '));
  }
  unsigned char of_all = 0;
  for (const unsigned char one : highest) of_all = std::max(of_all, one);
  return of_all <= '~' - ' ';
}

}  // namespace

bool is_plain_text(std::string_view text, std::size_t min, std::size_t max) {
  if (text.size() < min || text.size() > max) return false;
  if (!text.empty() && (text.front() == ' ' || text.back() == ' ')) return false;
  if (is_long_and_printable(text)) return true;
  while (!text.empty()) {
    const auto letter = static_cast<unsigned char>(text.front());
    if (letter >= 0x20 && letter < 0x7f) {  // most are
      text.remove_prefix(1);
      continue;
    }
    const auto point = take_code_point(text);
    if (!point || is_control(*point)) return false;
  }
  return true;
}

bool is_plain_lines(std::string_view text, std::size_t max) {
  if (text.size() > max) return false;
  while (!text.empty()) {
    const auto line = text.substr(0, text.find('\n'));
    if (!is_plain_text(line, 0, max)) return false;
    text.remove_prefix(std::min(line.size() + 1, text.size()));
  }
  return true;
}

}  // namespace gavel
