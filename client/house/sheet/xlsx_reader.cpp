// Reads Office Open XML workbooks.
#include <algorithm>
#include <charconv>
#include <deque>
#include <map>

#include "client/house/sheet/markup.hpp"
#include "client/house/sheet/number_format.hpp"
#include "client/house/sheet/workbook.hpp"

namespace gavel::sheet {
namespace {

/// Collects the runs of a shared or an inline string, without their phonetic readings.
struct RichText {
  void open(const XmlElement& element) {
    if (element.name == "rPh") in_reading = true;
    if (element.name == "strike" && element.flag("val", true)) struck = true;
    in_text = !in_reading && (element.name == "t" || element.name == "v");
  }
  void append(std::string_view piece) {
    if (in_text && text.size() <= kMostCellBytes) text += piece;
  }
  void close(std::string_view name) {
    if (name == "rPh") in_reading = false;
    in_text = false;
  }
  /// Text that was cut off stays over the limit.
  std::string decoded() const { return text.size() > kMostCellBytes ? text : decode_xstring(text); }

  std::string text;
  bool struck = false;
  bool in_text = false;
  bool in_reading = false;
};

/// Reads the files that the sheets share: the list of sheets, the links to their files, the styles and the strings.
class XlsxIndex final : public XmlHandler {
 public:
  struct Link {
    std::string type;
    std::string path;
  };
  struct Style {
    const NumberFormat* format;
    bool struck;
  };

  void open(const XmlElement& element) override {
    if (element.depth == 2) section_ = element.name;
    if (section_ == "si") return string_.open(element);
    if (const auto target = element.attribute("Target"); !target.empty()) {
      links[keep(element.attribute("Id"))] = {keep(element.attribute("Type")),
                                              target.starts_with('/') ? keep(target.substr(1)) : "xl/" + keep(target)};
    } else if (section_ == "sheets" && element.depth == 3) {
      const auto name = element.attribute("name");
      if (const auto state = element.attribute("state"); state.empty() || state == "visible")
        sheets.emplace_back(keep(name.empty() ? "sheet" : name), keep(element.attribute("id")));
    } else {
      read_style(element);
    }
  }
  void text(std::string_view piece) override { string_.append(piece); }
  void close(std::string_view name, std::size_t depth) override {
    string_.close(name);
    if (depth != 2) return;
    section_.clear();
    if (name != "si") return;
    strings.push_back(keep(string_.decoded()));
    struck_strings.push_back(string_.struck);
    string_ = {};
  }
  bool is_done() const override { return memory_ > kMostSheetBytes; }

  std::deque<std::pair<std::string, std::string>> sheets;  ///< The name and the ID of the link.
  std::map<std::string, Link> links;
  std::deque<Style> styles;
  std::deque<std::string> strings;
  std::vector<bool> struck_strings;

 private:
  std::string keep(std::string_view kept) {
    constexpr std::size_t kOverhead = 48;
    memory_ += kept.size() + kOverhead;
    return std::string(kept);
  }

  const NumberFormat* format_for(std::size_t id, std::string_view code) {
    constexpr std::size_t kLongestCode = 255;  // As in Excel.
    constexpr std::size_t kFormatBytes = 2'000;
    const auto [format, is_new] = formats_.try_emplace(id, std::string(code.substr(0, kLongestCode)));
    if (is_new) memory_ += kFormatBytes;
    return &format->second;
  }

  void read_style(const XmlElement& element) {
    if (section_ == "numFmts" && element.depth == 3) {
      format_for(element.number("numFmtId"), element.attribute("formatCode"));
    } else if (section_ == "fonts" && element.depth == 3) {
      struck_fonts_.push_back(false);
      ++memory_;
    } else if (section_ == "fonts" && element.name == "strike") {
      struck_fonts_.back() = element.flag("val", true);
    } else if (section_ == "cellXfs" && element.depth == 3) {
      const std::size_t id = element.number("numFmtId");
      const std::size_t font = element.number("fontId");
      styles.push_back({format_for(id, built_in_format(static_cast<unsigned>(id))),
                        font < struck_fonts_.size() && struck_fonts_[font]});
      memory_ += sizeof(Style);
    }
  }

  std::string section_;
  RichText string_;
  std::map<std::size_t, NumberFormat> formats_;
  std::vector<bool> struck_fonts_;
  std::size_t memory_ = 0;
};

/// A reference such as "B12". Both numbers count from 1, and are 0 if they are missing.
struct CellReference {
  explicit CellReference(std::string_view name) {
    const char* at = name.data();
    const char* const end = at + name.size();
    for (; at != end && *at >= 'A' && *at <= 'Z'; ++at) column = column * 26 + static_cast<std::size_t>(*at - 'A') + 1;
    for (; at != end && *at >= '0' && *at <= '9'; ++at) row = row * 10 + static_cast<std::size_t>(*at - '0');
  }
  std::size_t column = 0;
  std::size_t row = 0;
};

class XlsxSheetReader final : public XmlHandler {
 public:
  XlsxSheetReader(const XlsxIndex& index, SheetBuilder& builder) : index_(index), builder_(builder) {}

