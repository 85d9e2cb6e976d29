#include "client/house/office/document.hpp"

#include <sodium.h>

#include <algorithm>
#include <array>

#include "common/base/escape.hpp"

namespace gavel::office {
namespace {

constexpr const char* kPrintStyle = R"(
body { font: 10pt/1.45 "Liberation Sans", Arial, sans-serif; color: #15211f; max-width: 60em; margin: 2em auto; padding: 0 1em }
section + section { break-before: page; margin-top: 5em }
header, dl > div { display: flex; justify-content: space-between; gap: 1em }
header { align-items: center; flex-wrap: wrap; margin-bottom: 2em }
header > div, td > div { display: flex; align-items: center; gap: .8em }
header b, h1, .title { font-family: "Liberation Serif", Georgia, serif }
header b { font-size: 18pt }
header img { max-height: 13mm }
h1 { font-size: 20pt; font-weight: normal; margin: 0 }
h2 { font-size: inherit; margin: 0 0 .4em }
small { display: block; font: 8.5pt/1.35 "Liberation Sans", Arial, sans-serif }
small, dt, th, footer { color: #505d59; font-weight: normal }
address, p, td, dd, footer { white-space: pre-line; overflow-wrap: break-word; font-style: normal; unicode-bidi: plaintext; text-align: left }
dl, dd { margin: 0 }
dd { text-align: right }
.columns { display: flex; flex-wrap: wrap; gap: 1em 2.5em; margin: 1.5em 0; break-inside: avoid }
.columns > * { flex: 1 1 14em; min-width: 0 }
.panels, footer, .result { border-top: 1px solid #15211f; padding-top: .7em; margin-top: .7em }
.result { font-weight: bold }
.result dd { font-size: 20pt; line-height: 1.1 }
table { border-collapse: collapse; width: 100% }
th, td { padding: .45em .5em; text-align: left; border-bottom: 1px solid #cfd6d3 }
th { border-color: #15211f; font-size: 8.5pt }
td { max-width: 26em }
td.title { font-size: 11.5pt }
tr { break-inside: avoid }
td img { max-width: 22mm; max-height: 22mm }
.number, .detail { text-align: right }
td.number, td.key, .total td { font-weight: bold }
td.number { white-space: nowrap; font-variant-numeric: lining-nums tabular-nums }
.extra .title { font: inherit }
.total td { border-top: 2px solid #15211f; border-bottom: 0 }
footer { border-color: #cfd6d3; font-size: 8.5pt }
td.blank { min-width: 24mm; height: 8mm; border-left: 1px solid #cfd6d3 }
.signatures small { margin-top: 14mm; border-top: 1px solid #15211f; padding-top: .4em }
.cover img { display: block; width: 100%; height: 120mm; object-fit: contain }
.cover h2 { font-size: 34pt; font-weight: normal; line-height: 1.1; margin: 10mm 0 4mm }
.entries { display: grid; grid-template-columns: repeat(auto-fill, minmax(75mm, 1fr)); gap: 9mm; break-before: page; margin-top: 9mm }
.entries article { break-inside: avoid }
.entries img { display: block; width: 100%; height: 70mm; object-fit: contain; object-position: left bottom; margin-bottom: 3mm }
.entries h2 { font-size: 13pt; font-weight: normal; margin: 0 }
.entries h2 b { display: block }
@media screen and (max-width: 36em) {
  .lines tr { display: grid; grid-template-columns: repeat(3, minmax(0, 1fr)); border-bottom: 1px solid #cfd6d3 }
  .lines tr > :nth-child(2) { grid-column: span 2 }
  .lines tr > :is(th, td) { border: 0; text-align: left; padding: .15em .5em }
}
@page { margin: 18mm }
@media print { body, section + section { margin: 0; padding: 0 } }
)";

/// Returns nothing for an element without contents. `tag` may include attributes.
std::string element(const std::string& tag, const std::string& html) {
  return html.empty() ? "" : '<' + tag + '>' + html + "</" + tag.substr(0, tag.find(' ')) + '>';
}

std::string language_attribute(const std::string& code) { return " lang=\"" + html_escaped(code) + "\">\n"; }

std::string image(const std::string& url) { return "<img alt=\"\" src=\"" + html_escaped(url) + "\">"; }

/// Browsers detect the format from the bytes.
std::string embedded_image(const Bytes& picture) {
  if (picture.empty()) return {};
  std::string digits(sodium_base64_encoded_len(picture.size(), sodium_base64_VARIANT_ORIGINAL), '\0');
  return image(std::string("data:image/*;base64,") +
               sodium_bin2base64(digits.data(), digits.size(), reinterpret_cast<const unsigned char*>(picture.data()),
                                 picture.size(), sodium_base64_VARIANT_ORIGINAL));
}

std::string facts_html(const std::vector<Fact>& facts) {
  std::string html;
  for (const Fact& fact : facts)
    html += "<div><dt>" + html_escaped(fact.label) + "</dt><dd>" +
            (fact.is_bold ? element("b", html_escaped(fact.value)) : html_escaped(fact.value)) + "</dd></div>";
  return html;
}

std::string cell_html(const TableCell& cell) {
  const std::string text = html_escaped(cell.text) + element("small", html_escaped(cell.note));
  const std::string picture = cell.picture_url.empty() ? embedded_image(cell.picture) : image(cell.picture_url);
  return picture.empty() ? text : element("div", picture + element("span", text));
}

std::string table_html(const std::string& tag, const PrintedTable& table,
                       const Parts<std::vector<TableRow>>& more_rows = {}) {
  constexpr std::array kColumnClasses{
      ">", " class=key>", " class=title>", " class=detail>", " class=number>", " class=blank>"};
  constexpr std::array kRowTags{"tr", "tr class=extra", "tr class=total"};
  const auto attributes = [&](std::size_t i) {
    return kColumnClasses.at(static_cast<std::size_t>(table.columns[i].style));
  };
  std::string html;
  for (std::size_t i = 0; i < table.columns.size(); ++i)
    html.append("<th").append(attributes(i)).append(html_escaped(table.columns[i].heading));
  html = element("thead", element("tr", html));
  const auto add_row = [&](const TableRow& row) {
    std::string cells;
    for (std::size_t i = 0; i < table.columns.size(); ++i)
      cells.append("<td").append(attributes(i)).append(cell_html(row.cells.at(i)));
    html += '\n' + element(kRowTags.at(static_cast<std::size_t>(row.style)), cells);
  };
  std::ranges::for_each(table.rows, add_row);
  for (std::size_t part = 0; part < more_rows.count; ++part) std::ranges::for_each(more_rows.make(part), add_row);
  return element(tag, html);
}

std::string cover_html(const Cover& cover) {
  return element("div class=cover", embedded_image(cover.picture) +
                                        element("h2 class=title", html_escaped(cover.title)) +
                                        element("p", html_escaped(cover.dates)));
}

std::string entry_html(const CatalogueEntry& entry) {
  return element("article", (entry.picture_url.empty() ? embedded_image(entry.picture) : image(entry.picture_url)) +
                                element("h2 class=title",
                                        element("b", html_escaped(entry.number)) + ' ' + html_escaped(entry.title)) +
                                element("i class=title", html_escaped(entry.maker)) +
                                element("p", html_escaped(entry.text)) + element("dl", facts_html(entry.facts))) +
         '\n';
}

std::string head_html(const Document& document) {
  const Brand& brand = document.brand;
  const std::string name = element("b", html_escaped(brand.name)) + element("small", html_escaped(brand.tagline));
  std::string blocks;
  for (const AddressBlock& block : document.addresses)
    blocks += element("address", element("small", html_escaped(block.caption)) +
                                     element("b", html_escaped(block.name)) + '\n' + html_escaped(block.lines));
  return element("header", element("div", embedded_image(brand.logo) + element("span", name)) +
                               element("h1", html_escaped(document.title()))) +
         '\n' + cover_html(document.cover) +
         element("div class=columns", blocks + element("dl", facts_html(document.facts))) +
         element("p", html_escaped(document.above));
}

std::string closing_html(const Document& document) {
  std::string summary = table_html("table", document.summary);
  for (const std::string& note : document.notes) summary += element("p", element("small", html_escaped(note)));
  std::string totals = facts_html(document.totals);
  if (!document.result.value.empty())
    totals += element("div class=result", element("dt", html_escaped(document.result.label) +
                                                            element("small", html_escaped(document.result_note))) +
                                              element("dd", html_escaped(document.result.value)));
  std::string panels;
  for (const Panel& panel : document.panels)
    panels += element("div", element("h2", html_escaped(panel.heading)) + element("dl", facts_html(panel.facts)) +
                                 element("p", html_escaped(panel.text)));
  std::string signatures;
  for (const std::string& caption : document.signatures) signatures += element("small", html_escaped(caption));
  std::string entries;
  for (const CatalogueEntry& entry : document.entries) entries += entry_html(entry);
  return element("div class=columns", "<div>" + summary + "</div>" + element("dl", totals)) + '\n' +
         element("div class=\"columns panels\"", panels) + element("div class=\"columns signatures\"", signatures) +
         element("div class=entries", entries) + element("footer", html_escaped(document.footer));
}

}  // namespace

void PrintedTable::drop_empty_columns() {
  if (rows.empty()) return;
  for (std::size_t i = columns.size(); i-- > 0;) {
    if (columns[i].style == ColumnStyle::blank) continue;
    if (!std::ranges::all_of(rows, [i](const TableRow& row) { return row.cells.at(i).empty(); })) continue;
    const auto offset = static_cast<std::ptrdiff_t>(i);
    columns.erase(columns.begin() + offset);
    for (TableRow& row : rows) row.cells.erase(row.cells.begin() + offset);
  }
}

std::string html_page(std::string_view title, std::span<const Document> documents) {
  const std::string first = documents.empty() ? "en" : documents.front().language;
  std::string html = "<!doctype html>\n<html" + language_attribute(first) +
                     "<meta charset=utf-8>\n<meta name=viewport content=\"width=device-width\">\n<title>" +
                     html_escaped(title) + "</title>\n<style>" + kPrintStyle + "</style>\n";
  for (const Document& one : documents) html += html_section(one);
  return html;
}

std::string html_section(const Document& document) {
  return "<section>\n<div" + language_attribute(document.language) + head_html(document) + '\n' +
         table_html("table class=lines", document.table, document.more_rows) + '\n' + closing_html(document) +
         "</div>\n</section>\n";
}

std::string_view html_page_style() { return kPrintStyle; }

}  // namespace gavel::office
