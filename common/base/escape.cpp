#include "common/base/escape.hpp"

#include <array>

namespace gavel {

std::string html_escaped(std::string_view text, std::string_view line_break) {
  constexpr std::string_view kSpecial = "&<>\"'";
  constexpr std::array<std::string_view, kSpecial.size()> kEntities{"&amp;", "&lt;", "&gt;", "&quot;", "&#39;"};
  std::string html;
  for (const char c : text) {
    if (const std::size_t special = kSpecial.find(c); special != std::string_view::npos)
      html += kEntities[special];
    else if (c == '\n')
      html += line_break;
    else
      html += static_cast<unsigned char>(c) < ' ' && c != '\t' && c != '\r' ? ' ' : c;
  }
  return html;
}

}  // namespace gavel
