#include "client/house/pdf/pages.hpp"

#include <algorithm>
#include <sstream>
#include <utility>

#include "client/house/pdf/table.hpp"

namespace gavel::pdf {
namespace {

constexpr double kLeftMargin = 20 * kMillimetre;
constexpr double kRightMargin = 17 * kMillimetre;
constexpr double kTopMargin = 15 * kMillimetre;
constexpr double kBottomMargin = 12 * kMillimetre;
constexpr double kSectionGap = 7 * kMillimetre;
constexpr double kGutter = 9 * kMillimetre;
constexpr double kLogoHeight = 13 * kMillimetre;
constexpr double kCoverPictureHeight = 125 * kMillimetre;
constexpr double kEntryPictureHeight = 70 * kMillimetre;
constexpr double kSignatureHeight = 14 * kMillimetre;
constexpr double kMaxFooterHeight = 35 * kMillimetre;

constexpr TextStyle kBody{};
constexpr TextStyle kBold{Face::sans_bold};
constexpr TextStyle kLabel{Face::sans, 9.5, kQuietInk};
constexpr TextStyle kSmall{Face::sans, 8, kQuietInk};

std::string with_number(std::string text, std::string_view name, std::size_t number) {
  if (const std::size_t at = text.rfind(name); at != std::string::npos)
    text.replace(at, name.size(), std::to_string(number));
  return text;
}

class PageSetter {
 public:
  PageSetter(Typesetter& typesetter, const office::Document& document) : typesetter_(typesetter), document_(document) {
    pages_.width = document.is_letter ? 612 : 210 * kMillimetre;
    pages_.height = document.is_letter ? 792 : 297 * kMillimetre;
    if (document.is_landscape) std::swap(pages_.width, pages_.height);
    width_ = pages_.width - kLeftMargin - kRightMargin;
    half_ = (width_ - kGutter) / 2;
  }

  Pages set() && {
    // A footer that would crowd out the contents is printed once, at the end.
    const bool is_footer_long = footer(document_.footer, 9999, 9999).height > kMaxFooterHeight;
    const std::string footer_text = is_footer_long ? "" : document_.footer;
    room_ = pages_.height - kTopMargin - kBottomMargin - footer(footer_text, 9999, 9999).height - kSectionGap / 2;

    bodies_.emplace_back();
    add(masthead(), 0);
    add_cover();
    add(parties(), kSectionGap);
    add(typesetter_.text(document_.above, kBody, width_), kSectionGap);
    add_table();
    add(totals(), kSectionGap);
    add_panels();
    add(signatures(), kSectionGap);
    add_entries();
    if (is_footer_long) add(typesetter_.text(document_.footer, kSmall, width_), kSectionGap);

    for (Block& body : bodies_) {
      Block& page = pages_.contents.emplace_back();
      page.place(std::move(body), kLeftMargin, kTopMargin);
      Block bottom = footer(footer_text, pages_.contents.size(), bodies_.size());
      const double top = pages_.height - kBottomMargin - bottom.height;
      page.place(std::move(bottom), kLeftMargin, top);
    }
    return std::move(pages_);
  }

 private:
  /// Moves a block that does not fit to the next page, which starts with `repeated`. Splits a block that is taller than
  /// a page.
  void add(Block block, double gap, const Block& repeated = {}) {
    const auto left = [&] { return room_ - bodies_.back().height - (bodies_.back().height > 0 ? gap : 0); };
    while (!block.marks.empty() && block.height > left()) {
      if (block.height > room_ - repeated.height - gap) {
        Block top = block.take_top(left());
        const bool is_page_new = bodies_.back().height <= repeated.height;
        if (top.marks.empty() && is_page_new) break;
        bodies_.back().append(std::move(top), gap);
      }
      if (!block.marks.empty()) bodies_.push_back(repeated);
    }
    bodies_.back().append(std::move(block), gap);
  }

  void add_table() {
    TableBlocks table = set_table(typesetter_, document_.table, width_);
    // The headings stay with the first row, or with its beginning if it is tall.
    const double first_row = table.rows.empty() ? 0 : table.rows.front().height;
    const double kept = first_row > room_ - table.headings.height ? 4 * kSectionGap : first_row;
    if (bodies_.back().height + kSectionGap + table.headings.height + kept > room_ && !table.rows.empty())
      bodies_.emplace_back();
    add(table.headings, kSectionGap - 4);
    for (Block& row : table.rows) add(std::move(row), 0, table.headings);
  }

