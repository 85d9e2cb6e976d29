#include "client/house/office/import/catalogue_file.hpp"

#include <algorithm>
#include <iterator>
#include <map>
#include <set>
#include <tuple>
#include <utility>

#include "common/text/text.hpp"
#include "common/unicode/decoding.hpp"

namespace gavel::office {
namespace {

/// The sheets that may hold the lots: those with the most certain header, and any with lot numbers and more fields.
std::vector<Sheet*> likely_sheets(std::vector<Sheet>& sheets, const std::vector<ColumnChoice>& choices,
                                  const Vocabulary& vocabulary) {
  std::vector<HeaderRow> headers;
  HeaderRow best;
  for (const Sheet& one : sheets) {
    headers.push_back(find_header(one, choices, vocabulary));
    if (headers.back().evidence > best.evidence) best = headers.back();
  }
  std::vector<Sheet*> likely;
  for (std::size_t i = 0; i < sheets.size() && best.evidence != HeaderRow::Evidence::none; ++i)
    if (headers[i].evidence == best.evidence ||
        (headers[i].evidence == HeaderRow::Evidence::lot_column && headers[i].fields > best.fields))
      likely.push_back(&sheets[i]);
  return likely;
}

Result<Sheet> choose_sheet(const CatalogueFile& file, const Vocabulary& vocabulary) {
  auto sheets = sheet::read_workbook(file.bytes);
  if (!sheets) return tl::unexpected(sheets.error());
  std::string names;
  std::vector<Sheet*> chosen;
  for (Sheet& one : *sheets) {
    names += (names.empty() ? "" : ", ") + gavel::quoted(one.name);
    if (file.sheet.empty() ? !one.lines.empty() : one.name == file.sheet) chosen.push_back(&one);
  }
  if (file.sheet.empty() && !file.no_header) chosen = likely_sheets(*sheets, file.choices, vocabulary);
  if (chosen.size() > 1 || (chosen.empty() && !file.sheet.empty()))
    return fail(
        phrase("the workbook has the sheets {0}; {1}", names,
               advice_for(file.audience, "choose one with --sheet", phrase("choose one in the import options"))));
  if (chosen.empty()) {
    const auto too_large = std::ranges::find_if(*sheets, [](const Sheet& one) { return !one.fault.empty(); });
    return too_large == sheets->end() ? Sheet() : std::move(*too_large);
  }
  Sheet& table = *chosen.front();
  if (sheets->size() > 1)
    table.remarks.push_back(phrase("reading only sheet {0} of {1}", gavel::quoted(table.name), names));
  return std::move(table);
}

struct UsualWidth {
  explicit UsualWidth(const Sheet& table) {
    std::map<std::size_t, std::size_t> rows_by_width;
    for (const SheetRow& row : table.lines) ++rows_by_width[row.cells.size()];
    for (const auto& [width, count] : rows_by_width)
      if (count > rows) std::tie(cells, rows) = std::pair(width, count);
  }
  std::size_t cells = 0;
  std::size_t rows = 0;  ///< How many have that many cells.
};

/// Returns the separator that yields the best header, or without a header, the most rows of equal width.
char separator_of(const std::string& text, const CatalogueFile& file, const Vocabulary& vocabulary) {
  char best = ',';
  std::tuple<std::size_t, HeaderRow::Evidence, std::size_t> best_quality;
  for (const char separator : std::string_view(file.no_header ? "\t;,|" : ",;\t|")) {
    const Sheet top = sheet::read_csv(text, separator, true);
    const UsualWidth usual(top);
    const HeaderRow row = file.no_header ? HeaderRow() : find_header(top, file.choices, vocabulary);
    // With the wrong separator, a whole line is one cell of text.
    if (usual.cells < 2 && row.cells < 2 && row.fields == 0) continue;
    const auto quality = file.no_header ? std::tuple(usual.rows, row.evidence, usual.cells)
                                        : std::tuple(row.evidence > HeaderRow::Evidence::only_text ? row.fields : 0,
                                                     row.evidence, row.cells);
    if (quality <= best_quality) continue;
    best = separator;
    best_quality = quality;
  }
  return best;
}

Result<Sheet> table_as_saved(const CatalogueFile& file, const Vocabulary& vocabulary) {
  if (file.bytes.starts_with("PK\x03\x04")) return choose_sheet(file, vocabulary);
  if (file.bytes.starts_with("\xd0\xcf\x11\xe0"))
    return fail(phrase("the file is an old xls workbook or has a password; save it as xlsx or CSV without a password"));
  if (!file.sheet.empty())
    return fail(phrase("{0} applies only to xlsx and ods workbooks, and this file is not one",
                       advice_for(file.audience, "--sheet", phrase("a sheet name"))));
  const auto text = unicode::decode_text(
      file.bytes, file.encoding,
      file.audience == Audience::command_line ? unicode::EncodingInput::option : unicode::EncodingInput::form);
  if (!text) return tl::unexpected(text.error());
  Sheet table = sheet::read_csv(*text, separator_of(*text, file, vocabulary));
  if (text->find("Ã¤") != std::string::npos || text->find("Ã¼") != std::string::npos ||
      text->find("Ã©") != std::string::npos || text->find("\ufffd") != std::string::npos)
    table.remarks.push_back(phrase("some letters were already garbled when the file was saved; check the titles"));
  return table;
}

}  // namespace

Result<ColumnPlan> columns_in(const CatalogueFile& file, const Vocabulary& vocabulary) {
  auto table = table_as_saved(file, vocabulary);
  if (!table) return tl::unexpected(table.error());
  if (!table->fault.empty()) return fail(ErrorCode::too_large, table->fault);
  const std::set<std::size_t> skipped(file.skipped.begin(), file.skipped.end());
  const auto is_skipped = [&skipped](const SheetRow& line) { return skipped.contains(line.number); };
  std::vector<SheetRow> skipped_rows;
  std::ranges::copy_if(table->lines, std::back_inserter(skipped_rows), is_skipped);
  std::erase_if(table->lines, is_skipped);
  for (const CellFix& fix : file.fixes) {
    const auto line = std::ranges::find(table->lines, fix.row, &SheetRow::number);
    if (line == table->lines.end() || fix.column >= sheet::kMostColumns) continue;
    line->cells.set(fix.column, {fix.text});
  }
  const HeaderRow header = file.no_header ? HeaderRow() : find_header(*table, file.choices, vocabulary);
  if (file.no_header) {
    SheetRow untitled;
    untitled.cells.set(std::max<std::size_t>(UsualWidth(*table).cells, 1) - 1, {});
    table->lines.insert(table->lines.begin(), std::move(untitled));
  } else if (header.evidence == HeaderRow::Evidence::none) {
    std::string mappings;
    for (const std::string& field : split_at(vocabulary.usual_fields, " ")) mappings += " --map N=" + field;
    return fail(
        phrase("no header row was found; add a first row that names the columns, or {0}",
               advice_for(file.audience, "use --no-header" + mappings + ", where each N is the position of that column",
                          phrase("say in the import options that the file has none"))));
  }
  auto plan =
      plan_columns(*std::move(table), header, file.choices, file.list_pictures != nullptr, vocabulary, file.audience);
  if (plan) plan->skipped = std::move(skipped_rows);
  return plan;
}

}  // namespace gavel::office
