// Writes Office Open XML workbooks with libxlsxwriter.
#include <xlsxwriter.h>

#include <algorithm>
#include <array>
#include <cstdlib>
#include <map>

#include "client/sheet/markup.hpp"
#include "client/sheet/table.hpp"

namespace gavel::sheet {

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
      if (cell.is_number)
        worksheet_write_number(sheet, row, column, std::strtod(cell.text.c_str(), nullptr),
                               by_decimals.at(point == std::string::npos ? 0 : cell.text.size() - point - 1));
      else
        worksheet_write_string(sheet, row, column, encode_xstring(cell.text).c_str(), row == 0 ? heading : text);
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
