// Reads and writes CSV with libcsv.
#include <csv.h>

#include <algorithm>
#include <span>
#include <string_view>
#include <utility>

#include "client/house/sheet/cancellation.hpp"
#include "client/house/sheet/sheet_builder.hpp"

namespace gavel::sheet {
namespace {

/// Whether a spreadsheet would evaluate the text. Leading apostrophes are skipped, so that escaping is reversible.
bool looks_like_formula(std::string_view text) {
  const auto first = text.find_first_not_of('\'');
  return first != std::string_view::npos && std::string_view("=+-@\t\r").find(text[first]) != std::string_view::npos;
}

std::string as_it_shows(std::string text) {
  if (text.starts_with('\'') && looks_like_formula(text)) return text.substr(1);
  if (text.size() > 2 && text.starts_with("=\"") && text.ends_with('"'))
    return text.substr(2, text.size() - 3);  // Exports write ="007" to keep leading zeros.
  return text;
}

void append_quoted(Bytes& out, std::string_view text) {
  const std::size_t start = out.size();
  out.resize_and_overwrite(start + 2 * text.size() + 2, [&](char* data, std::size_t size) {
    return start + csv_write(data + start, size - start, text.data(), text.size());
  });
}

class RecordParser {
 public:
  /// Without a builder, it only checks the syntax.
  RecordParser(char separator, unsigned char options, SheetBuilder* builder = nullptr) : builder_(builder) {
    csv_init(&parser_, options);
    csv_set_delim(&parser_, static_cast<unsigned char>(separator));
    csv_set_blk_size(&parser_, 65'536);
    // By default, spaces and tabs around a cell are padding.
    if (separator == '\t') csv_set_space_func(&parser_, [](unsigned char c) { return c == ' ' ? 1 : 0; });
  }
  ~RecordParser() { csv_free(&parser_); }
  RecordParser(const RecordParser&) = delete;
  RecordParser& operator=(const RecordParser&) = delete;

  /// Returns false if the text is malformed.
  bool feed(std::string_view text) {
    return csv_parse(&parser_, text.data(), text.size(), on_cell, on_end, this) == text.size();
  }

  SheetRow row;
  bool ended = false;

 private:
  static void on_cell(void* text, std::size_t size, void* self) {
    auto& parser = *static_cast<RecordParser*>(self);
    if (parser.builder_ != nullptr)
      parser.builder_->put(parser.row, parser.column_++,
                           {size == 0 ? "" : as_it_shows({static_cast<char*>(text), size})});
  }
  static void on_end(int /*by*/, void* self) { static_cast<RecordParser*>(self)->ended = true; }

  csv_parser parser_{};
  SheetBuilder* builder_;
  std::size_t column_ = 0;
};

}  // namespace

Sheet read_csv(const std::string& text, char separator, bool only_top) {
  SheetBuilder builder;
  builder.begin_sheet({});
  std::size_t number = 0;
  for (std::string_view rest = text;
       !rest.empty() && !builder.is_full() && !(only_top && builder.rows() == kMostTitleLines);) {
    // The lenient parser accepts unquoted cells such as 12" vase. The strict one detects the rows that have them.
    RecordParser lenient(separator, CSV_REPALL_NL, &builder);
    RecordParser strict(separator, CSV_STRICT);
    SheetRow& line = lenient.row;
    line.number = number + 1;
    for (; !lenient.ended && !rest.empty(); ++number) {
      stop_if_cancelled();
      const auto next = rest.substr(0, std::min(rest.find('\n'), rest.size()) + 1);
      rest.remove_prefix(next.size());
      lenient.feed(next);
      if (!next.ends_with('\n')) lenient.feed("\n");
      line.has_stray_quote = line.has_stray_quote || !strict.feed(next);
    }
    if (!lenient.ended || (line.has_stray_quote && number > line.number))
      line.set_fault(
          phrase("a quote is not closed, so the row runs to {0}; inside a quoted cell, write a quote as \"\"",
                 lenient.ended ? phrase("line {0}", number) : phrase("the end of the file")));
    builder.add(line);
  }
  return std::move(builder.take().front());
}

Bytes write_csv(const Table& table, char separator, char decimal_mark) {
  Bytes out = "\ufeff";
  for (const Line& line : table.lines) {
    for (const Cell& cell : line.cells) {
      if (&cell != &line.cells.front()) out += separator;
      const std::size_t start = out.size();
      if (cell.is_number)
        std::ranges::replace(std::span(out += cell.text).subspan(start), '.', decimal_mark);
      else if (looks_like_formula(cell.text))
        append_quoted(out, "'" + cell.text);
      else if (!cell.text.empty())
        append_quoted(out, cell.text);
    }
    out += "\r\n";
  }
  return out;
}

}  // namespace gavel::sheet
