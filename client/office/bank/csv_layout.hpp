// Finds the table in a bank's CSV file, and what its columns mean.
#pragma once

#include "client/office/bank/statement.hpp"
#include "client/sheet/sheet.hpp"

namespace gavel::bank {

struct CsvLayout {
  std::size_t first_row = 0;  ///< The index of the row after the titles and the header.
  bool has_header = false;
  std::vector<CsvColumn> columns = {};
  bool has_guessed_sides = false;  ///< Only their values tell the debit and the credit column apart.

  /// The first column with this field, or the number of columns.
  std::size_t column_of(Field field) const;
  bool has(Field field) const { return column_of(field) < columns.size(); }
  std::string_view cell(const sheet::SheetRow& row, Field field) const;
};

char detect_separator(const std::string& text);
/// Uses the headers that it knows, and the values for the other columns.
CsvLayout detect_layout(const std::vector<sheet::SheetRow>& rows);
/// Applies one of ReadOptions::columns.
Result<void> correct_layout(CsvLayout& layout, const std::string& mapping);

}  // namespace gavel::bank
