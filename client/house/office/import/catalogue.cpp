#include "client/house/office/import/catalogue.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <set>
#include <sstream>
#include <utility>

#include "client/house/office/import/catalogue_pictures.hpp"
#include "client/house/office/import/lot_changes.hpp"
#include "client/house/office/import/lot_label.hpp"
#include "client/house/office/import/mixed_lots.hpp"
#include "client/house/office/import/result_columns.hpp"
#include "client/house/sheet/cancellation.hpp"
#include "common/house/sale/lot_number.hpp"
#include "common/house/sale/terms.hpp"
#include "common/text/text.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::office {
namespace {

constexpr const char* kDigits = "0123456789";
using QuestionKind = OpenQuestion::Kind;

std::string text_at(const SheetRow& line, const ImportColumn* column) {
  return column && column->index < line.cells.size() ? tidied(line.cells.at(column->index).text, ' ') : "";
}

bool is_word_for_sum(const std::string& text) {
  return is_among(bare_word(text), "total totals subtotal grandtotal sum summe gesamt zwischensumme");
}

bool says_withdrawn(const std::string& text) {
  return is_among(status_in_note(text), "withdrawn zurueckgezogen zurueckgezogene entfaellt");
}

/// What a template's formula shows in a row that nobody filled in: nothing, a zero or an error.
bool is_placeholder(const std::string& text) {
  return text.starts_with('#') || (text.size() < 12 && bare_word(text).find_first_not_of('0') == std::string::npos &&
                                   (text.size() < 2 || text.find_first_of("0-") != std::string::npos));
}

tl::unexpected<Error> too_many_lots() {
  return fail(ErrorCode::too_large, phrase("a sale can have at most {0} lots; split the file", sale::kMaxLots));
}

/// The amounts that a row of totals adds up.
struct Totals {
  Totals() = default;
  explicit Totals(const sale::LotTerms& lot)
      : amounts{lot.start_price.minor, lot.reserve, lot.estimate_low, lot.estimate_high, lot.fair_value} {}

  void add(const sale::LotTerms& lot) {
    const Totals more(lot);
    for (std::size_t i = 0; i < amounts.size(); ++i) amounts[i] += std::min(more.amounts[i], sale::kMaxAmount);
    ++lots;
  }
  bool shares_an_amount_with(const Totals& other) const {
    for (std::size_t i = 0; i < amounts.size(); ++i)
      if (amounts[i] != 0 && amounts[i] == other.amounts[i]) return true;
    return false;
  }

  std::array<sale::Amount, 5> amounts{};
  std::size_t lots = 0;
};

class CatalogueReader {
 public:
  CatalogueReader(const CatalogueFile& file, ColumnPlan plan, const sale::Terms& sale,
                  const std::vector<sale::LotEntry>& present)
      : file_(file),
        table_(*plan.table),
        header_(table_.lines[plan.header_line]),
        body_(plan.body()),
        catalogue_(present),
        sale_(sale),
        reading_{sale.limit.currency, file.decimal_mark},
        out_{std::move(plan), {}},
        pictures_(file, out_) {
    for (const auto& entry : present) {
      const std::string& number = entry.terms.number;
      present_[sale::lot_key(number)] = &entry;
      std::uint64_t leading = 0;
      std::from_chars(number.data(), number.data() + number.size(), leading);
      out_.next_free_number = std::max(out_.next_free_number, leading + 1);
    }
    out_.skips_bad = file.skip_bad;
    // Gavel's own export has plain text, in which "<b>" is what the user typed.
    reading_.converts_html = std::ranges::count(out_.columns, "tax_on", &ImportColumn::header) == 0 ||
                             std::ranges::count(out_.columns, "estimate_low", &ImportColumn::header) == 0;
    for (ImportColumn& column : out_.columns)
      if (file.number_from && column.field && column.field->key.starts_with("lot")) column.field = nullptr;
    lot_ = out_.column_for("lot");
    title_ = out_.column_for("title");
  }

