// How ids look to people: in notes, status tables and logs. Uids are hexadecimal; small ones, as tests use, stay small.
#pragma once

#include <string>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"

namespace gavel {

inline std::string hex(std::uint64_t value) {
  static constexpr char kDigits[] = "0123456789abcdef";
  std::string out;
  do {
    out.insert(out.begin(), kDigits[value & 0xFU]);
    value >>= 4U;
  } while (value != 0);
  return out;
}

/// Two digits a byte. Secrets go through it too, so no branch and no address depends on them.
inline std::string in_hex(BytesView bytes) {
  const auto digit = [](unsigned value) { return static_cast<char>('0' + value + ((9 - value) >> 8U & ('a' - ':'))); };
  std::string out;
  out.reserve(2 * bytes.size());
  for (const char byte : bytes) {
    out += digit(static_cast<unsigned char>(byte) / 16U);
    out += digit(static_cast<unsigned char>(byte) % 16U);
  }
  return out;
}

template <class Tag>
std::string print(Id<Tag> id) {
  return hex(id.value);
}
template <class Tag>
std::string print(Position<Tag> position) {
  return std::to_string(position.value);
}

}  // namespace gavel
