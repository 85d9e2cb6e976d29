#include "client/house/sheet/markup.hpp"

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>

#include "client/house/sheet/text_file.hpp"
#include "common/base/numbers.hpp"

namespace gavel::sheet {
namespace {

/// Drops control characters other than white space, and values that are not characters.
void append_code_point(std::string& out, std::uint32_t point) {
  if ((point < 0x20 && (point < '\t' || point > '\r')) || (point >= 0xd800 && point < 0xe000) || point > 0x10ffff)
    return;
  constexpr std::array<std::uint32_t, 4> kFirstByte{0, 0xc0, 0xe0, 0xf0};
  unsigned more = point < 0x80 ? 0 : point < 0x800 ? 1 : point < 0x10000 ? 2 : 3;
  out += static_cast<char>(kFirstByte.at(more) | point >> (6 * more));
  while (more-- > 0) out += static_cast<char>(0x80U | (point >> (6 * more) & 0x3fU));
}

constexpr std::size_t kEscapeSize = 7;

std::optional<std::uint32_t> leading_escape(std::string_view text) {
  if (text.size() < kEscapeSize || !text.starts_with("_x") || text[kEscapeSize - 1] != '_') return {};
  return number_in<std::uint32_t>(text.substr(2, 4), 16);
}

}  // namespace

std::string decode_xstring(std::string_view text) {
  if (text.find("_x") == std::string_view::npos) return std::string(text);
  std::string out;
  while (!text.empty()) {
    const auto escape = leading_escape(text);
    if (!escape) out += text.front();
    text.remove_prefix(escape ? kEscapeSize : 1);
    if (!escape) continue;
    std::uint32_t point = *escape;
    if (const std::uint32_t low = leading_escape(text).value_or(0);
        (point & 0xfc00U) == 0xd800 && (low & 0xfc00U) == 0xdc00) {
      point = 0x10000 + ((point & 0x3ffU) << 10U) + (low & 0x3ffU);
      text.remove_prefix(kEscapeSize);
    }
    append_code_point(out, point);
  }
  replace_all(out, "\r\n", "\n");
  replace_all(out, "\r", "\n");
  return out;
}

std::string encode_xstring(std::string_view text) {
  std::string out;
  for (; !text.empty(); text.remove_prefix(1)) {
    out += text.front();
    if (leading_escape(text)) out += "x005F_";
  }
  replace_all(out, "\xef\xbf\xbe", "_xFFFE_");
  replace_all(out, "\xef\xbf\xbf", "_xFFFF_");
  return out;
}

}  // namespace gavel::sheet
