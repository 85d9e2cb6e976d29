#include "client/house/pdf/table.hpp"

#include <algorithm>
#include <numeric>
#include <sstream>
#include <utility>

namespace gavel::pdf {
namespace {

using office::ColumnStyle;
using office::RowStyle;

constexpr double kColumnGap = 12;
constexpr double kRowPadding = 4.5;
constexpr double kThumbnail = 15 * kMillimetre;
constexpr double kThumbnailGap = 8;
/// Text is not wrapped to less than this, and a word is broken only if it is wider than kWidestWord.
constexpr double kWidestWord = 130;
constexpr double kNarrowestText = 70;
constexpr double kNarrowestTitle = 150;

/// The box in which a price or a paddle is written by hand.
constexpr double kBlankWidth = 26 * kMillimetre;
constexpr double kBlankHeight = 8 * kMillimetre;

double sum_of(const std::vector<double>& widths) { return std::accumulate(widths.begin(), widths.end(), 0.0); }

class TableSetter {
 public:
  TableSetter(Typesetter& typesetter, const office::PrintedTable& table, double width)
      : typesetter_(typesetter), table_(table), width_(width) {
    choose_widths();
  }

  Block headings() {
    std::vector<Block> cells;
    for (std::size_t i = 0; i < widths_.size(); ++i)
      cells.push_back(typesetter_.text(table_.columns[i].heading, small_style(), widths_[i], align_of(i)));
    return joined(std::move(cells), kInk);
  }

  Block row(const office::TableRow& row, bool is_above_total) {
    std::vector<Block> cells;
    for (std::size_t i = 0; i < widths_.size(); ++i) cells.push_back(cell_block(row.cells.at(i), row.style, i));
    return joined(std::move(cells), is_above_total || row.style == RowStyle::total ? kInk : kFaintInk);
  }

 private:
  TextStyle small_style() const { return {Face::sans, 8 * scale_, kQuietInk}; }

  TextStyle style_of(std::size_t column, RowStyle row) const {
    const ColumnStyle style = table_.columns[column].style;
    if (style == ColumnStyle::number || style == ColumnStyle::key) return {Face::figures, 10.5 * scale_};
    if (style == ColumnStyle::title && row == RowStyle::item) return {Face::serif, 11.5 * scale_};
    return {row == RowStyle::total ? Face::sans_bold : Face::sans, 9.5 * scale_};
  }

  Align align_of(std::size_t column) const {
    const ColumnStyle style = table_.columns[column].style;
    return style == ColumnStyle::number || style == ColumnStyle::detail ? Align::right : Align::left;
  }

  double natural_width(std::size_t column) {
    if (table_.columns[column].style == ColumnStyle::blank) return kBlankWidth;
    double width = typesetter_.measure(table_.columns[column].heading, small_style());
    for (const office::TableRow& row : table_.rows) {
      const office::TableCell& cell = row.cells.at(column);
      const double text = std::max(typesetter_.measure(cell.text, style_of(column, row.style)),
                                   typesetter_.measure(cell.note, small_style()));
      width = std::max(width, text + (cell.picture.empty() ? 0 : kThumbnail + kThumbnailGap));
    }
    return std::max(width, 1.0);
  }

  /// The longest word of the column, by its bytes.
  double word_width(std::size_t column) {
    std::string longest;
    for (const office::TableRow& row : table_.rows) {
      std::istringstream words(row.cells.at(column).text);
      for (std::string word; words >> word;)
        if (word.size() > longest.size()) longest = word;
    }
    return std::min(typesetter_.measure(longest, style_of(column, RowStyle::item)) + 4, kWidestWord);
  }