  Result<Comparison> read() {
    if (auto sound = check_columns(); !sound) return tl::unexpected(sound.error());
    if (reading_.decimal_mark == 0) reading_.decimal_mark = evident_decimal_mark(amount_texts(), reading_.currency);
    have_decimals_ = std::ranges::all_of(body_, [this](const SheetRow& line) {
      const std::string number = text_at(line, lot_);
      return number.empty() || number.find_first_not_of(".0123456789") != std::string::npos ||
             has_needless_decimals(number);
    });
    std::size_t unfilled = 0;
    for (; !body_.empty() && is_unfilled(body_.back(), true); body_ = body_.first(body_.size() - 1)) ++unfilled;
    if (file_.join_rows && file_.number_from)
      return fail(phrase("a mixed lot is found by its number, so {0}",
                         advice_for(file_.audience, "--join-rows cannot be used with --number-from",
                                    phrase("you cannot both join rows and number the lots"))));
    if (file_.join_rows && lot_) find_mixed_lots();
    for (const SheetRow& line : body_) {
      sheet::stop_if_cancelled();
      if (continuations_.contains(line.number)) continue;
      if (seen_.size() > sale::kMaxLots || out_.lines.size() > 2 * sale::kMaxLots) return too_many_lots();
      if (is_unfilled(line, false))
        ++unfilled;
      else
        take(line);
    }
    if (out_.lines.empty()) return fail(phrase("there are no lots below the header row"));
    pictures_.assign(catalogue_, out_);
    if (unfilled > 0)
      out_.remarks.push_back(unfilled == 1 ? phrase("skipped 1 line without lot data")
                                           : phrase("skipped {0} lines without lot data", unfilled));
    if (present_.size() + out_.count(Finding::added) > sale::kMaxLots) return too_many_lots();
    if (donated_ > 0)
      out_.remarks.push_back(phrase("{0} makes {1} donated, so the house keeps the proceeds",
                                    out_.column_for("donor")->label(),
                                    donated_ == 1 ? phrase("1 new lot") : phrase("{0} new lots", donated_)));
    add_questions();
    return std::move(out_);
  }

 private:
  // ---- the columns ------------------------------------------------------------------------------------------------

  Result<void> check_columns() {
    for (const ImportColumn& column : out_.columns) {
      if (!column.field) continue;
      const auto one = parse_money("1 " + column.unit, reading_.currency);
      if (!one || one->currency != reading_.currency)
        return fail(phrase("the sale is in {0}, but {1} is in another currency; convert the amounts, or {2}",
                           reading_.currency.code(), column.label(), out_.how_to_choose(column)));
    }
    out_.note_unused_columns();
    return {};
  }

  std::vector<std::string> amount_texts() const {
    std::vector<std::string> texts;
    for (const SheetRow& line : body_)
      for (const ImportColumn& column : out_.columns)
        if (column.field && column.field->is_money && column.field->key != "steps" &&
            column.index < line.cells.size() && !line.cells.at(column.index).is_number)
          texts.push_back(line.cells.at(column.index).text);
    return texts;
  }

  bool has_value(const SheetRow& line, std::string_view field) const {
    const std::string text = text_at(line, out_.column_for(field));
    return !text.empty() && text != "-";
  }

  bool has_numbers() const { return lot_ || file_.number_from; }
  bool has_titles() const { return title_ || out_.column_for("description"); }

  void add_questions() {
    if (!has_titles() && (lacks_title_ || !has_numbers()))
      out_.ask_for_column(QuestionKind::no_title, phrase("no column has the titles"), "title", kWords);
    if (!has_numbers()) {
      out_.ask_for_column(QuestionKind::no_lot_numbers, phrase("no column has the lot numbers"), "lot",
                          kNumbers | kCodes);
      out_.questions.back().remedy +=
          ", or number the lots in order with --number-from " + std::to_string(out_.next_free_number);
    }
    if (reading_.needs_decimal_mark)
      out_.questions.push_back({QuestionKind::decimal_mark,
                                phrase("the file does not show whether its decimal mark is a point or a comma"),
                                "use --decimal point or --decimal comma"});
    if (without_start_ > 0 && (!file_.skip_bad || out_.count(Finding::bad) == out_.lines.size()))
      out_.questions.push_back({QuestionKind::no_start_price,
                                without_start_ == 1
                                    ? phrase("1 lot has no start price and no estimate")
                                    : phrase("{0} lots have no start price and no estimate", without_start_),
                                "set one with --default-start AMOUNT"});
  }

  // ---- lines that are not lots ------------------------------------------------------------------------------------