  Block masthead() {
    const TextStyle heading_style{Face::serif, 25};
    const double heading_width = std::min(typesetter_.measure(document_.heading, heading_style), half_ + kGutter);
    Block heading = typesetter_.text(document_.heading, heading_style, heading_width, Align::right);
    Block logo = typesetter_.picture(document_.brand.logo, 3 * kLogoHeight, kLogoHeight);
    const double indent = logo.marks.empty() ? 0 : logo.width() + 8;
    const double name_width = width_ - heading_width - kGutter - indent;
    Block name = typesetter_.text(document_.brand.name, {Face::serif_bold, 17}, name_width);
    name.append(typesetter_.text(document_.brand.tagline, {Face::serif_italic, 10.5, kQuietInk}, name_width), -3);
    const double height = std::max({heading.height, logo.height, name.height});
    Block all;
    for (auto [part, x] : {std::pair(&logo, 0.0), {&name, indent}, {&heading, width_ - heading_width}}) {
      const double top = (height - part->height) / 2;
      all.place(std::move(*part), x, top);
    }
    return all;
  }

  double widest_word(const std::string& text, TextStyle style) {
    double widest = 0;
    std::istringstream words(text);
    for (std::string word; words >> word;) widest = std::max(widest, typesetter_.measure(word, style));
    return widest;
  }

  /// Puts a label at the left and its value at the right, on the same baseline. If that would break a word, the value
  /// goes below the label.
  Block labelled(const office::Fact& fact, TextStyle label_style, TextStyle value_style, double width) {
    constexpr double kGap = 8;
    const double label_needs = std::max(widest_word(fact.label, label_style),
                                        std::min(typesetter_.measure(fact.label, label_style), 0.3 * width));
    const double value_room = width - kGap - label_needs;
    if (widest_word(fact.value, value_style) > value_room) {
      Block stacked = typesetter_.text(fact.label, label_style, width);
      stacked.append(typesetter_.text(fact.value, value_style, width, Align::right));
      return stacked;
    }
    const double value_width = std::min(typesetter_.measure(fact.value, value_style), value_room);
    Block label = typesetter_.text(fact.label, label_style, std::max(label_needs, width - kGap - value_width));
    Block value = typesetter_.text(fact.value, value_style, value_width, Align::right);
    const auto baseline = [](const Block& block) { return block.marks.empty() ? 0 : block.marks.front().baseline; };
    const double lower = baseline(value) - baseline(label);
    Block both;
    both.place(std::move(label), 0, std::max(0.0, lower));
    both.place(std::move(value), width - value_width, std::max(0.0, -lower));
    return both;
  }

  Block facts(const std::vector<office::Fact>& list, double width) {
    Block block;
    for (const office::Fact& fact : list) block.append(labelled(fact, kLabel, fact.is_bold ? kBold : kBody, width));
    return block;
  }

  Block parties() {
    const double facts_width = 0.36 * width_;
    const double step = (width_ - facts_width) / 2;
    Block all;
    double x = 0;
    for (const office::AddressBlock& address : document_.addresses) {
      Block one = typesetter_.text(address.caption, kSmall, step - 12);
      one.append(typesetter_.text(address.name, kBold, step - 12));
      one.append(typesetter_.text(address.lines, kBody, step - 12));
      all.place(std::move(one), x, 0);
      x += step;
    }
    all.place(facts(document_.facts, facts_width), width_ - facts_width, 0);
    return all;
  }

  Block totals() {
    TableBlocks summary = set_table(typesetter_, document_.summary, half_);
    Block left = std::move(summary.headings);
    for (Block& row : summary.rows) left.append(std::move(row));
    const bool has_totals = !document_.totals.empty() || !document_.result.value.empty();
    for (const std::string& note : document_.notes)
      left.append(typesetter_.text(note, kSmall, has_totals ? half_ : width_), 5);

    Block right;
    for (const office::Fact& total : document_.totals)
      right.append(labelled(total, total.is_bold ? kBold : kBody, {Face::figures, 10.5}, half_), 4);
    if (!document_.result.value.empty()) {
      TextStyle large{Face::figures, 23};
      large.size *= std::min(1.0, 0.6 * half_ / typesetter_.measure(document_.result.value, large));
      right.append_rule(half_, kInk, 6);
      right.append(labelled(document_.result, kBold, large, half_), 3);
      right.append(typesetter_.text(document_.result_note, kSmall, half_), -3);
    }
    left.place(std::move(right), half_ + kGutter, 3);
    return left;
  }

