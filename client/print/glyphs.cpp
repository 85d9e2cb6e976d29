#include "client/print/glyphs.hpp"

#include <algorithm>
#include <clocale>
#include <cwchar>

namespace gavel::cli {
namespace {

bool is_control_code(wchar_t code) {
  return code < 0x20 || (code >= 0x7f && code <= 0x9f) || code == 0x61c || code == 0x200e || code == 0x200f ||
         (code >= 0x2028 && code <= 0x202e) || (code >= 0x2066 && code <= 0x2069);
}

}  // namespace

bool is_ascii_text(std::string_view text) {
  return std::ranges::all_of(text, [](char letter) { return letter >= ' ' && letter <= '~'; });
}

std::vector<Glyph> glyphs_of(std::string_view text) {
  static const locale_t kUtf8 = newlocale(LC_CTYPE_MASK, "C.UTF-8", nullptr);
  const locale_t previous = uselocale(kUtf8);
  std::vector<Glyph> glyphs;
  while (!text.empty()) {
    std::mbstate_t state{};
    wchar_t code = 0;
    const std::size_t read = std::mbrtowc(&code, text.data(), text.size(), &state);
    const bool valid = read <= text.size();
    const std::size_t length = valid && read > 0 ? read : 1;
    if (!valid || (!is_control_code(code) && wcwidth(code) < 0))
      glyphs.push_back({"?", L'?', 1});
    else if (code == L'\t' || code == L'\n')
      glyphs.push_back({" ", L' ', 1});
    else if (!is_control_code(code))
      glyphs.push_back({text.substr(0, length), code, static_cast<std::size_t>(wcwidth(code))});
    text.remove_prefix(length);
  }
  uselocale(previous);
  return glyphs;
}

}  // namespace gavel::cli
