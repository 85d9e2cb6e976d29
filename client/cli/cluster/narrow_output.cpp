#include "client/cli/cluster/narrow_output.hpp"

#include <algorithm>
#include <sstream>

#include "client/screen/frame.hpp"

namespace gavel::cli {
namespace {

std::vector<std::string> folded_lines(const std::string& text, std::size_t width) {
  std::vector<std::string> lines;
  std::istringstream words(text);
  for (std::string word; std::getline(words, word, ' ');) {
    if (lines.empty() || screen::width_of(lines.back()) + 1 + screen::width_of(word) > width)
      lines.push_back(word);
    else
      lines.back().append(" ").append(word);
  }
  return lines;
}

std::size_t widest_cell(const Section& table, const Column& column) {
  std::size_t widest = 0;
  for (const Row& row : table.rows) widest = std::max(widest, screen::width_of(cell(row.value(column.key, Row()))));
  return widest;
}

std::size_t printed_width(const Section& table) {
  constexpr std::size_t kBetweenColumns = 2;
  std::size_t width = 0;
  for (const Column& column : table.columns)
    width += (width == 0 ? 0 : kBetweenColumns) + std::max(column.heading.size(), widest_cell(table, column));
  return width;
}

void shorten_widest_cells(Section& table, std::size_t width) {
  constexpr std::size_t kShortestCell = 8;
  while (printed_width(table) > width) {
    const Column& column =
        *std::ranges::max_element(table.columns, {}, [&](const Column& one) { return widest_cell(table, one); });
    const std::size_t widest = widest_cell(table, column);
    if (widest <= kShortestCell) return;
    for (Row& row : table.rows)
      if (const std::string text = cell(row[column.key]); screen::width_of(text) == widest)
        row[column.key] = screen::fit(text, widest - 1);
  }
}

void print_findings_as_paragraphs(Output output, const Section& findings, std::size_t width) {
  for (const Row& row : findings.rows) {
    std::string text = cell(row["health"]) + ":";
    for (const char* key : {"node", "group", "what"})
      if (!row[key].is_null()) text += " " + cell(row[key]);
    output.text(folded_text(text, width));
  }
}

}  // namespace

std::size_t output_width() {
  const Extent extent = terminal_extent();
  return extent.rows == 0 ? 0 : extent.columns;
}

std::string folded_text(const std::string& text, std::size_t width) {
  return width == 0 ? text : joined(folded_lines(text, width), "\n");
}

std::vector<std::string> narrow_table(Section& table, const std::vector<std::string>& expendable, std::size_t width) {
  std::vector<std::string> hidden;
  if (width == 0 || printed_width(table) <= width) return hidden;
  std::erase_if(table.columns, [&](const Column& column) { return widest_cell(table, column) == 0; });
  for (const std::string& key : expendable) {
    const auto column = std::ranges::find(table.columns, key, &Column::key);
    if (column == table.columns.end() || printed_width(table) <= width) continue;
    if (!column->heading.empty()) hidden.push_back(column->heading);
    table.columns.erase(column);
  }
  shorten_widest_cells(table, width);
  return hidden;
}

void print_findings(Output output, const Section& findings, std::size_t width) {
  constexpr std::size_t kNarrowestText = 36;
  if (findings.rows.empty()) return;
  if (width == 0) return output.list(findings);
  const std::size_t indent = printed_width(findings) - widest_cell(findings, findings.columns.back());
  Section folded = findings;
  folded.rows.clear();
  for (Row row : findings.rows) {
    for (const std::string& text : folded_lines(cell(row["what"]), std::max(width, indent + kNarrowestText) - indent)) {
      row["what"] = text;
      folded.rows.push_back(row);
      row["health"] = row["node"] = row["group"] = nullptr;
    }
  }
  if (printed_width(folded) <= width) return output.list(folded);
  print_findings_as_paragraphs(output, findings, width);
}

}  // namespace gavel::cli
