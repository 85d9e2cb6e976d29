// Tables as Office Open XML workbooks: read by libzip and pugixml, written by libxlsxwriter. A cell is read as it
// shows: the number 7.1 in the format 0.00 is "7.10".
#include <xlsxwriter.h>
#include <zip.h>

#include <algorithm>
#include <array>
#include <charconv>
#include <cstdlib>
#include <map>
#include <memory>
#include <pugixml.hpp>
#include <string_view>

#include "client/sheet/empty_rows.hpp"
#include "client/sheet/markup.hpp"
#include "client/sheet/number_format.hpp"
#include "client/sheet/table.hpp"
#include "client/sheet/text_file.hpp"

namespace gavel::sheet {
namespace {

/// Of a part when it is unpacked, and of all the text in a workbook's cells.
constexpr std::size_t kMostUnpacked = std::size_t{128} << 20U;
/// Bounds the time spent on one workbook, including the empty rows that are not kept.
constexpr std::size_t kMostScanned = std::size_t{2} << 30U;
constexpr const char* kNoWorkbook = "the file is corrupt or is not an xlsx workbook; save it again as xlsx or CSV";

/// Some writers put a prefix before every name.
struct WithoutPrefixes final : pugi::xml_tree_walker {
  bool for_each(pugi::xml_node& node) override {
    const auto strip = [](auto named) {
      const std::string name = named.name();
      if (const auto colon = name.find(':'); colon != std::string::npos) named.set_name(name.substr(colon + 1).c_str());
    };
    strip(node);
    for (const auto& attribute : node.attributes()) strip(attribute);
    return true;
  }
};

bool is_struck(pugi::xml_node font) {
  return font.child("strike") && font.child("strike").attribute("val").as_bool(true);
}

struct RichText {
  explicit RichText(pugi::xml_node node) : text(node.child_value("t")) {
    for (const auto& run : node.children("r")) {
      text += run.child_value("t");
      struck = struck || is_struck(run.child("rPr"));
    }
    text = decode_xstring(text);
  }
  std::string text;
  bool struck = false;
};

struct CellStyle {
  NumberFormat format;
  bool struck = false;
};

struct Place {
  /// "B12"
  explicit Place(std::string_view name) {
    for (; !name.empty() && name.front() >= 'A' && name.front() <= 'Z'; name.remove_prefix(1))
      column = column * 26 + static_cast<std::size_t>(name.front() - 'A') + 1;
    std::from_chars(name.begin(), name.end(), row);
  }
  std::size_t column = 0;  ///< from 1 on, as the row; 0: not said
  std::size_t row = 0;
};

class Workbook {
 public:
  explicit Workbook(BytesView file) {
    zip_source_t* source = zip_source_buffer_create(file.data(), file.size(), 0, nullptr);
    zip_.reset(zip_open_from_source(source, ZIP_RDONLY, nullptr));
    if (!zip_) zip_source_free(source);
  }

  Result<std::vector<Table>> tables() {
    if (!zip_) return fail(ErrorCode::corrupt, kNoWorkbook);
    const auto book = part("workbook.xml");
    const auto links = part("_rels/workbook.xml.rels");
    for (const auto& link : links.document_element()) {
      const std::string_view type = link.attribute("Type").value();
      if (type.ends_with("/styles")) read_formats(part(link.attribute("Target").value()).document_element());
      if (!type.ends_with("/sharedStrings")) continue;
      const auto strings = part(link.attribute("Target").value());
      for (const auto& one : strings.document_element().children("si")) strings_.emplace_back(one);
    }
    std::vector<Table> all;
    for (const auto& sheet : book.document_element().child("sheets")) {
      if (std::string_view(sheet.attribute("state").as_string("visible")) != "visible") continue;
      const auto link = links.document_element().find_child_by_attribute("Id", sheet.attribute("id").value());
      all.push_back(read_sheet(part(link.attribute("Target").value()).document_element()));
      all.back().name = sheet.attribute("name").as_string("sheet");
    }
    if (too_large_)
      return fail(ErrorCode::too_large, "the workbook is too large; copy the lots to a new one, or save them as CSV");
    if (damaged_) return fail(ErrorCode::corrupt, kNoWorkbook);
    return all;
  }

 private:
  pugi::xml_document part(const std::string& name) {
    const std::string path = name.starts_with('/') ? name.substr(1) : "xl/" + name;
    const std::unique_ptr<zip_file_t, int (*)(zip_file_t*)> in(zip_fopen(zip_.get(), path.c_str(), ZIP_FL_NOCASE),
                                                               zip_fclose);
    EmptyRowFilter filter;
    std::array<char, 65'536> piece{};
    zip_int64_t count = -1;
    while (in && !damaged_ && !too_large_ && (count = zip_fread(in.get(), piece.data(), piece.size())) > 0) {
      filter.feed({piece.data(), static_cast<std::size_t>(count)});
      scanned_ += static_cast<std::size_t>(count);
      too_large_ = filter.xml().size() >= kMostUnpacked || scanned_ > kMostScanned;
    }
    const Bytes& bytes = filter.xml();
    pugi::xml_document document;
    damaged_ = count != 0 ||
               !document.load_buffer(bytes.data(), bytes.size(), pugi::parse_default | pugi::parse_ws_pcdata_single);
    WithoutPrefixes walker;
    document.traverse(walker);
    return document;
  }

