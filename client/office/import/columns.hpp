// Finds a table's header row and decides which column supplies which field of a lot or a person.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "client/office/import/column_names.hpp"
#include "client/sheet/table.hpp"

namespace gavel::office {

/// The fields that a kind of spreadsheet has. The import of people uses only the key and the names of each.
struct Vocabulary {
  std::span<const LotField> fields;
  ColumnName (*recognize)(const std::string& header);
  std::string_view main_field;  ///< A header row that names this field and one more is certain.
};
const Vocabulary& lot_vocabulary();

/// The user's decision about a column. A later choice overrides an earlier one for the same column.
struct ColumnChoice {
  std::string header;               ///< Its text, a pattern with '*', or its position counted from 1.
  const LotField* field = nullptr;  ///< Null ignores the column.
};
/// Parses "Header=field". The field "none" ignores the column.
Result<ColumnChoice> parse_column_choice(const std::string& text, const Vocabulary& vocabulary = lot_vocabulary());

struct HeaderRow {
  /// From the least to the most certain.
  enum class Evidence : std::uint8_t { none, only_text, fields, lot_column, listed_names };

  Evidence evidence = Evidence::none;
  std::size_t line = 0;    ///< The index in Table::lines.
  std::size_t fields = 0;  ///< How many different fields it names.
  std::size_t cells = 0;
};
HeaderRow find_header(const Table& table, const std::vector<ColumnChoice>& choices,
                      const Vocabulary& vocabulary = lot_vocabulary());

struct ImportColumn : ColumnName {
  std::size_t index = 0;
  std::string header = {};
  std::vector<std::string> samples = {};  ///< The first three different values. Empty if the column has none.
  bool ignored = false;

  /// "'Reserve'", or "column 7" if the header is empty.
  std::string label() const;
};

/// Something that the file leaves unclear and the user can settle.
struct OpenQuestion {
  enum class Kind : std::uint8_t {
    guessed_column,  ///< The only kind that does not stop an import.
    money_column,
    rival_column,
    no_title,
    no_lot_numbers,
    no_start_price,
    decimal_mark,
    no_name
  };

  Kind kind = Kind::guessed_column;
  std::string problem;
  std::string remedy;      ///< The options that settle it.
  std::size_t column = 0;  ///< For the first three kinds.
};

struct ColumnPlan {
  std::vector<ImportColumn> columns;  ///< One for each column up to the last that has a header or a value.
  std::vector<OpenQuestion> questions;

  const ImportColumn* column_for(std::string_view field) const;
  /// The indexes of the columns that a ColumnChoice with this header applies to.
  std::vector<std::size_t> columns_named(const std::string& header) const;
};
/// Fails with ErrorCode::not_found if a choice names no column. With `many_pictures`, several columns can have the
/// field `picture`.
Result<ColumnPlan> plan_columns(const Table& table, const HeaderRow& header, const std::vector<ColumnChoice>& choices,
                                bool many_pictures = false, const Vocabulary& vocabulary = lot_vocabulary());

/// The option that ignores this column and no other, quoted for a shell. With a field, the option that maps it.
std::string option_for_column(const std::vector<ImportColumn>& columns, std::size_t index, std::string_view field = {});

}  // namespace gavel::office