  /// A row of a template. Below the last lot, it can also have a lot number that was filled in ahead.
  bool is_unfilled(const SheetRow& line, bool is_last) const {
    if (line.fault || !has_titles()) return false;
    const std::string number = text_at(line, lot_);
    const bool is_whole = !table_.name.empty() || line.cells.size() == header_.cells.size();
    if (!number.empty() && (!is_last || !is_whole || number.find_first_not_of(kDigits) != std::string::npos ||
                            present_.contains(sale::lot_key(number))))
      return false;
    return std::ranges::all_of(out_.columns, [&](const ImportColumn& column) {
      if (!column.field || &column == lot_ || is_among(std::string(column.field->key), "quantity currency no_buy_now"))
        return true;
      const std::string text = text_at(line, &column);
      return &column == title_ ? text.empty() : is_placeholder(text);
    });
  }

  /// A row titled "Total" can be a lot, such as an enamel sign of that brand. It is a sum only if nothing else
  /// describes it and its number or its amounts give it away.
  bool is_sum(const SheetRow& line, const std::string& number) const {
    sale::LotTerms lot;
    Reading scratch{reading_.currency, reading_.decimal_mark};
    for (const ImportColumn& column : out_.columns) {
      if (!column.field || &column == lot_ || &column == title_ || text_at(line, &column).empty()) continue;
      if (column.field->is_money)
        static_cast<void>(read_field(*column.field, line.cells.at(column.index), lot, scratch));
      else if (!is_among(std::string(column.field->key), "quantity currency"))
        return false;
    }
    const Totals shown(lot);
    const bool is_last = &line == &body_.back();
    const auto adds_up = [&](const Totals& above) {
      return (above.lots > 1 || is_last) && shown.shares_an_amount_with(above);
    };
    return seen_.contains(sale::lot_key(number)) || adds_up(all_) || adds_up(section_) ||
           (is_last && shown.amounts == Totals().amounts);
  }

  /// A heading between the lots, a sum or a note below them, or the header once more.
  bool is_no_lot(const SheetRow& line) const {
    const std::string number = text_at(line, lot_);
    if (present_.contains(sale::lot_key(number))) return false;
    std::size_t filled = 0;
    bool is_header = true;
    for (const ImportColumn& column : out_.columns) {
      if (column.index >= line.cells.size()) break;
      const std::string text = text_at(line, &column);
      if (is_word_for_sum(text)) {
        if (&column == lot_ || (lot_ && number.empty())) return true;
        if (&column == title_ ? is_sum(line, number) : !lot_ && text_at(line, title_).empty()) return true;
      }
      filled += text.empty() ? 0 : 1;
      is_header = is_header && text == column.header;
    }
    if (is_header) return true;
    if (!lot_)
      return filled < 2 && has_titles() && text_at(line, title_ ? title_ : out_.column_for("description")).empty();
    // A number at the beginning of a single cell: a lot, with another separator.
    const auto digit = number.find_first_of(kDigits);
    return filled < 2 && digit != 0 && !(sale::is_lot_number(number) && digit != std::string::npos);
  }

  // ---- lots -------------------------------------------------------------------------------------------------------

  /// A row continues a lot if it repeats its number, or if it has none and follows directly.
  void find_mixed_lots() {
    std::map<std::string, std::size_t> first_lines;
    std::size_t first = 0;
    for (const SheetRow& line : body_) {
      const std::string number = label_of(line).number;
      if (is_unfilled(line, false) || is_no_lot(line) || (number.empty() && first == 0)) {
        first = 0;
        continue;
      }
      if (!number.empty()) first = first_lines.try_emplace(sale::lot_key(number), line.number).first->second;
      rows_of_lot_[first].push_back(&line);
      if (first != line.number) continuations_.insert(line.number);
    }
    std::erase_if(rows_of_lot_, [](const auto& entry) { return entry.second.size() < 2; });
    reading_.warnings.clear();
  }

  CatalogueLine read_rows_from(const SheetRow& line) {
    const auto rows = rows_of_lot_.find(line.number);
    if (rows == rows_of_lot_.end()) return read_line(line);
    Phrase numbers;
    for (const SheetRow* row : rows->second) numbers.append(Phrase(row->number), ", ");
    out_.remarks.push_back(phrase("lines {0} are joined into one lot", numbers));
    const MixedLot mixed = join_mixed_lot(rows->second, out_);
    return read_line(mixed.row, mixed.contents);
  }

