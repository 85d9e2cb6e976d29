// Finds the boundaries of UTF-8 characters without decoding them.
#pragma once

#include <string_view>

namespace gavel {

constexpr bool is_continuation_byte(char byte) { return (static_cast<unsigned char>(byte) & 0xc0U) == 0x80U; }

/// The longest prefix of at most `max_bytes` that splits no character.
constexpr std::string_view utf8_prefix(std::string_view text, std::size_t max_bytes) {
  while (max_bytes > 0 && max_bytes < text.size() && is_continuation_byte(text[max_bytes])) --max_bytes;
  return text.substr(0, max_bytes);
}

}  // namespace gavel
