// Reads OpenDocument spreadsheets. A cell has both its value and its displayed text, so the number styles are not read.
#include <algorithm>
#include <set>

#include "client/house/sheet/number_format.hpp"
#include "client/house/sheet/workbook.hpp"

namespace gavel::sheet {
namespace {

struct OdsCell {
  std::string type = {};
  std::string value = {};
  std::string currency = {};
  std::string text = {};
  bool has_formula = false;
  bool is_struck = false;
  std::size_t repeats = 1;
  std::size_t rows = 1;
  std::size_t paragraphs = 0;

  Cell finish() const {
    const std::string& shown = text.empty() ? value : text;
    if (type == "error") return {shown, false, {}, CellFault::shows_error};
    if (type == "boolean") return {value == "true" ? "TRUE" : "FALSE"};
    if (type == "date" || type == "time") return {shown, false, {}, CellFault::turned_into_date};
    if (has_formula && paragraphs == 0 && value.empty() && type != "string")
      return {"=", false, {}, CellFault::formula_without_result};
    if (type == "string" || value.empty()) return {shown};
    if (type == "percentage") return number_cell(value, NumberFormat("0%"));
    Cell cell = displayed_number_cell(value, text);
    if (!currency.empty()) cell.unit = currency;
    return cell;
  }
};

class OdsReader final : public XmlHandler {
 public:
  explicit OdsReader(SheetBuilder& builder) : builder_(builder) {}

  void open(const XmlElement& element) override {
    if (skipped_depth_ != 0) return;
    if (table_depth_ == 0) return open_outside_table(element);
    if (element.name == "frame" || element.name == "shapes") builder_.note_pictures();
    if (cell_depth_ != 0) return open_in_cell(element);
    if (element.name == "table-cell" || element.name == "covered-table-cell") return open_cell(element);
    if (element.name == "shapes") skipped_depth_ = element.depth;
    if (element.name != "table-row") return;
    row_ = {next_row_};
    next_row_ += element.number("number-rows-repeated", 1);
    column_ = 0;
    is_hidden_ = element.attribute("visibility") == "collapse" || element.attribute("visibility") == "filter";
    is_struck_ = false;
  }

  void text(std::string_view piece) override {
    if (skipped_depth_ == 0 && in_paragraph_ && cell_.text.size() <= kMostCellBytes) cell_.text += piece;
  }

  void close(std::string_view name, std::size_t depth) override {
    if (skipped_depth_ != 0) {
      if (depth == skipped_depth_) skipped_depth_ = 0;
    } else if (cell_depth_ != 0) {
      if (depth == cell_depth_ + 1) in_paragraph_ = false;
      if (depth == cell_depth_) close_cell();
    } else if (depth == table_depth_) {
      for (const Span& span : std::exchange(spans_, {})) builder_.fill_down(span.column, span.first, span.last);
      table_depth_ = 0;
    } else if (table_depth_ != 0 && name == "table-row") {
      do {
        builder_.add(row_, is_hidden_, is_struck_);
      } while (row_.cells.has_values() && !builder_.is_full() && ++row_.number < next_row_);
    }
  }

  bool is_done() const override { return builder_.is_exhausted() || memory_ > kMostSheetBytes / 4; }

  bool is_spreadsheet = false;

 private:
  struct Span {
    std::size_t column;
    std::size_t first;
    std::size_t last;
  };
  using StyleNames = std::set<std::string, std::less<>>;

  void add_style_to(StyleNames& names) {
    if (names.insert(style_).second) memory_ += style_.size() + 2 * sizeof(std::string);
  }

  void open_outside_table(const XmlElement& element) {
    if (element.name == "spreadsheet") is_spreadsheet = true;
    if (element.name == "style") style_ = element.attribute("name");
    if (element.name == "table-properties" && !element.flag("display", true)) add_style_to(hidden_styles_);
    if (const auto line = element.attribute("text-line-through-style"); !line.empty() && line != "none")
      add_style_to(struck_styles_);
    if (element.name != "table") return;
    if (hidden_styles_.contains(element.attribute("style-name")) || is_done()) {
      skipped_depth_ = element.depth;
      return;
    }
    builder_.begin_sheet(element.attribute("name").empty() ? "sheet" : element.attribute("name"));
    table_depth_ = element.depth;
    next_row_ = 1;
  }

  void open_cell(const XmlElement& element) {
    cell_ = {.repeats = element.number("number-columns-repeated", 1), .rows = element.number("number-rows-spanned", 1)};
    if (element.name == "covered-table-cell") {
      column_ += cell_.repeats;
      skipped_depth_ = element.depth;
      return;
    }
    cell_depth_ = element.depth;
    cell_.type = element.attribute("calcext:value-type") == "error" ? "error" : element.attribute("value-type");
    cell_.value = element.attribute(cell_.type + "-value");
    if (cell_.value.empty()) cell_.value = element.attribute("value");
    cell_.currency = element.attribute("currency");
    cell_.has_formula = !element.attribute("formula").empty();
    cell_.is_struck = struck_styles_.contains(element.attribute("style-name"));
  }

  void open_in_cell(const XmlElement& element) {
    constexpr std::size_t kMostSpaces = 1'000;
    if (!in_paragraph_ && (element.name == "p" || element.name == "h")) {
      in_paragraph_ = true;
      if (cell_.paragraphs++ > 0) text("\n");
    }
    // Comments and drawings have paragraphs too.
    if (!in_paragraph_ || element.name == "annotation") skipped_depth_ = element.depth;
    if (element.name == "s") text(std::string(std::min(element.number("c", 1), kMostSpaces), ' '));
    if (element.name == "tab") text("\t");
    if (element.name == "line-break") text("\n");
    cell_.is_struck = cell_.is_struck || struck_styles_.contains(element.attribute("style-name"));
  }

  void close_cell() {
    cell_depth_ = 0;
    const std::size_t first = std::exchange(column_, column_ + cell_.repeats);
    const Cell cell = cell_.finish();
    if (cell.text.empty() || builder_.is_full()) return;
    is_struck_ = is_struck_ || cell_.is_struck;
    for (std::size_t column = first; column < column_ && column <= std::max(first, kMostColumns); ++column)
      builder_.put(row_, column, cell);
    if (cell_.rows < 2) return;
    spans_.push_back({first, row_.number, row_.number + cell_.rows - 1});
    memory_ += sizeof(Span);
  }

  SheetBuilder& builder_;
  std::string style_;
  StyleNames hidden_styles_;
  StyleNames struck_styles_;
  std::vector<Span> spans_;
  std::size_t memory_ = 0;
  /// Each depth is 0 outside such an element.
  std::size_t skipped_depth_ = 0;
  std::size_t table_depth_ = 0;
  std::size_t cell_depth_ = 0;
  bool in_paragraph_ = false;
  SheetRow row_;
  std::size_t next_row_ = 1;
  bool is_hidden_ = false;
  bool is_struck_ = false;
  std::size_t column_ = 0;
  OdsCell cell_;
};

}  // namespace

Result<void> read_ods(ZippedXml& archive, SheetBuilder& builder) {
  OdsReader reader(builder);
  auto read = archive.read("content.xml", reader);
  if (reader.is_done()) return workbook_too_large();
  if (reader.is_spreadsheet || (!read && read.error().code == ErrorCode::too_large)) return read;
  return fail(
      phrase("the OpenDocument file is not a spreadsheet or has a password; save it as ods or CSV without a password"));
}

}  // namespace gavel::sheet