  void add_panels() {
    for (std::size_t first = 0; first < document_.panels.size(); first += 2) {
      Block pair;
      if (first == 0) pair.append_rule(width_, kInk);
      for (std::size_t i = first; i < std::min(first + 2, document_.panels.size()); ++i) {
        const office::Panel& panel = document_.panels[i];
        Block one = typesetter_.text(panel.heading, kBold, half_);
        one.append(facts(panel.facts, half_), 3);
        one.append(typesetter_.text(panel.text, kBody, half_), 3);
        pair.place(std::move(one), i == first ? 0 : half_ + kGutter, 8);
      }
      add(std::move(pair), first == 0 ? kSectionGap : 0);
    }
  }

  void add_cover() {
    const office::Cover& cover = document_.cover;
    if (cover.title.empty()) return;
    Block picture = typesetter_.picture(cover.picture, width_, kCoverPictureHeight);
    const double title_gap = picture.marks.empty() ? kCoverPictureHeight / 2 : 1.5 * kSectionGap;
    const double left = (width_ - picture.width()) / 2;
    Block centred;
    centred.place(std::move(picture), left, 0);
    add(std::move(centred), 1.5 * kSectionGap);
    add(typesetter_.text(cover.title, {Face::serif, 34}, width_), title_gap);
    add(typesetter_.text(cover.dates, {Face::sans, 11}, width_), 4);
  }

  Block signatures() {
    Block all;
    double x = 0;
    for (const std::string& caption : document_.signatures) {
      Block one;
      one.append_rule(half_, kInk);
      one.append(typesetter_.text(caption, kSmall, half_), 3);
      all.place(std::move(one), x, kSignatureHeight);
      x += half_ + kGutter;
    }
    return all;
  }

  Block caption_of(const office::CatalogueEntry& entry) {
    Block text = typesetter_.text(entry.number, {Face::figures, 14}, half_);
    text.append(typesetter_.text(entry.title, {Face::serif, 13}, half_));
    text.append(typesetter_.text(entry.maker, {Face::serif_italic, 10.5}, half_));
    text.append(typesetter_.text(entry.text, {Face::sans, 8.5, kQuietInk}, half_), 3);
    text.append_rule(half_, kFaintInk, 5);
    text.append(facts(entry.facts, half_), 3);
    return text;
  }

  /// Two lots share a row. Their pictures end at the same height, so that their texts start on one line.
  void add_entries() {
    const std::vector<office::CatalogueEntry>& entries = document_.entries;
    if (!entries.empty()) bodies_.emplace_back();
    for (std::size_t first = 0; first < entries.size(); first += 2) {
      std::vector<Block> pictures;
      double bottom = 0;
      for (std::size_t i = first; i < std::min(first + 2, entries.size()); ++i) {
        pictures.push_back(typesetter_.picture(entries[i].picture, half_, kEntryPictureHeight));
        bottom = std::max(bottom, pictures.back().height);
      }
      Block row;
      for (std::size_t i = 0; i < pictures.size(); ++i) {
        const double x = i == 0 ? 0 : half_ + kGutter;
        const double top = bottom - pictures[i].height;
        row.place(std::move(pictures[i]), x, top);
        row.place(caption_of(entries[first + i]), x, bottom + 6);
      }
      add(std::move(row), kSectionGap);
    }
  }

  Block footer(const std::string& text, std::size_t page, std::size_t pages) {
    const std::string label = with_number(with_number(document_.page_label, "{page}", page), "{pages}", pages);
    const double label_width = 0.3 * width_;
    Block block;
    block.append_rule(width_, kFaintInk);
    block.place(typesetter_.text(text, kSmall, width_ - label_width - 8), 0, 6);
    block.place(typesetter_.text(label, kSmall, label_width, Align::right), width_ - label_width, 6);
    return block;
  }

  Typesetter& typesetter_;
  const office::Document& document_;
  Pages pages_;
  double width_ = 0;  ///< Between the margins.
  double half_ = 0;   ///< Of one of two columns.
  double room_ = 0;   ///< The height of a page's body.
  std::vector<Block> bodies_;
};

}  // namespace

Pages set_pages(Typesetter& typesetter, const office::Document& document) {
  typesetter.begin_document(document.language);
  return PageSetter(typesetter, document).set();
}

}  // namespace gavel::pdf
