#include "client/office/import/catalogue_file.hpp"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "common/text/text.hpp"

namespace gavel::office {
namespace {

/// The sheets that may hold the lots: those with the most certain header, and any with lot numbers and more fields.
std::vector<Table*> likely_sheets(std::vector<Table>& sheets, const std::vector<ColumnChoice>& choices,
                                  const Vocabulary& vocabulary) {
  std::vector<HeaderRow> headers;
  HeaderRow best;
  for (const Table& one : sheets) {
    headers.push_back(find_header(one, choices, vocabulary));
    if (headers.back().evidence > best.evidence) best = headers.back();
  }
  std::vector<Table*> likely;
  for (std::size_t i = 0; i < sheets.size() && best.evidence != HeaderRow::Evidence::none; ++i)
    if (headers[i].evidence == best.evidence ||
        (headers[i].evidence == HeaderRow::Evidence::lot_column && headers[i].fields > best.fields))
      likely.push_back(&sheets[i]);
  return likely;
}

Result<Table> choose_sheet(const CatalogueFile& file, const Vocabulary& vocabulary) {
  auto sheets = sheet::read_xlsx(file.bytes);
  if (!sheets) return tl::unexpected(sheets.error());
  std::string names;
  std::vector<Table*> chosen;
  for (Table& one : *sheets) {
    names += (names.empty() ? "" : ", ") + gavel::quoted(one.name);
    if (one.name == file.sheet) chosen.push_back(&one);
  }
  if (file.sheet.empty()) chosen = likely_sheets(*sheets, file.choices, vocabulary);
  if (chosen.size() > 1 || (chosen.empty() && !file.sheet.empty()))
    return fail("the workbook has the sheets " + names + "; choose one with --sheet");
  if (chosen.empty()) return Table{};
  Table& table = *chosen.front();
  if (sheets->size() > 1) table.remarks.push_back("reading only sheet " + gavel::quoted(table.name) + " of " + names);
  return std::move(table);
}

/// Uses the separator that yields the best header.
Table split_text(const std::string& text, const std::vector<ColumnChoice>& choices, const Vocabulary& vocabulary) {
  const auto quality = [](const HeaderRow& row) {
    return std::tuple(row.evidence > HeaderRow::Evidence::only_text ? row.fields : 0, row.evidence, row.cells);
  };
  Table best;
  HeaderRow best_header;
  for (const char separator : {',', ';', '\t', '|'}) {
    Table table = sheet::read_csv(text, separator);
    const HeaderRow header = find_header(table, choices, vocabulary);
    if (quality(header) <= quality(best_header)) continue;
    best = std::move(table);
    best_header = header;
  }
  return best;
}

Result<Table> table_as_saved(const CatalogueFile& file, const Vocabulary& vocabulary) {
  if (file.bytes.starts_with("PK\x03\x04")) return choose_sheet(file, vocabulary);
  if (file.bytes.starts_with("\xd0\xcf\x11\xe0"))
    return fail("the file is an old xls workbook or has a password; save it as xlsx or CSV without a password");
  if (!file.sheet.empty()) return fail("--sheet applies only to xlsx workbooks, and this file is not one");
  const auto text = sheet::decode_text(file.bytes, file.encoding);
  if (!text) return tl::unexpected(text.error());
  Table table = split_text(text->utf8, file.choices, vocabulary);
  if (text->guessed)
    table.remarks.emplace_back(
        "the file is not UTF-8, so it is read as Windows-1252; if letters look wrong, use --encoding");
  if (text->utf8.find("Ã¤") != std::string::npos || text->utf8.find("Ã¼") != std::string::npos ||
      text->utf8.find("Ã©") != std::string::npos || text->utf8.find("\ufffd") != std::string::npos)
    table.remarks.emplace_back("some letters were already garbled when the file was saved; check the titles");
  return table;
}

}  // namespace

Result<Table> table_in(const CatalogueFile& file, const Vocabulary& vocabulary) {
  auto table = table_as_saved(file, vocabulary);
  if (!table) return table;
  const std::set<std::size_t> skipped(file.skipped.begin(), file.skipped.end());
  std::erase_if(table->lines, [&skipped](const Line& line) { return skipped.contains(line.number); });
  for (const CellFix& fix : file.fixes) {
    const auto line = std::ranges::find(table->lines, fix.row, &Line::number);
    if (line == table->lines.end() || fix.column >= sheet::kMostColumns) continue;
    line->cells.resize(std::max<std::size_t>(line->cells.size(), fix.column + 1));
    line->cells[fix.column] = {fix.text};
  }
  return table;
}

}  // namespace gavel::office
