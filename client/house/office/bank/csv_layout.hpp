// Finds the table in a bank's CSV file, and makes a first guess at its columns. The stored keys and sources of lines
// depend on this guess, so it must not change. csv_choices.hpp decides how the table is really read.
#pragma once

#include <map>
#include <optional>

#include "client/house/office/bank/statement.hpp"
#include "client/house/sheet/sheet.hpp"

namespace gavel::bank {

/// What the labels of the credits say. The maps have the fields of Line, by the number of the row.
struct LabelFindings {
  std::map<std::size_t, std::string> unknown_words = {};
  std::map<std::size_t, std::vector<ledger::BankWord>> new_words = {};
  std::vector<ledger::BankWord> credit_words = {};  ///< As in StatementFile.
};

struct CsvLayout {
  std::size_t first_row = 0;  ///< The index of the row after the titles and the header.
  bool has_header = false;
  std::vector<CsvColumn> columns = {};
  std::string debit_word = {};  ///< Marks a debit in the column of signs. Other unknown words then mark credits.
  std::vector<std::size_t> date_columns = {};
  LabelFindings labels = {};
  std::vector<std::string> amount_mappings = {};  ///< As in StatementFile.
  std::optional<std::size_t> impact_column = {};  ///< PayPal's "Balance Impact".

  /// The first column with this field, or the number of columns.
  std::size_t column_of(Field field) const;
  bool has(Field field) const { return column_of(field) < columns.size(); }
  std::string_view cell(const sheet::SheetRow& row, Field field) const;
  /// Whether PayPal lists the row only for information, such as an authorization. Its status can still be "Completed".
  bool is_memo(const sheet::SheetRow& row) const;
};

struct HeaderMeaning {
  Field field = Field::none;
  std::size_t rank = 0;  ///< The lowest is the clearest.
};
HeaderMeaning meaning_of(std::string_view header);

/// True for a mark such as "DR", and for a type of transfer such as "Direct debit".
bool suggests_debit(std::string_view text);
/// 1 for a credit, -1 for a debit, and 0 for an unknown mark.
int sign_in_column(std::string_view marker, const std::string& debit_word);
bool looks_like_transfer(const sheet::SheetRow& row);
char detect_separator(const std::string& text);
/// Uses the headers that it knows, and the values for the other columns.
CsvLayout detect_layout(const std::vector<sheet::SheetRow>& rows);

/// One of ReadOptions::columns.
struct Mapping {
  std::size_t column = 0;
  Field field = Field::none;
  std::string debit_word = {};  ///< "+" if nothing in the column marks a debit.

  /// Whether another column loses this field.
  bool displaces(Field other) const;
  std::string text() const;
};
Result<Mapping> parse_mapping(const CsvLayout& layout, const std::string& text);
Result<void> correct_layout(CsvLayout& layout, const std::string& text);

}  // namespace gavel::bank
