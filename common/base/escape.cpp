#include "common/base/escape.hpp"

#include <array>

namespace gavel {

std::string html_escaped(std::string_view text, std::string_view line_break) {
  constexpr std::string_view kSpecial = "&<>\"'";
  constexpr std::array<std::string_view, kSpecial.size()> kEntities{"&amp;", "&lt;", "&gt;", "&quot;", "&#39;"};
  std::string html;
  html.reserve(text.size());
  for (const char c : text) {
    // Letters sort after all special characters, so they skip the search.
    if (const std::size_t special = c > '>' ? std::string_view::npos : kSpecial.find(c);
        special != std::string_view::npos)
      html += kEntities[special];
    else if (c == '\n')
      html += line_break;
    else
      html += static_cast<unsigned char>(c) < ' ' && c != '\t' && c != '\r' ? ' ' : c;
  }
  return html;
}

std::string percent_encoded(std::string_view text) {
  constexpr std::string_view kDigits = "0123456789ABCDEF";
  std::string encoded;
  for (const char c : text) {
    const auto byte = static_cast<unsigned char>(c);
    if ((c >= 'a' && c <= 'z') || (c >= 'A' && c <= 'Z') || (c >= '0' && c <= '9') || c == '-' || c == '.' ||
        c == '_' || c == '~')
      encoded += c;
    else
      encoded += {'%', kDigits[byte / 16U], kDigits[byte % 16U]};
  }
  return encoded;
}

}  // namespace gavel