  /// What marks the row as withdrawn, with the remedy. Empty if nothing does.
  Phrase withdrawal_mark(const SheetRow& line, const std::string& number) const {
    if (line.is_struck)
      return phrase("line {0} has struck-through text; skip the row, or remove the strikethrough in the file",
                    line.number);
    for (const ImportColumn& column : out_.columns) {
      if (column.field || column.ignored || describes_object(column)) continue;
      const std::string text = text_at(line, &column);
      // In most columns, this German word means "not applicable".
      if (bare_word(text) == "entfaellt" && !column.header.empty() &&
          !has_word(column.header, "status bemerkung bemerkungen anmerkung anmerkungen hinweis notiz kommentar"))
        continue;
      // Outside a column of statuses, "cancelled" can describe a stamp.
      if (says_withdrawn(text) ||
          (!text.empty() && parse_yes_no(text).value_or(false) && says_withdrawn(column.header)) ||
          (is_among(bare_word(text), "cancelled canceled void deleted removed storniert") &&
           has_word(column.header, "status")))
        return phrase("{0} has {1}; skip the row, or to offer the lot, {2}", column.label(), gavel::quoted(text),
                      out_.how_to_choose(column));
    }
    // A note such as "Withdrawn: lot 2" names its lots, and starts no section.
    const auto list = heading_.find_first_of(kDigits, std::min(heading_.find(": lot"), heading_.find(": Lot")));
    if (list != std::string::npos && lists_only_other_lots(heading_.substr(list), number)) return {};
    return says_withdrawn(heading_) ? phrase("the row is below {0}; move or skip the row", gavel::quoted(heading_))
                                    : Phrase();
  }

  /// False for anything but plain numbers, because a range such as "2 to 9" may include the lot.
  static bool lists_only_other_lots(std::string list, const std::string& number) {
    if (list.ends_with('.')) list.pop_back();
    std::ranges::replace(list, ',', ' ');
    std::istringstream words(list);
    for (std::string word; words >> word;)
      if (word != "and" && (word.find_first_of(kDigits) != 0 || word.find_first_not_of(kDigits) < word.size() - 1 ||
                            sale::lot_key(word) == sale::lot_key(number)))
        return false;
    return true;
  }

  /// Also checks the other rows of a mixed lot. A title or a description is no mark if `before` already has it.
  Phrase withdrawal_mark_of_lot(const SheetRow& line, const sale::LotTerms& lot, const sale::LotEntry* before) const {
    const auto mixed = rows_of_lot_.find(line.number);
    for (const SheetRow* row : mixed == rows_of_lot_.end() ? std::vector{&line} : mixed->second)
      if (Phrase mark = withdrawal_mark(*row, lot.number); !mark.empty()) return mark;
    for (const auto text : {&sale::LotTerms::title, &sale::LotTerms::description})
      if (says_withdrawn(lot.*text) && (before == nullptr || !says_withdrawn(before->terms.*text)))
        return phrase("its text is {0}; skip the row, or reword it", gavel::quoted(lot.*text));
    return {};
  }

  void check_withdrawal(const SheetRow& line, CatalogueLine& read) {
    const auto stored = present_.find(sale::lot_key(read.lot.number));
    const sale::LotEntry* before = stored == present_.end() ? nullptr : stored->second;
    const Phrase mark = withdrawal_mark_of_lot(line, read.lot, before);
    if (mark.empty()) return;
    if (before != nullptr && before->view.state == sale::State::withdrawn) {
      // The file and the sale agree, so it does not matter what else staff have written into the row.
      if (read.finding != Finding::bad) return;
      read = {};
      read.number = line.number;
      read.lot = before->terms;
      read.finding = Finding::same;
    } else if (read.finding != Finding::bad || read.replaces) {
      read.finding = Finding::bad;
      read.replaces = false;
      read.words = phrase("the lot may be withdrawn, because {0}", mark);
      if (before != nullptr) read.words.append(phrase("the lot stays in the sale until you withdraw it there"));
    }
  }

