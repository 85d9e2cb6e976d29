// A statement in an xlsx or ods workbook. Its cells become the text that a CSV file would have.
#include <algorithm>
#include <charconv>

#include "client/house/office/bank/csv_layout.hpp"
#include "client/house/office/bank/readers.hpp"
#include "client/house/office/bank/values.hpp"
#include "client/house/sheet/cancellation.hpp"
#include "client/house/sheet/table.hpp"
#include "client/house/sheet/zipped_xml.hpp"
#include "common/text/text.hpp"

namespace gavel::bank {
namespace {

/// Finds the day from which an xlsx file counts its dates.
class WorkbookEpoch final : public sheet::XmlHandler {
 public:
  void open(const sheet::XmlElement& element) override {
    if (element.name == "workbookPr" && element.flag("date1904")) day = -24'107;
  }
  bool is_done() const override { return false; }

  Day day = -25'569;
};

std::string text_of_cell(const sheet::Cell& cell, Day epoch) {
  if (!cell.is_number) return cell.text;
  if (cell.fault == sheet::CellFault::turned_into_date) {
    std::uint16_t days = 0;
    std::from_chars(cell.text.data(), cell.text.data() + cell.text.size(), days);
    return days == 0 ? "" : print_day(epoch + days);
  }
  const std::size_t decimals = cell.text.size() - std::min(cell.text.find('.'), cell.text.size() - 1) - 1;
  // A formula can leave noise in the last digits, and three decimals would look like thousands.
  std::string text = decimals > 4 && !cell.rounded.empty() ? cell.rounded : cell.text;
  if (decimals == 3) text += '0';
  // A number format can be all that marks a debit.
  if (const auto words = words_in(cell.shown);
      !text.starts_with('-') && (cell.shown.starts_with('-') || std::ranges::count(words, "dr") > 0))
    text.insert(text.begin(), '-');
  return cell.unit.empty() ? text : text + ' ' + cell.unit;
}

void convert_cells(sheet::Sheet& table, Day epoch) {
  std::size_t width = 1;
  for (const sheet::SheetRow& row : table.lines) width = std::max(width, row.cells.size());
  for (sheet::SheetRow& row : table.lines) {
    sheet::stop_if_cancelled();
    sheet::PackedCells cells;
    for (const std::size_t column : row.cells.filled()) cells.set(column, {text_of_cell(row.cells.at(column), epoch)});
    if (cells.size() < width) cells.set(width - 1, {});
    row.cells = std::move(cells);
  }
}

}  // namespace

Result<sheet::Sheet> sheet_with_transfers(BytesView workbook) {
  auto sheets = sheet::read_workbook(workbook);
  if (!sheets) return fail(sheets.error().message);
  WorkbookEpoch epoch;
  if (sheet::ZippedXml archive(workbook); archive.contains("xl/workbook.xml"))
    if (const auto read = archive.read("xl/workbook.xml", epoch); !read) return fail(read.error().message);
  for (sheet::Sheet& one : *sheets) convert_cells(one, epoch.day);
  std::erase_if(*sheets, [](const sheet::Sheet& one) { return std::ranges::none_of(one.lines, looks_like_transfer); });
  if (sheets->empty())
    return fail("the workbook has no row with a date and an amount. Download the statement as CAMT.053 or CSV");
  if (sheets->size() > 1)
    return fail("the workbook has transfers in several sheets, such as " + gavel::quoted((*sheets)[0].name) + " and " +
                gavel::quoted((*sheets)[1].name) + ". Save each sheet as its own file");
  return std::move(sheets->front());
}

}  // namespace gavel::bank
