#include "client/office/document.hpp"

#include <algorithm>
#include <sstream>

namespace gavel::office {
namespace {

constexpr const char* kPrintStyle = R"(
body { font: 10pt/1.45 Georgia, serif; color: #111; max-width: 60em; margin: 2em auto; padding: 0 1em }
section + section { break-before: page; margin-top: 5em }
header { text-align: right; color: #444 }
header, p, td { white-space: pre-line }
h1 { font-size: 17pt; font-weight: normal }
table { border-collapse: collapse; width: 100% }
th, td { padding: .35em .5em; text-align: left; vertical-align: top; border-bottom: 1px solid #ccc }
th { border-color: #111; text-transform: capitalize }
td { max-width: 22em; overflow-wrap: break-word }
tr { break-inside: avoid }
img { max-width: 35mm; max-height: 35mm }
.number { text-align: right; white-space: nowrap; font-variant-numeric: lining-nums tabular-nums }
.sums tr:last-child td { font-weight: bold; border-top: 2px solid #111; border-bottom: 0 }
@media screen and (max-width: 36em) {
  tr { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); border-bottom: 1px solid #ccc }
  tr > :nth-child(2) { grid-column: span 2 }
  tr > :is(th, td, .number), .sums tr:last-child td { border: 0; text-align: left; padding: .15em .5em }
}
@page { margin: 18mm }
@media print { body, section + section { margin: 0; padding: 0 } }
)";

std::string as_html(std::string_view text) {
  std::string html;
  for (const char& c : text)
    html += c == '&' ? "&amp;" : c == '<' ? "&lt;" : c == '"' ? "&quot;" : std::string_view(&c, 1);
  return html;
}

/// "208 647.25", with spaces that no line breaks at.
std::string with_thousands(std::string number) {
  const std::size_t sign = number.starts_with('-') ? 1 : 0;
  for (std::size_t at = std::min(number.find_first_of(".,"), number.size()); at > sign + 3;)
    number.insert(at -= 3, "\u202f");
  return number;
}

/// Without the columns that are empty.
void print_table(std::ostream& out, const std::vector<sheet::Line>& lines) {
  std::vector<const char*> attributes(lines.front().cells.size());
  for (auto line = lines.begin() + 1; line != lines.end(); ++line)
    for (std::size_t i = 0; i < attributes.size(); ++i)
      if (!line->cells[i].text.empty()) attributes[i] = line->cells[i].is_number ? " class=number>" : ">";
  for (const auto& line : lines) {
    const bool is_header = &line == &lines.front();
    out << (is_header ? "<thead><tr>" : "<tr>");
    for (std::size_t i = 0; i < attributes.size(); ++i) {
      std::string text = as_html(line.cells[i].text);
      if (line.cells[i].is_number && lines.front().cells[i].text != "paddle") text = with_thousands(text);
      if (is_header) std::ranges::replace(text, '_', ' ');
      if (!is_header && !text.empty() && lines.front().cells[i].text == "picture")
        text.insert(0, "<img alt=\"\" src=\"").append("\">");
      if (attributes[i]) out << (is_header ? "<th" : "<td") << attributes[i] << text;
    }
    out << (is_header ? "</thead>\n" : "</tr>\n");
  }
}

}  // namespace

std::string html_page(std::string_view title, std::span<const Document> documents, Language language) {
  std::ostringstream out;
  out << "<!doctype html>\n<html lang=" << (language == Language::german ? "de" : "en")
      << ">\n<meta charset=utf-8>\n<meta name=viewport content=\"width=device-width\">\n<title>" << as_html(title)
      << "</title>\n<style>" << kPrintStyle << "</style>\n";
  for (const auto& one : documents) {
    out << "<section>\n<header>" << as_html(one.letterhead) << "</header>\n<h1>" << as_html(one.heading) << "</h1>\n<p>"
        << as_html(one.above) << "</p>\n"
        << (one.ends_with_sums ? "<table class=sums>\n" : "<table>\n");
    print_table(out, one.table.lines);
    out << "</table>\n<p>" << as_html(one.below) << "</p>\n</section>\n";
  }
  return out.str();
}

std::string_view html_page_style() { return kPrintStyle; }

}  // namespace gavel::office