  void read_formats(pugi::xml_node styles) {
    std::vector<bool> struck_fonts;
    for (const auto& font : styles.child("fonts").children("font")) struck_fonts.push_back(is_struck(font));
    for (const auto& style : styles.child("cellXfs")) {
      const std::size_t font = style.attribute("fontId").as_uint();
      const auto id = style.attribute("numFmtId");
      const auto own = styles.child("numFmts").find_child_by_attribute("numFmtId", id.value());
      styles_.push_back({NumberFormat(own ? own.attribute("formatCode").value() : built_in_format(id.as_uint())),
                         font < struck_fonts.size() && struck_fonts[font]});
    }
  }

  /// Sets `struck` if any of the cell's text is struck through.
  Cell read_cell(pugi::xml_node cell, bool& struck) {
    static const CellStyle kPlain;
    const std::size_t style_index = cell.attribute("s").as_uint();
    const CellStyle& style = style_index < styles_.size() ? styles_[style_index] : kPlain;
    struck = struck || (style.struck && cell.first_child());
    const auto text_cell = [&struck](const RichText& rich) {
      struck = struck || rich.struck;
      return Cell{rich.text};
    };
    const std::string_view type = cell.attribute("t").as_string("n");
    const std::string value = cell.child_value("v");
    if (type == "inlineStr") return text_cell(RichText(cell.child("is")));
    if (type == "str" && cell.child("v")) return {decode_xstring(value)};
    if (value.empty() && cell.child("f"))
      return {"=", false, {}, "the formula has no stored result; open the file in a spreadsheet and save it"};
    if (value.empty()) return {};
    if (type == "s") {
      const std::size_t index = cell.child("v").text().as_uint();
      damaged_ = damaged_ || index >= strings_.size();
      return damaged_ ? Cell() : text_cell(strings_[index]);
    }
    if (type == "b") return {value == "0" ? "FALSE" : "TRUE"};
    if (type != "n") return {value, false, {}, "the cell shows " + value};
    return number_cell(value, style.format);
  }

  void put(Line& line, std::size_t column, const Cell& cell) {
    taken_ += cell.text.size() + cell.shown.size();
    too_large_ = too_large_ || taken_ > kMostUnpacked;
    if (cell.text.empty() || column == 0 || column > kMostColumns || damaged_ || too_large_) return;
    line.cells.resize(std::max(line.cells.size(), column));
    line.cells[column - 1] = cell;
  }

  Table read_sheet(pugi::xml_node sheet) {
    Table table;
    std::size_t number = 0;
    for (const auto& row : sheet.child("sheetData")) {
      number = std::max<std::size_t>(row.attribute("r").as_uint(), number + 1);
      Line line{number};
      std::size_t column = 0;
      bool struck = false;
      for (const auto& cell : row.children("c")) {
        column = std::max(Place(cell.attribute("r").value()).column, column + 1);
        put(line, column, read_cell(cell, struck));
      }
      if (line.cells.empty() || table.lines.size() > kMostLines) continue;
      if (row.attribute("hidden").as_bool())
        table.remarks.push_back("line " + std::to_string(number) +
                                " is hidden but is still imported; delete it to leave it out");
      if (struck)
        table.remarks.push_back("line " + std::to_string(number) +
                                " has struck-through text that is still imported; delete it to leave it out");
      table.lines.push_back(std::move(line));
    }
    for (const auto& merged : sheet.child("mergeCells")) fill_down(table, merged.attribute("ref").value());
    if (sheet.child("drawing"))
      table.remarks.emplace_back(
          "pictures embedded in the workbook are not imported; list their file names in a column");
    return table;
  }

  /// A cell that spans several rows counts in each.
  void fill_down(Table& table, std::string_view range) {
    const Place first(range);
    const Place last(range.substr(range.find(':') + 1));
    const auto top = std::ranges::lower_bound(table.lines, first.row, {}, &Line::number);
    if (top == table.lines.end() || top->number != first.row || first.column == 0 || first.column > top->cells.size())
      return;
    for (auto at = top + 1; at != table.lines.end() && at->number <= last.row; ++at)
      put(*at, first.column, top->cells[first.column - 1]);
  }

  std::unique_ptr<zip_t, void (*)(zip_t*)> zip_{nullptr, zip_discard};
  std::vector<RichText> strings_;
  std::vector<CellStyle> styles_;
  std::size_t scanned_ = 0;
  std::size_t taken_ = 0;
  bool damaged_ = false;
  bool too_large_ = false;
};

}  // namespace

Result<std::vector<Table>> read_xlsx(BytesView file) { return Workbook(file).tables(); }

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
