#include "common/base/hex.hpp"

namespace gavel {

std::optional<Bytes> from_hex(std::string_view text) {
  if (text.size() % 2 != 0) return std::nullopt;
  // Keys and login tokens pass through here, so no branch and no address depends on a digit.
  unsigned valid = 1;
  const auto value_of = [&valid](char digit) {
    const unsigned code = static_cast<unsigned char>(digit);
    const unsigned number = code - '0';
    const unsigned letter = (code | 0x20U) - 'a';
    const auto is_number = static_cast<unsigned>(number < 10);
    const auto is_letter = static_cast<unsigned>(letter < 6);
    valid &= is_number | is_letter;
    return is_number * number + is_letter * (letter + 10);
  };
  Bytes bytes(text.size() / 2, '\0');
  for (std::size_t i = 0; i < bytes.size(); ++i)
    bytes[i] = static_cast<char>(value_of(text[2 * i]) << 4U | value_of(text[2 * i + 1]));
  if (valid == 0) return std::nullopt;
  return bytes;
}

}  // namespace gavel
