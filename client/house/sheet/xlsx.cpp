// Writes Office Open XML workbooks with libxlsxwriter.
#include <xlsxwriter.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <map>

#include "client/house/sheet/markup.hpp"
#include "client/house/sheet/table.hpp"

namespace gavel::sheet {
namespace {

constexpr std::size_t kDateLength = 10;

bool is_iso_date(const std::string& text) {
  return (text.size() == kDateLength || (text.size() >= 20 && text.ends_with('Z'))) && text[4] == '-' && text[7] == '-';
}

lxw_datetime datetime_in(const std::string& text) {
  const auto part = [&text](std::size_t at) { return at < text.size() ? std::strtod(&text[at], nullptr) : 0; };
  const auto whole = [&part](std::size_t at) { return static_cast<int>(part(at)); };
  return {whole(0), whole(5), whole(8), whole(11), whole(14), part(17)};
}

}  // namespace

Result<void> write_xlsx(const Table& table, const std::string& file) {
  return write_xlsx(
      1, [&table](std::size_t /*index*/) { return table; }, file);
}

Result<void> write_xlsx(std::size_t parts, const std::function<Table(std::size_t)>& make_part,
                        const std::string& file) {
  Table table = make_part(0);
  lxw_workbook_options options{};
  options.constant_memory = parts > 1 ? LXW_TRUE : LXW_FALSE;
  lxw_workbook* book = workbook_new_opt(file.c_str(), &options);
  lxw_worksheet* sheet = workbook_add_worksheet(book, table.name.c_str());
  if (sheet == nullptr) {
    lxw_workbook_free(book);
    return fail("cannot create a temporary file; check the temporary directory, or export to CSV instead");
  }
  const auto format_of = [book](const char* code) {
    lxw_format* format = workbook_add_format(book);
    format_set_num_format(format, code);
    return format;
  };
  const std::array by_decimals{format_of("0"), format_of("#,##0.0"), format_of("#,##0.00"), format_of("#,##0.000"),
                               format_of("#,##0.0000")};
  lxw_format* date = format_of("yyyy-mm-dd");
  lxw_format* moment = format_of("yyyy-mm-dd hh:mm:ss \"UTC\"");
  lxw_format* percent = format_of("0.0###%");
  lxw_format* text = format_of("@");
  lxw_format* heading = format_of("@");
  format_set_bold(heading);
  worksheet_freeze_panes(sheet, 1, 0);
  std::map<lxw_col_t, std::size_t> widths;
  lxw_row_t row = 0;
  const auto write_line = [&](const Line& line) {
    lxw_col_t column = 0;
    for (const Cell& cell : line.cells) {
      const auto point = cell.text.find('.');
      const ColumnType type = column < table.types.size() ? table.types[column] : ColumnType::text;
      if (cell.is_number) {
        worksheet_write_number(sheet, row, column, std::strtod(cell.text.c_str(), nullptr),
                               by_decimals.at(point == std::string::npos ? 0 : cell.text.size() - point - 1));
      } else if (type == ColumnType::date && is_iso_date(cell.text)) {
        lxw_datetime value = datetime_in(cell.text);
        worksheet_write_datetime(sheet, row, column, &value, cell.text.size() == kDateLength ? date : moment);
      } else if (type == ColumnType::percent && cell.text.ends_with('%')) {
        worksheet_write_number(sheet, row, column, std::strtod(cell.text.c_str(), nullptr) / 100, percent);
      } else {
        worksheet_write_string(sheet, row, column, encode_xstring(cell.text).c_str(), row == 0 ? heading : text);
      }
      widths[column] = std::max(widths[column], std::min<std::size_t>(cell.text.size() + 4, 50));
      ++column;
    }
    ++row;
  };
  std::ranges::for_each(table.lines, write_line);
  for (std::size_t index = 1; index < parts && row <= LXW_ROW_MAX; ++index) {
    table = make_part(index);
    std::for_each(table.lines.begin() + 1, table.lines.end(), write_line);
  }
  for (const auto& [column, width] : widths)
    worksheet_set_column(sheet, column, column, static_cast<double>(width), nullptr);
  if (const lxw_error error = workbook_close(book); error != LXW_NO_ERROR) return fail(lxw_strerror(error));
  if (row > LXW_ROW_MAX) return fail("there are too many rows for a workbook; export to CSV instead");
  return {};
}

}  // namespace gavel::sheet
