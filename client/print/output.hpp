// The one way to print: rows of named values, as a table for people, as JSON, or as JSON lines. A command builds the
// rows once and never asks which of the three it will be. Money is the same string in all of them; times are in UTC for
// programs, and for people where they are.
#pragma once

#include <cstring>
#include <functional>
#include <iosfwd>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "client/print/paint.hpp"
#include "client/print/settings.hpp"

namespace gavel::cli {

/// In the order in which people count: lot-2 before lot-10.
inline bool counts_before(const std::string& a, const std::string& b) { return strverscmp(a.c_str(), b.c_str()) < 0; }

using Row = nlohmann::ordered_json;

struct Column {
  std::string key;  ///< of the row; absent or null prints as nothing
  std::string heading;
  /// For people, if that is not cell().
  std::function<std::string(const Row& value)> shown = {};
};

struct Section {
  std::string name;  ///< its key when several sections are printed together
  std::vector<Column> columns;
  std::vector<Row> rows;
  /// For people, instead of an empty table.
  std::string if_empty;
  /// For people at a terminal: how the cell under that key is coloured. May be empty.
  std::function<Ink(const Row&, const std::string& key)> ink = {};
};

class Output {
 public:
  Output(std::ostream& out, Format format, bool coloured = false) : out_(out), format_(format), coloured_(coloured) {}

  bool for_people() const { return format_ == Format::table; }
  Format format() const { return format_; }
  bool coloured() const { return coloured_; }
  /// One list: a table, an array, or a line each.
  void list(const Section& section);
  /// Several lists under their names; in JSON lines each row says which by "kind".
  void lists(const std::vector<Section>& sections);
  /// One record: a sentence for people, otherwise an object.
  void record(const Row& row, const std::string& sentence);
  /// One line of a stream: a sentence for people, otherwise an object on a line of its own.
  void line(const Row& row, const std::string& sentence);
  /// Only for people.
  void text(const std::string& text);

 private:
  std::ostream& out_;
  Format format_;
  bool coloured_;
};

/// As JSON. Beside a number above 2^53, NAME, stand its digits as a text, NAME_text.
std::string on_one_line(const Row& row);
/// A value as a table shows it: strings without quotes, null as nothing.
std::string cell(const Row& value);
/// For a Column of digests, of which JSON leaves the first zeros away: all 16 digits.
std::string all_digits_in(const Row& value);
/// The columns that a terminal needs for the text, in any locale.
std::size_t width_of(const std::string& text);
/// "1 lot", "2 lots".
std::string plural(std::uint64_t count, const std::string& one);
std::string joined(const std::vector<std::string>& words, const std::string& between = ", ");
/// Without control characters: what came from others must not upset a terminal.
std::string harmless(std::string text);

}  // namespace gavel::cli
