#include "client/web/storefront/html.hpp"

#include <algorithm>

#include "common/base/utf8.hpp"

namespace gavel::web {

std::string html_paragraphs(std::string_view text) {
  std::string html;
  bool in_paragraph = false;
  while (!text.empty()) {
    const std::string_view line = text.substr(0, text.find('\n'));
    text.remove_prefix(std::min(text.size(), line.size() + 1));
    const bool blank = line.find_first_not_of(" \t\r") == std::string_view::npos;
    if (!blank) html.append(in_paragraph ? "<br>" : "<p>").append(html_escaped(line));
    if (blank && in_paragraph) html += "</p>\n";
    in_paragraph = !blank;
  }
  return in_paragraph ? html + "</p>\n" : html;
}

std::string script_escaped(std::string_view json) {
  std::string safe;
  for (const char c : json) c == '<' ? safe += "\\u003c" : safe += c;
  return safe;
}

std::string excerpt_of(std::string_view text) {
  constexpr std::size_t kLongest = 200;
  std::string line;
  for (const char c : text) {
    const bool is_space = c == ' ' || c == '\n' || c == '\r' || c == '\t';
    if (!is_space || (!line.empty() && line.back() != ' ')) line += is_space ? ' ' : c;
  }
  if (line.size() <= kLongest) return line;
  std::size_t end = line.rfind(' ', kLongest);
  if (end == std::string::npos || end < kLongest / 2) end = kLongest;
  return std::string(utf8_prefix(line, end)) + "…";
}

std::string filled_in(std::string_view page, const Fields& markup) {
  std::string html;
  for (std::size_t open = page.find("{{"); open != std::string_view::npos; open = page.find("{{")) {
    html += page.substr(0, open);
    page.remove_prefix(open + 2);
    const std::size_t close = page.find("}}");
    const auto value = close == std::string_view::npos ? markup.end() : markup.find(page.substr(0, close));
    html += value == markup.end() ? "{{" : value->second;
    if (value != markup.end()) page.remove_prefix(close + 2);
  }
  return html.append(page);
}

}  // namespace gavel::web