  void open(const XmlElement& element) override {
    if (in_cell_) {
      has_content_ = true;
      has_formula_ = has_formula_ || element.name == "f";
      has_value_ = has_value_ || element.name == "v";
      if (element.name == "is") value_ = {};
      value_.open(element);
    } else if (element.depth == kCellDepth && element.name == "c") {
      column_ = std::max(CellReference(element.attribute("r")).column, column_ + 1);
      style_ = element.number("s");
      type_ = element.attribute("t");
      in_cell_ = true;
    } else if (element.depth == kRowDepth && element.name == "row") {
      row_ = {std::max(element.number("r"), row_.number + 1)};
      column_ = 0;
      is_hidden_ = element.flag("hidden");
      is_struck_ = false;
    } else if (element.name == "mergeCell") {
      const std::string_view range = element.attribute("ref");
      const CellReference first(range);
      builder_.fill_down(first.column - 1, first.row, CellReference(range.substr(range.find(':') + 1)).row);
    } else if (element.name == "drawing") {
      builder_.note_pictures();
    }
  }
  void text(std::string_view piece) override { value_.append(piece); }
  void close(std::string_view name, std::size_t depth) override {
    if (depth > kCellDepth) return value_.close(name);
    if (depth == kRowDepth && name == "row") builder_.add(row_, is_hidden_, is_struck_);
    in_cell_ = false;
    if (!has_content_) return;
    if (const Cell cell = builder_.is_full() ? Cell() : finish_cell(); !cell.text.empty())
      builder_.put(row_, column_ - 1, cell);
    value_ = {};
    has_content_ = has_formula_ = has_value_ = false;
  }
  bool is_done() const override { return is_corrupt || builder_.is_full(); }

  bool is_corrupt = false;

 private:
  static constexpr std::size_t kRowDepth = 3;
  static constexpr std::size_t kCellDepth = 4;

  Cell finish_cell() {
    static const NumberFormat kGeneral;
    const auto style = style_ < index_.styles.size() ? index_.styles[style_] : XlsxIndex::Style{&kGeneral, false};
    is_struck_ = is_struck_ || style.struck || value_.struck;
    const std::string& value = value_.text;
    if (type_ == "inlineStr" || (type_ == "str" && has_value_)) return {value_.decoded()};
    if (value.empty()) return has_formula_ ? Cell{"=", false, {}, CellFault::formula_without_result} : Cell();
    if (type_ == "s") return shared_string(value);
    if (type_ == "b") return {value == "0" ? "FALSE" : "TRUE"};
    if (!type_.empty() && type_ != "n") return {value, false, {}, CellFault::shows_error};
    return number_cell(value, *style.format);
  }

  Cell shared_string(std::string_view digits) {
    digits.remove_prefix(std::min(digits.find_first_not_of(" \t\n"), digits.size()));
    std::size_t position = index_.strings.size();
    std::from_chars(digits.begin(), digits.end(), position);
    is_corrupt = is_corrupt || position >= index_.strings.size();
    if (is_corrupt) return {};
    is_struck_ = is_struck_ || index_.struck_strings[position];
    return {index_.strings[position]};
  }

  const XlsxIndex& index_;
  SheetBuilder& builder_;
  SheetRow row_;
  bool is_hidden_ = false;
  bool is_struck_ = false;
  std::size_t column_ = 0;
  std::size_t style_ = 0;
  std::string type_;
  RichText value_;
  bool in_cell_ = false;
  bool has_content_ = false;
  bool has_formula_ = false;
  bool has_value_ = false;
};

}  // namespace

Result<void> read_xlsx(ZippedXml& archive, SheetBuilder& builder) {
  XlsxIndex index;
  for (const char* path : {"xl/workbook.xml", "xl/_rels/workbook.xml.rels"})
    if (auto read = archive.read(path, index); !read) return read;
  auto links = std::exchange(index.links, {});
  for (const auto& [id, link] : links)
    if (link.type.ends_with("/styles") || link.type.ends_with("/sharedStrings"))
      if (auto read = archive.read(link.path, index); !read) return read;
  if (index.is_done()) return workbook_too_large();
  for (const auto& [name, id] : index.sheets) {
    if (builder.is_exhausted()) break;
    builder.begin_sheet(name);
    XlsxSheetReader reader(index, builder);
    if (auto read = archive.read(links[id].path, reader); !read) return read;
    if (reader.is_corrupt) return workbook_corrupt();
  }
  return {};
}

}  // namespace gavel::sheet
