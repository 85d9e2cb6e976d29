// Finds a table's header row and decides which column supplies which field of a lot, a person or a result. A header
// proposes a field, and the values below it can reject it or show that an unknown column matters.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <span>
#include <string>
#include <vector>

#include "client/house/office/import/audience.hpp"
#include "client/house/office/import/column_names.hpp"
#include "client/house/office/import/column_values.hpp"
#include "client/house/sheet/sheet.hpp"

namespace gavel::office {

struct ImportColumn;
struct ColumnPlan;

/// The fields that a kind of spreadsheet has. The import of people uses only the key and the names of each.
struct Vocabulary {
  std::span<const LotField> fields;
  ColumnName (*recognize)(const std::string& header);
  std::string_view main_field;  ///< A header row that names this field and one more is certain.
  std::string_view repeatable;  ///< The fields that several columns can have, separated by spaces.
  /// The kinds of values that contradict the field of this column.
  ValueKinds (*wrong_kinds)(const ImportColumn& column);
  /// Decides what depends on several columns. It runs before rival columns are settled.
  void (*refine)(ColumnPlan& plan);
  /// Adds a question if this column, which has values, must not be dropped or guessed without notice.
  void (*question)(ColumnPlan& plan, const ImportColumn& column);
  std::string_view usual_fields;  ///< Those to name in advice, separated by spaces.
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
  std::size_t line = 0;    ///< The index in Sheet::lines.
  std::size_t fields = 0;  ///< How many different fields it names.
  std::size_t cells = 0;
};
HeaderRow find_header(const Sheet& table, const std::vector<ColumnChoice>& choices,
                      const Vocabulary& vocabulary = lot_vocabulary());

struct ImportColumn : ColumnName {
  std::size_t index = 0;
  std::string header = {};
  std::vector<std::string> samples = {};  ///< The first three different values. Empty if the column has none.
  bool ignored = false;
  ColumnValues values = {};
  const LotField* named = nullptr;  ///< The field that the header names, even if the column does not supply it.
  ValueKinds contradiction = 0;     ///< What the column contains instead of that field.

  /// Whether it has values, and neither its header nor the user has decided what they are.
  bool is_open() const { return field == nullptr && named == nullptr && !ignored && !samples.empty(); }
  void unmap();
  /// "'Reserve'", or "column 7" if the header is empty.
  Phrase label() const;
  /// The same without quotes, to begin a message about one of its cells.
  Phrase bare_label() const { return header.empty() ? label() : Phrase(header); }
  /// Its first value, in quotes.
  std::string example() const;
};

/// Something that the file leaves unclear and the user can settle.
struct OpenQuestion {
  enum class Kind : std::uint8_t {
    guessed_column,  ///< The only kind that does not stop an import.
    money_column,
    contact_column,
    contradicted_column,
    rival_column,
    no_title,
    no_lot_numbers,
    no_start_price,
    decimal_mark,
    no_name,
    no_column  ///< For another field that every row needs.
  };

  Kind kind = Kind::guessed_column;
  Phrase problem;
  std::string remedy;      ///< The options that settle it.
  std::size_t column = 0;  ///< For the kinds up to rival_column.
  std::string field = {};  ///< The field that no column has.
};

struct ColumnPlan {
  std::vector<ImportColumn> columns;  ///< One for each column up to the last that has a header or a value.
  std::vector<OpenQuestion> questions;
  std::vector<Phrase> remarks;
  std::shared_ptr<const Sheet> table;
  std::vector<SheetRow> skipped = {};  ///< The rows that the user has left out. `table` lacks them.
  std::size_t header_line = 0;         ///< The index in Sheet::lines.
  std::size_t width = 0;               ///< The most cells that a row of a text file may have.
  Audience audience = Audience::command_line;

  std::span<const SheetRow> body() const { return std::span(table->lines).subspan(header_line + 1); }
  /// Why the row cannot be read, or why its cells may not be under their headers. Empty if it is sound.
  Phrase fault_of(const SheetRow& row) const;
  /// Adds a remark about one line.
  void note_line(std::size_t number, const Phrase& remark) {
    remarks.push_back(phrase("line {0}: {1}", number, remark));
  }
  /// Adds a remark if a sound row has fewer cells than the header.
  void note_missing_cells(const SheetRow& row);
  /// Adds a remark that lists the columns which have values and no field.
  void note_unused_columns();
  /// Adds a remark for each row that is struck through.
  void note_struck_rows();
  /// `fields` are the choices to offer, separated by spaces.
  void ask_about(const ImportColumn& column, OpenQuestion::Kind kind, const Phrase& problem,
                 std::string_view fields = "FIELD");
  /// Asks which column has the field, and offers the unused ones whose values are of these kinds.
  void ask_for_column(OpenQuestion::Kind kind, const Phrase& problem, const std::string& field, ValueKinds kinds);
  /// Says how to leave the column out. With a field, says how to map it.
  Phrase how_to_choose(const ImportColumn& column, std::string_view field = {}) const;
  bool needs_answers() const;
  const ImportColumn* column_for(std::string_view field) const;
  /// Whether a column with values has the field.
  bool supplies(std::string_view field) const;
  /// The indexes of the columns that a ColumnChoice with this header applies to.
  std::vector<std::size_t> columns_named(const std::string& header) const;
};
/// Fails with ErrorCode::not_found if a choice names no column. With `many_pictures`, several columns can have the
/// field `picture`.
Result<ColumnPlan> plan_columns(Sheet table, const HeaderRow& header, const std::vector<ColumnChoice>& choices,
                                bool many_pictures, const Vocabulary& vocabulary, Audience audience);

/// The option that ignores this column and no other, quoted for a shell. With a field, the option that maps it.
std::string option_for_column(const std::vector<ImportColumn>& columns, std::size_t index, std::string_view field = {});

}  // namespace gavel::office