  void take(const SheetRow& line) {
    if (!line.fault && is_no_lot(line)) {
      out_.remarks.push_back(phrase("line {0} is a heading, a total or a note, and is skipped", line.number));
      section_ = {};
      if (const auto filled = line.cells.filled(); filled.size() == 1)
        heading_ = tidied(std::string(line.cells.text(filled.front())), ' ');
      return;
    }
    CatalogueLine& read = out_.lines.emplace_back(read_rows_from(line));
    check_withdrawal(line, read);
    read.row = &line;
    all_.add(read.lot);
    section_.add(read.lot);
    for (const Phrase& warning : std::exchange(reading_.warnings, {})) out_.note_line(line.number, warning);
  }

  bool has_needless_decimals(const std::string& number) const {
    return (number.ends_with(".0") || number.ends_with(".00")) && !present_.contains(sale::lot_key(number));
  }

  LotLabel label_of(const SheetRow& line) {
    if (file_.number_from) return {std::to_string(*file_.number_from + out_.lines.size())};
    std::string text = text_at(line, lot_);
    if (text.empty()) return {};
    if (const std::string shown = tidied(line.cells.at(lot_->index).shown, ' '); !shown.empty()) {
      if (sale::is_lot_number(read_lot_label(shown).number))
        text = shown;
      else
        reading_.warnings.push_back(
            phrase("the lot number is displayed as {0} but imported as {1}", gavel::quoted(shown), text));
    }
    return with_lot_suffix(read_lot_label(text), text_at(line, out_.column_for("lot_suffix")));
  }

  Phrase check_number(const SheetRow& line, const std::string& number) {
    if (number.empty()) return phrase("the lot number is missing");
    if (lot_) {
      if (number == lot_->header)
        return phrase("this is a second header with different columns; import each part separately");
      if (const Cell cell = line.cells.at(lot_->index); cell.has_fault())
        return phrase("lot number: {0}", cell.problem());
      if (table_.name.empty() && looks_like_date(number))
        return phrase("a spreadsheet turned the lot number into a date; format the column as text and retype it");
      if (have_decimals_ && has_needless_decimals(number))
        return phrase(
            "the lot numbers end in .0, which a program probably added; format the column as text and save again");
    }
    const auto [first, is_first] = seen_.try_emplace(sale::lot_key(number), line.number);
    if (is_first) return {};
    return phrase("line {0} has the same lot number; for a mixed lot, {1}", first->second,
                  advice_for(file_.audience, "use --join-rows", phrase("join the rows in the import options")));
  }

  Result<void> read_cell(const SheetRow& line, const ImportColumn& column, sale::LotTerms& lot) {
    const Cell cell = line.cells.at(column.index);
    reading_.pieces = 1;
    if (column.per_piece && column.field->is_money) {
      sale::LotTerms counted = lot;  // The quantity can be in a later column, which reports its own errors.
      if (const ImportColumn* quantity = out_.column_for("quantity"); !text_at(line, quantity).empty())
        static_cast<void>(read_field(*quantity->field, line.cells.at(quantity->index), counted, reading_));
      reading_.pieces = counted.quantity;
    }
    auto read = read_field(*column.field, cell, lot, reading_);
    // Platforms export the names of pictures that they keep themselves, so a recognized column is no promise of files.
    if (!read && read.error().code == ErrorCode::not_found && column.match == Match::words) {
      reading_.warnings.push_back(phrase("{0}; the picture is skipped", read.error()));
      return {};
    }
    return read;
  }

  bool is_name_of_seller(const std::string& name, const std::string& seller) const {
    const auto [first, end] = file_.seller_names.equal_range(seller);
    return std::any_of(first, end,
                       [&name](const auto& one) { return unicode::folded(one.second) == unicode::folded(name); });
  }

  /// A cell has one URL, or file names with semicolons, vertical bars, line breaks or commas between them.
  Result<void> read_photos(const SheetRow& line, const ImportColumn& column, CatalogueLine& out) {
    const std::string text = tidied(line.cells.at(column.index).text, '\n');
    if (text == "-" && &column != out_.column_for("picture")) return {};
    if (text == "-" || text.find("://") != std::string::npos || line.cells.at(column.index).has_fault()) {
      if (!std::exchange(out.sets_picture, true)) return read_cell(line, column, out.lot);
      reading_.warnings.push_back(phrase("a lot can have only one picture URL, so {0} is skipped", column.label()));
      return {};
    }
    const auto stored = present_.find(sale::lot_key(out.lot.number));
    pictures_.read(text, column, stored == present_.end() ? nullptr : stored->second, out);
    return {};
  }

