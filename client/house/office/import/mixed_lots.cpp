#include "client/house/office/import/mixed_lots.hpp"

#include <algorithm>

#include "common/text/text.hpp"

namespace gavel::office {
namespace {

/// Lists as many texts as fit.
std::string list_within(const std::vector<std::string>& texts, const char* separator, std::size_t limit) {
  constexpr std::string_view kMore = " …";
  std::string list = texts.front();
  for (const std::string& text : std::span(texts).subspan(1)) {
    if (list.size() + text.size() + 2 * kMore.size() > limit) return list.append(kMore);
    list.append(separator).append(text);
  }
  return list;
}

void join_column(std::span<const SheetRow* const> rows, const ImportColumn& column, SheetRow& joined_row) {
  std::vector<std::string> texts;
  for (const SheetRow* row : rows) {
    const Cell cell = row->cells.at(column.index);
    const std::string text = tidied(cell.text, '\n');
    if (cell.has_fault()) joined_row.set_fault(phrase("{0}: {1}", column.label(), cell.problem()));
    if (text.empty() || std::ranges::count(texts, text) > 0) continue;
    if (texts.empty()) joined_row.cells.set(column.index, cell);
    texts.push_back(text);
  }
  const std::string key(column.field->key);
  if (texts.size() < 2 || is_among(key, "description quantity")) return;
  if (is_among(key, "title maker category"))
    joined_row.cells.set(column.index, {list_within(texts, "; ", sale::kMaxTitle)});
  else if (is_among(key, "condition picture"))
    joined_row.cells.set(column.index, {list_within(texts, key == "picture" ? "|" : "\n", sheet::kMostCellBytes)});
  else
    joined_row.set_fault(
        phrase("the rows of this lot differ in {0}: {1} and {2}; write the value for the whole lot in one row, or the "
               "same in all",
               column.label(), gavel::quoted(texts[0]), gavel::quoted(texts[1])));
}

}  // namespace

MixedLot join_mixed_lot(std::span<const SheetRow* const> rows, const ColumnPlan& plan) {
  MixedLot lot{*rows.front(), {}};
  for (const ImportColumn& column : plan.columns)
    if (column.field != nullptr && !column.field->key.starts_with("lot")) join_column(rows, column, lot.row);
  const ImportColumn* quantity = plan.column_for("quantity");
  std::uint64_t pieces = 0;
  for (const SheetRow* row : rows) {
    const auto text_of = [&](const char* field) {
      const ImportColumn* column = plan.column_for(field);
      return column == nullptr ? "" : tidied(row->cells.at(column->index).text, '\n');
    };
    sale::LotTerms part;
    Reading reading{};
    const auto counted = read_field(*find_field("quantity"), {text_of("quantity")}, part, reading);
    if (const Phrase fault = counted ? plan.fault_of(*row) : Phrase(counted.error()); !fault.empty())
      lot.row.set_fault(phrase("line {0}: {1}", row->number, fault));
    pieces += part.quantity;
    const std::string title = text_of("title");
    const std::string description = text_of("description");
    if (quantity != nullptr) lot.contents.append(std::to_string(part.quantity)).append(" × ");
    lot.contents.append(title)
        .append(title.empty() || description.empty() ? "" : ": ")
        .append(description)
        .append("\n");
  }
  if (quantity != nullptr) lot.row.cells.set(quantity->index, {std::to_string(pieces)});
  if (const ImportColumn* description = plan.column_for("description")) lot.row.cells.set(description->index, {});
  return lot;
}

}  // namespace gavel::office
