// A printable document, and its rendering as HTML. gavel-pdf renders the same model as PDF.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "client/house/office/parts.hpp"
#include "common/base/bytes.hpp"
#include "common/base/time.hpp"
#include "common/wire/fields.hpp"

namespace gavel::office {

/// A label with its value, such as "Due date" and "21 Jan 2027".
struct Fact {
  std::string label = {};
  std::string value = {};
  bool is_bold = false;
  GAVEL_FIELDS(label, value, is_bold);
};

struct AddressBlock {
  std::string caption = {};
  std::string name = {};
  std::string lines = {};
  GAVEL_FIELDS(caption, name, lines);
};

enum class ColumnStyle : std::uint8_t {
  text,
  key,     ///< Identifies the row, such as a lot number.
  title,   ///< Gets the width that the other columns leave.
  detail,  ///< Short text that is aligned with numbers.
  number,
  blank,  ///< Stays empty, to be filled in by hand.
};
constexpr bool is_known(ColumnStyle style) { return style <= ColumnStyle::blank; }

struct Column {
  std::string heading = {};
  ColumnStyle style = ColumnStyle::text;
  GAVEL_FIELDS(heading, style);
};

struct TableCell {
  std::string text = {};
  std::string note = {};         ///< Small print below the text.
  Bytes picture = {};            ///< An image file. A PDF shows only JPEG and PNG.
  std::string picture_url = {};  ///< An image on another site. A PDF leaves it out.
  GAVEL_FIELDS(text, note, picture, picture_url);
  bool empty() const { return text.empty() && note.empty() && picture.empty() && picture_url.empty(); }
};

enum class RowStyle : std::uint8_t {
  item,
  extra,  ///< A service or a fee. Its title is not emphasized.
  total,
};
constexpr bool is_known(RowStyle style) { return style <= RowStyle::total; }

struct TableRow {
  std::vector<TableCell> cells = {};  ///< One for each column.
  RowStyle style = RowStyle::item;
  GAVEL_FIELDS(cells, style);
};

struct PrintedTable {
  std::vector<Column> columns = {};
  std::vector<TableRow> rows = {};
  GAVEL_FIELDS(columns, rows);

  /// Does nothing to a table without rows, so that it still shows its headings.
  void drop_empty_columns();
};

/// A box at the end of a document, such as the bank details.
struct Panel {
  std::string heading = {};
  std::vector<Fact> facts = {};
  std::string text = {};
  GAVEL_FIELDS(heading, facts, text);
};

struct Brand {
  std::string name = {};
  std::string tagline = {};
  Bytes logo = {};
  GAVEL_FIELDS(name, tagline, logo);
};

/// A catalogue's first page.
struct Cover {
  Bytes picture = {};
  std::string title = {};
  std::string dates = {};
  GAVEL_FIELDS(picture, title, dates);
};

/// A lot in a catalogue, with a large picture.
struct CatalogueEntry {
  std::string number = {};
  std::string title = {};
  std::string maker = {};
  std::string text = {};
  std::vector<Fact> facts = {};
  Bytes picture = {};
  std::string picture_url = {};  ///< As in TableCell.
  GAVEL_FIELDS(number, title, maker, text, facts, picture, picture_url);
};

/// The parts are listed from the top of the page down, and an empty part is left out. All strings are plain text.
struct Document {
  std::string language = "en";
  bool is_letter = false;  ///< US Letter instead of A4.
  bool is_landscape = false;
  WallTime created = {};

  Brand brand = {};
  std::string heading = {};
  std::string number = {};
  Cover cover = {};
  std::vector<AddressBlock> addresses = {};  ///< At most two.
  std::vector<Fact> facts = {};
  std::string above = {};
  PrintedTable table = {};
  /// The rows that follow those of a long `table`. They are made on demand, and are not part of the encoding.
  Parts<std::vector<TableRow>> more_rows = {};
  PrintedTable summary = {};
  std::vector<std::string> notes = {};
  std::vector<Fact> totals = {};
  Fact result = {};  ///< The last total, in large type.
  std::string result_note = {};
  std::vector<Panel> panels = {};
  std::vector<std::string> signatures = {};  ///< The captions of at most two lines to sign on.
  std::vector<CatalogueEntry> entries = {};  ///< They start on a new page.
  std::string footer = {};
  std::string page_label = {};  ///< Contains {page} and {pages}.
  GAVEL_FIELDS(language, is_letter, is_landscape, created, brand, heading, number, cover, addresses, facts, above,
               table, summary, notes, totals, result, result_note, panels, signatures, entries, footer, page_label);

  /// "Invoice 2027-0004".
  std::string title() const { return number.empty() ? heading : heading + ' ' + number; }
};

/// Returns one self-contained page without scripts. Each document starts a new sheet of paper.
std::string html_page(std::string_view title, std::span<const Document> documents);
/// Returns one more document, to be appended to such a page.
std::string html_section(const Document& document);
/// The contents of the page's only style element. A Content-Security-Policy allows it by its hash.
std::string_view html_page_style();

}  // namespace gavel::office