  void choose_widths() {
    std::vector<double> natural;
    std::size_t growing = 0;
    for (std::size_t i = 0; i < table_.columns.size(); ++i) {
      const ColumnStyle style = table_.columns[i].style;
      natural.push_back(natural_width(i));
      const double narrowest = style == ColumnStyle::title ? kNarrowestTitle : std::max(kNarrowestText, word_width(i));
      widths_.push_back(style == ColumnStyle::number ? natural[i] : std::min(natural[i], narrowest));
      if (style == ColumnStyle::title) growing = i;
    }
    const double gaps = kColumnGap * static_cast<double>(widths_.size() - 1);
    scale_ = std::min(1.0, width_ / (sum_of(widths_) + gaps));
    // The spare width goes in equal parts to the columns that would wrap, so the short ones stop wrapping first.
    double spare = width_ / scale_ - gaps - sum_of(widths_);
    std::vector<std::size_t> by_need(widths_.size());
    std::iota(by_need.begin(), by_need.end(), 0);
    std::ranges::sort(by_need, {}, [&](std::size_t i) { return natural[i] - widths_[i]; });
    for (std::size_t done = 0; done < by_need.size(); ++done) {
      const std::size_t i = by_need[done];
      const double more = std::min(natural[i] - widths_[i], spare / static_cast<double>(by_need.size() - done));
      widths_[i] += more;
      spare -= more;
    }
    const bool has_title = table_.columns[growing].style == ColumnStyle::title;
    const double share = spare / static_cast<double>(widths_.size()) * (has_title ? 0.3 : 1);
    for (double& width : widths_) width += share;
    widths_[growing] += spare - share * static_cast<double>(widths_.size());
    for (double& width : widths_) width *= scale_;
  }

  Block cell_block(const office::TableCell& cell, RowStyle row, std::size_t column) {
    if (table_.columns[column].style == ColumnStyle::blank)
      return {{{.width = 0.6, .height = kBlankHeight, .colour = kQuietInk}}, kBlankHeight};
    const double box = kThumbnail * scale_;
    Block picture = typesetter_.picture(cell.picture, box, box);
    const double indent = picture.marks.empty() ? 0 : box + kThumbnailGap * scale_;
    const double width = std::max(widths_[column] - indent, 1.0);
    Block text = typesetter_.text(cell.text, style_of(column, row), width, align_of(column));
    text.append(typesetter_.text(cell.note, small_style(), width, align_of(column)));
    if (picture.marks.empty()) return text;
    const double height = std::max(picture.height, std::min(text.height, box));
    const double left = (box - picture.width()) / 2;
    const double picture_top = (height - picture.height) / 2;
    const double text_top = std::max(0.0, (height - text.height) / 2);
    Block both;
    both.place(std::move(picture), left, picture_top);
    both.place(std::move(text), indent, text_top);
    return both;
  }

  /// Cells are centred beside a thumbnail, and start at the top beside a long text.
  Block joined(std::vector<Block> cells, std::uint32_t rule) const {
    double tallest = 0;
    for (const Block& cell : cells) tallest = std::max(tallest, cell.height);
    const double centred = tallest > 1.5 * kThumbnail ? 0 : tallest;
    Block row;
    double x = 0;
    for (std::size_t i = 0; i < cells.size(); ++i) {
      const double top = kRowPadding + std::max(0.0, (centred - cells[i].height) / 2);
      row.place(std::move(cells[i]), x, top);
      x += widths_[i] + kColumnGap * scale_;
    }
    row.append_rule(width_, rule, kRowPadding);
    return row;
  }

  Typesetter& typesetter_;
  const office::PrintedTable& table_;
  double width_;
  double scale_ = 1;
  std::vector<double> widths_;
};

}  // namespace

TableBlocks set_table(Typesetter& typesetter, const office::PrintedTable& table, double width) {
  if (table.columns.empty()) return {};
  TableSetter setter(typesetter, table, width);
  TableBlocks blocks{setter.headings(), {}};
  for (std::size_t i = 0; i < table.rows.size(); ++i)
    blocks.rows.push_back(
        setter.row(table.rows[i], i + 1 < table.rows.size() && table.rows[i + 1].style == RowStyle::total));
  return blocks;
}

}  // namespace gavel::pdf
