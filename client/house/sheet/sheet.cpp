#include "client/house/sheet/sheet.hpp"

#include <algorithm>

#include "client/house/sheet/workbook.hpp"

namespace gavel::sheet {

std::size_t PackedCells::position_of(std::size_t column) const {
  if (column >= size_) return entries_.size();
  if (column < entries_.size() && entries_[column].column == column) return column;
  const auto is_before = [](const Entry& entry, std::size_t wanted) { return entry.column < wanted; };
  return static_cast<std::size_t>(std::lower_bound(entries_.begin(), entries_.end(), column, is_before) -
                                  entries_.begin());
}

std::string_view PackedCells::text(std::size_t column) const {
  const std::size_t position = position_of(column);
  if (position == entries_.size() || entries_[position].column != column) return {};
  return {bytes_.data() + entries_[position].begin, entries_[position].size};
}

Phrase Cell::problem() const {
  switch (fault) {
    case CellFault::none:
      break;
    case CellFault::turned_into_date:
      return phrase("the spreadsheet turned the value into a date; format the column as text and retype it");
    case CellFault::shows_error:
      return phrase("the cell shows {0}", text);
    case CellFault::formula_without_result:
      return phrase("the formula has no stored result; open the file in a spreadsheet and save it");
  }
  return {};
}

Cell PackedCells::at(std::size_t column) const {
  Cell cell{std::string(text(column))};
  if (cell.text.empty()) return cell;
  const Entry& entry = entries_[position_of(column)];
  cell.is_number = entry.is_number;
  if (!entry.has_details) return cell;
  const char* next = bytes_.data() + entry.begin + entry.size;
  cell.fault = static_cast<CellFault>(*next++);
  for (std::string* detail : {&cell.unit, &cell.rounded, &cell.shown}) next += detail->assign(next).size() + 1;
  return cell;
}

std::vector<std::size_t> PackedCells::filled() const {
  std::vector<std::size_t> columns;
  columns.reserve(entries_.size());
  for (const Entry& entry : entries_) columns.push_back(entry.column);
  return columns;
}

void PackedCells::set(std::size_t column, const Cell& cell) {
  auto position = entries_.begin() + static_cast<std::ptrdiff_t>(position_of(column));
  size_ = std::max(size_, column + 1);
  if (position != entries_.end() && position->column == column) position = entries_.erase(position);
  if (cell.text.empty()) return;
  const bool has_details = !cell.unit.empty() || cell.has_fault() || !cell.rounded.empty() || !cell.shown.empty();
  entries_.insert(position, {static_cast<std::uint16_t>(column), cell.is_number, has_details,
                             static_cast<std::uint32_t>(bytes_.size()), static_cast<std::uint32_t>(cell.text.size())});
  bytes_ += cell.text;
  if (!has_details) return;
  bytes_ += static_cast<char>(cell.fault);
  for (const std::string* detail : {&cell.unit, &cell.rounded, &cell.shown}) bytes_.append(*detail).push_back('\0');
}

Result<std::vector<Sheet>> read_workbook(BytesView file) {
  ZippedXml archive(file);
  SheetBuilder builder;
  const auto read = archive.contains("content.xml") ? read_ods(archive, builder) : read_xlsx(archive, builder);
  if (builder.is_exhausted()) return workbook_too_large();
  if (!read) return tl::unexpected(read.error());
  return builder.take();
}

}  // namespace gavel::sheet
