#include "client/house/office/bank/csv_sections.hpp"

#include <algorithm>
#include <span>

#include "client/house/office/bank/csv_evidence.hpp"
#include "client/house/office/bank/values.hpp"
#include "client/house/sheet/cancellation.hpp"
#include "client/house/sheet/text_file.hpp"

namespace gavel::bank {
namespace {

/// A whole sentence is a notice, such as "Pending transfers are not part of this list".
BookingStatus status_of_heading(std::string_view heading) {
  constexpr std::size_t kMaxHeadingWords = 5;
  const std::vector<std::string> words = words_in(heading);
  if (words.size() > kMaxHeadingWords || heading.ends_with(": 0")) return BookingStatus::unknown;
  const auto has = [&words](std::string_view list) {
    return std::ranges::any_of(words, [list](const std::string& word) { return sheet::is_among(word, list); });
  };
  const bool is_booked = has("booked posted cleared completed gebucht gebuchte contabilizzati comptabilisees geboekte");
  if (booking_status(heading) == BookingStatus::not_booked || (is_booked && has("not nicht non niet")) ||
      (has("offene") && has("umsatze umsaetze posten buchungen auftrage auftraege zahlungen")) ||
      has("upcoming uncleared unposted vorgemerkte vormerkungen ausstehende venir pendientes reserveringen"))
    return BookingStatus::not_booked;
  return is_booked ? BookingStatus::booked : BookingStatus::unknown;
}

class SectionFinder {
 public:
  SectionFinder(const std::vector<sheet::SheetRow>& rows, const CsvLayout& layout) : rows_(rows), layout_(layout) {}

  CsvSections run() {
    for (std::size_t i = 0; i + 1 < layout_.first_row; ++i) {
      if (is_header(rows_[i]) && looks_like_transfer(rows_[i + 1])) found_.earlier_table = rows_[i].number;
      read_title(rows_[i]);
    }
    const std::vector<Currency> first_currencies = titled_;
    titled_.clear();
    for (const sheet::SheetRow& row : std::span(rows_).subspan(layout_.first_row)) {
      sheet::stop_if_cancelled();
      read_body_row(row);
    }
    if (!found_.currencies.empty())
      found_.currencies.insert(found_.currencies.end(), first_currencies.begin(), first_currencies.end());
    return std::move(found_);
  }

 private:
  void read_body_row(const sheet::SheetRow& row) {
    if (other_header_ != 0 && found_.other_table == 0 && looks_like_transfer(row)) found_.other_table = other_header_;
    if (const std::string_view date = layout_.cell(row, Field::date); is_date(date) || parse_day(date, "ymd")) {
      titled_.clear();
      has_dated_row_ = true;
      if (status_ == BookingStatus::not_booked) found_.doubtful_headings[row.number] = heading_;
      if (status_ == BookingStatus::unknown && !heading_.empty()) undecided_[row.number] = heading_;
    } else if (is_header(row)) {
      other_header_ = has_same_columns(row) ? 0 : row.number;
      found_.currencies.insert(found_.currencies.end(), titled_.begin(), titled_.end());
      titled_.clear();
    } else {
      read_title(row);
      if (status_ == BookingStatus::not_booked && !has_dated_row_) found_.undated_pending.insert(row.number);
    }
  }

  bool is_header(const sheet::SheetRow& row) const {
    std::set<Field> fields;
    std::size_t repeated = 0;
    const std::vector<std::size_t> filled = row.cells.filled();
    if (!layout_.has_header || filled.size() < 2) return false;
    for (const std::size_t column : filled) {
      const std::string text(row.cells.text(column));
      if (is_date(text) || parse_amount(text)) return false;
      fields.insert(meaning_of(text).field);
      if (std::ranges::count(layout_.columns, text, &CsvColumn::header) > 0) ++repeated;
    }
    const bool names_money =
        fields.contains(Field::amount) || fields.contains(Field::credit) || fields.contains(Field::debit);
    return (fields.contains(Field::date) && names_money) || 2 * repeated > layout_.columns.size();
  }

  /// Compares the columns that decide what is booked.
  bool has_same_columns(const sheet::SheetRow& header) const {
    for (std::size_t i = 0; i < layout_.columns.size(); ++i) {
      const CsvColumn& column = layout_.columns[i];
      if (column.field == Field::none || column.field == Field::text || column.field == Field::name) continue;
      std::string text;
      append_text(text, header.cells.text(i));
      // The first cell of a joined file can keep its byte order mark and its quotes.
      if (i == 0 ? text.find(column.header) == std::string::npos : text != column.header) return false;
    }
    return true;
  }

  /// A title starts in the first column, unlike most rows that continue a transfer.
  void read_title(const sheet::SheetRow& row) {
    constexpr std::size_t kMaxHeadingBytes = 120;
    const std::string_view text = row.cells.text(0);
    if (text.empty()) return;
    const std::vector<std::size_t> filled = row.cells.filled();
    for (const std::size_t column : filled)
      // In a title, "ALL" is more often a filter than the Albanian lek.
      if (const auto currency = currency_in(row.cells.text(column)); currency && currency != currency_in("ALL"))
        titled_.push_back(*currency);
    if (filled.size() > 1 || text.size() > kMaxHeadingBytes || layout_.has(Field::status)) return;
    const BookingStatus status = status_of_heading(text);
    if (status == BookingStatus::unknown && status_ != BookingStatus::unknown) return;
    // If the booked transfers only start here, those above are something else.
    if (status == BookingStatus::booked) found_.doubtful_headings.merge(undecided_);
    status_ = status;
    has_dated_row_ = false;
    heading_.clear();
    append_text(heading_, text);
  }

  const std::vector<sheet::SheetRow>& rows_;
  const CsvLayout& layout_;
  CsvSections found_;
  std::size_t other_header_ = 0;
  std::vector<Currency> titled_;  ///< From the titles since the last transfer or header.
  std::string heading_;
  bool has_dated_row_ = false;  ///< Below that heading.
  BookingStatus status_ = BookingStatus::unknown;
  std::map<std::size_t, std::string> undecided_;  ///< The transfers below headings that Gavel does not know.
};

}  // namespace

CsvSections find_sections(const std::vector<sheet::SheetRow>& rows, const CsvLayout& layout) {
  return SectionFinder(rows, layout).run();
}

}  // namespace gavel::bank
