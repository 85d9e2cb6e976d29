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

}  // namespace gavel