  /// Reads the cells into `out.lot` and their errors into `out.words`. Returns the names of the fields that changed.
  Phrase read_cells(const SheetRow& line, CatalogueLine& out) {
    const bool no_buy_now = parse_yes_no(text_at(line, out_.column_for("no_buy_now"))).value_or(false);
    Phrase changed;
    for (const ImportColumn& column : out_.columns) {
      if (!column.field || column.field->key.starts_with("lot") || text_at(line, &column).empty()) continue;
      if (no_buy_now && column.field->key == "buy_now") continue;
      if (column.field->key == "donor" && has_value(line, "seller")) continue;
      const sale::LotTerms so_far = out.lot;
      const bool lists_photos = column.field->type == FieldType::picture && file_.list_pictures;
      if (auto read = lists_photos ? read_photos(line, column, out) : read_cell(line, column, out.lot); !read)
        out.words.append(phrase("{0}: {1}", column.bare_label(), read.error()));
      if (out.lot.seller != so_far.seller && is_name_of_seller(out.lot.seller, so_far.seller))
        out.lot.seller = so_far.seller;
      if (out.lot != so_far) changed.append(Phrase::field(column.field->key), ", ");
    }
    return changed;
  }

  /// Beside a column of consignors, only the rows that name a donor are donated.
  bool is_donated(const SheetRow& line) const {
    return out_.supplies("donor") && !has_value(line, "ownership") && !has_value(line, "seller") &&
           (has_value(line, "donor") || !out_.supplies("seller"));
  }

  /// Finds the options that a refused row will need too, so that one refusal names them all.
  CatalogueLine refused_new_lot(const SheetRow& line, CatalogueLine refused) {
    if (!has_numbers()) {
      CatalogueLine scratch = refused;
      read_cells(line, scratch);
    }
    lacks_title_ = lacks_title_ || !has_titles();
    if (!file_.default_start && !has_value(line, "start") && !has_value(line, "estimate") &&
        !has_value(line, "estimate_low"))
      ++without_start_;
    return refused;
  }

  Result<void> complete(const SheetRow& line, sale::LotTerms& lot) {
    const bool has_start = !text_at(line, out_.column_for("start")).empty();
    const bool needs_default = !has_start && lot.estimate_low == 0;
    if (needs_default && file_.default_start) lot.start_price.minor = *file_.default_start;
    auto completed = complete_new(lot, has_start || (needs_default && file_.default_start));
    lacks_title_ = lacks_title_ || lot.title.empty();
    if (needs_default && !file_.default_start && (!lot.title.empty() || !has_titles())) ++without_start_;
    if (is_donated(line)) {
      lot.billing.ownership = sale::Ownership::donated;
      ++donated_;
    }
    return completed;
  }

  /// A description that no other lot has identifies the lot, whatever its new title is.
  bool repeats_description(const SheetRow& line, const sale::LotTerms& before) const {
    const std::string description = text_at(line, out_.column_for("description"));
    return !description.empty() && description == tidied(before.description, ' ') &&
           std::ranges::count_if(
               catalogue_, [&](const sale::LotEntry& lot) { return lot.terms.description == before.description; }) == 1;
  }

  Phrase replacement_refusal(const sale::LotTerms& before) const {
    const std::string next = std::to_string(out_.next_free_number);
    return phrase("the row would replace {0} with a different lot; {1}, or {2}", gavel::quoted(before.title),
                  file_.number_from ? advice_for(file_.audience, "to add lots, use --number-from " + next,
                                                 phrase("to add lots, number them from {0}", next))
                                    : phrase("check the lot number"),
                  advice_for(file_.audience, "use --replace", phrase("allow this in the import options")));
  }

