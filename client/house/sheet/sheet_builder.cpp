#include "client/house/sheet/sheet_builder.hpp"

#include <algorithm>

namespace gavel::sheet {
namespace {

/// Includes the spare capacity of the list of rows, and the allocator's overhead.
std::size_t memory_of_row(const SheetRow& row) { return 2 * sizeof(SheetRow) + row.cells.memory(); }

}  // namespace

void SheetBuilder::begin_sheet(std::string_view name) {
  sheets_.push_back({std::string(name)});
  too_wide_ = 0;
  has_pictures_ = false;
  charge(4 * (sizeof(Sheet) + name.size()));
}

void SheetBuilder::put(SheetRow& row, std::size_t column, const Cell& cell) {
  if (is_full()) return;
  if (row.cells.memory() + cell.text.size() > 2 * kMostCellBytes || cell.text.size() > kMostCellBytes)
    give_up(phrase("line {0} has more than {1} MiB of text; shorten it", row.number, kMostCellBytes >> 20U));
  else if (column < kMostColumns)
    row.cells.set(column, cell);
  else if (!cell.text.empty())
    too_wide_ = row.number;
}

void SheetBuilder::add(const SheetRow& row, bool is_hidden, bool is_struck) {
  if (is_full() || (!row.cells.has_values() && !row.fault && too_wide_ == 0)) return;
  Sheet& sheet = sheets_.back();
  charge(memory_of_row(sheet.lines.emplace_back(row)));
  sheet.lines.back().is_struck = is_struck;
  if (is_hidden) {
    sheet.remarks.push_back(phrase("line {0} is hidden but is still imported; delete it to leave it out", row.number));
    charge(3 * sizeof(Phrase) + sheet.remarks.back().text().capacity());
  }
  if (too_wide_ != 0)
    give_up(phrase("line {0} exceeds the limit of {1} columns; delete the columns that you do not need", too_wide_,
                   kMostColumns));
  if (sheet.lines.size() > kMostLines) give_up(phrase("the file exceeds the limit of {0} rows; split it", kMostLines));
}

void SheetBuilder::fill_down(std::size_t column, std::size_t first_row, std::size_t last_row) {
  auto& lines = sheets_.back().lines;
  auto line = std::ranges::lower_bound(lines, first_row, {}, &SheetRow::number);
  if (line == lines.end() || line->number != first_row || last_row <= first_row) return;
  const Cell cell = line->cells.at(column);
  while (!cell.text.empty() && !is_full() && ++line != lines.end() && line->number <= last_row) {
    const std::size_t before = line->cells.memory();
    line->cells.set(column, cell);
    charge(line->cells.memory() - before);
  }
}

void SheetBuilder::note_pictures() {
  if (!std::exchange(has_pictures_, true))
    sheets_.back().remarks.push_back(
        phrase("pictures embedded in the workbook are not imported; list their file names in a column"));
}

bool SheetBuilder::is_exhausted() const { return memory_ > kMostSheetBytes || ever_charged_ > 3 * kMostSheetBytes; }

void SheetBuilder::charge(std::size_t bytes) {
  memory_ += bytes;
  ever_charged_ += bytes;
  if (memory_ > kMostSheetBytes)
    give_up(
        phrase("the file is too large: its cells exceed the limit of {0} MiB; split it, or delete the columns that you "
               "do not need",
               kMostSheetBytes >> 20U));
}

void SheetBuilder::give_up(Phrase fault) {
  Sheet& sheet = sheets_.back();
  sheet.fault = std::move(fault);
  for (; sheet.lines.size() > kMostTitleLines; sheet.lines.pop_back()) memory_ -= memory_of_row(sheet.lines.back());
  sheet.lines.shrink_to_fit();
}

}  // namespace gavel::sheet
