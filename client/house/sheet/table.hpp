// Writes spreadsheets (csv.cpp, xlsx.cpp). sheet.hpp reads them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>
#include <string>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/phrase.hpp"

namespace gavel::sheet {

/// Why the text of a cell is not the value that its author meant.
enum class CellFault : std::uint8_t { none, turned_into_date, shows_error, formula_without_result };

struct Cell {
  std::string text;
  /// The text is digits, with a point before any decimals.
  bool is_number = false;
  std::string unit = {};  ///< The currency with which a number is displayed.
  CellFault fault = CellFault::none;
  /// The number as its format rounds it. Empty if the format does not change it.
  std::string rounded = {};
  /// The number with the literal text of its format, such as "12A". Empty if the format has none.
  std::string shown = {};

  bool has_fault() const { return fault != CellFault::none; }
  /// Describes the fault. It is empty if there is none.
  Phrase problem() const;
};

struct Line {
  std::size_t number = 0;  ///< Counted from 1, as in an editor or a spreadsheet.
  std::vector<Cell> cells = {};
};

/// How a workbook stores the text of a column, so that people can sort it and calculate with it.
enum class ColumnType {
  text,
  date,    ///< "2026-12-20", or a time such as "2026-12-20T18:00:00.000Z".
  percent  ///< "7.7%".
};

struct Table {
  std::string name;  ///< The sheet's name in a workbook, or empty for a text file.
  std::vector<Line> lines = {};
  std::vector<ColumnType> types = {};  ///< By column. Missing ones are text.
};

/// Starts with a byte order mark, so that Excel detects UTF-8. Text that looks like a formula gets a leading
/// apostrophe, which read_csv() removes.
Bytes write_csv(const Table& table, char separator, char decimal_mark);

/// The first line is the header.
Result<void> write_xlsx(const Table& table, const std::string& file);
/// Writes one sheet from at least one part. Each part starts with the header, and only one is in memory at a time.
Result<void> write_xlsx(std::size_t parts, const std::function<Table(std::size_t)>& make_part, const std::string& file);

}  // namespace gavel::sheet