  /// `contents` is the description of a mixed lot.
  CatalogueLine read_line(const SheetRow& line, const std::string& contents = {}) {
    CatalogueLine out;
    out.number = line.number;
    const LotLabel label = label_of(line);
    out.lot.number = label.number;
    out.lot.start_price.currency = reading_.currency;
    out.words = out_.fault_of(line);
    out_.note_missing_cells(line);
    if (out.words.empty()) out.words = check_number(line, out.lot.number);
    if (!out.words.empty()) return has_numbers() ? out : refused_new_lot(line, out);
    const auto known = present_.find(sale::lot_key(out.lot.number));
    const sale::LotEntry* before = known == present_.end() ? nullptr : known->second;
    if (before) out.lot = before->terms;
    Phrase changed = read_cells(line, out);
    if (!contents.empty()) {
      if (auto read = read_field(*find_field("description"), {contents}, out.lot, reading_); !read)
        out.words.append(Phrase(read.error()));
      if (before && out.lot.description != before->terms.description)
        changed.append(Phrase::field("description"), ", ");
    }
    if (!out.words.empty()) return before ? out : refused_new_lot(line, out);
    if (before && out.lot.billing.ownership == sale::Ownership::consigned && has_value(line, "donor") &&
        is_donated(line))
      reading_.warnings.push_back(
          phrase("the lot stays consigned, so its donor would be paid out; to change that, add a column 'ownership' "
                 "with the value 'donated'"));
    if (!label.marks.empty() && out.lot.marks != label.marks && text_at(line, out_.column_for("marks")).empty()) {
      out.lot.marks = label.marks;
      changed.append(Phrase::field("marks"), ", ");
    }
    if (before) out.changes = changes_to_lot(before->terms, out.lot);
    out.replaces = before && is_another_lot(before->terms, out.lot, title_ != nullptr, catalogue_) &&
                   !repeats_description(line, before->terms);
    if (out.replaces && file_.replace && !title_) {
      out.lot.title.clear();
      static_cast<void>(complete_new(out.lot, true));
      out.changes = changes_to_lot(before->terms, out.lot);
    }
    auto sound = before ? sale::check_imported(before->terms, before->view.state, before->has_bids, out.lot)
                        : complete(line, out.lot);
    if (sound) sound = sale::check_lot(out.lot, sale_);
    if (sound && out.replaces && !file_.replace) sound = fail(replacement_refusal(before->terms));
    out.words = !sound ? Phrase(sound.error()) : before ? changed : Phrase();
    if (sound) out.finding = !before ? Finding::added : out.lot == before->terms ? Finding::same : Finding::changed;
    return out;
  }

  const CatalogueFile& file_;
  const Sheet& table_;
  const SheetRow& header_;
  std::span<const SheetRow> body_;
  std::span<const sale::LotEntry> catalogue_;
  const sale::Terms& sale_;
  Reading reading_;
  Comparison out_;
  CataloguePictures pictures_;
  const ImportColumn* lot_ = nullptr;
  const ImportColumn* title_ = nullptr;
  std::map<std::string, const sale::LotEntry*> present_;
  std::map<std::string, std::size_t> seen_;
  std::map<std::size_t, std::vector<const SheetRow*>> rows_of_lot_;  ///< Of each mixed lot, by its first line.
  std::set<std::size_t> continuations_;                              ///< The other lines of mixed lots.
  std::string heading_;                                              ///< The last one above the current line.
  Totals all_;
  Totals section_;  ///< Of the lots since the last heading or subtotal.
  std::size_t without_start_ = 0;
  std::size_t donated_ = 0;
  bool lacks_title_ = false;
  bool have_decimals_ = false;
};

}  // namespace

std::size_t Comparison::count(Finding finding) const {
  return static_cast<std::size_t>(std::ranges::count(lines, finding, &CatalogueLine::finding));
}

std::vector<sale::LotTerms> Comparison::lots_to_send() const {
  std::vector<sale::LotTerms> lots;
  for (const CatalogueLine& line : lines)
    if (line.finding == Finding::added || line.finding == Finding::changed || line.stores_names)
      lots.push_back(line.lot);
  return lots;
}

bool Comparison::can_be_imported() const {
  return !needs_answers() && count(Finding::bad) < (skips_bad ? lines.size() : 1);
}

Result<Comparison> compare_catalogue(const CatalogueFile& file, const sale::Terms& sale,
                                     const std::vector<sale::LotEntry>& present) {
  auto plan = columns_in(file, lot_vocabulary());
  if (!plan) return tl::unexpected(plan.error());
  return CatalogueReader(file, *std::move(plan), sale, present).read();
}

}  // namespace gavel::office
