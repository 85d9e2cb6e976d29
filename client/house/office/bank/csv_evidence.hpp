// What the header and the values of each column say about its meaning.
#pragma once

#include <set>

#include "client/house/office/bank/csv_layout.hpp"

namespace gavel::bank {

struct ColumnEvidence {
  std::size_t index = 0;
  HeaderMeaning meaning = {};  ///< From its header, or from staff.
  bool is_mapped = false;      ///< Staff have set the meaning.
  bool is_original = false;    ///< It describes the money before a conversion.
  bool is_incidental = false;  ///< It has something like an exchange rate or a serial number.
  bool is_in_cents = false;
  std::optional<Currency> currency = {};  ///< From its header.

  bool is_empty = true;
  bool has_dates = false;
  bool has_currencies = false;
  bool has_fractions = false;  ///< A number has more than digits and a sign.
  std::size_t positive = 0;
  std::size_t negative = 0;
  /// One for each row, in thousandths. Empty unless the column has numbers.
  std::vector<std::optional<std::int64_t>> numbers = {};
  std::set<std::string> values = {};  ///< The different ones. Empty if there are many.

  // What its labels may mean. See csv_labels.hpp.
  bool has_labels = false;
  bool may_be_sign = false;
  bool may_be_status = false;

  bool is_unknown() const { return meaning.field == Field::none && !is_mapped && !is_original && !is_incidental; }
  std::int64_t number(std::size_t row) const { return numbers.empty() ? 0 : numbers[row].value_or(0); }
};

using EvidenceColumns = std::vector<const ColumnEvidence*>;

struct TableEvidence {
  /// `all_rows` must outlive this.
  TableEvidence(const std::vector<sheet::SheetRow>& all_rows, const CsvLayout& layout, const ReadOptions& options,
                const HouseFacts& house);

  /// The columns whose headers name this field most clearly.
  EvidenceColumns best_for(Field field) const;
  std::string_view cell(std::size_t row, const ColumnEvidence& column) const {
    return rows[row]->cells.text(column.index);
  }
  /// Also searches the rows that continue this one.
  std::vector<NamedInvoice> invoices_named_in(std::size_t row) const;

  std::vector<const sheet::SheetRow*> rows;  ///< Those that have a date and a number, and are not pending.
  std::vector<ColumnEvidence> columns;
  bool has_header;

 private:
  void drop_pending_rows();

  const HouseFacts& house_;
  const sheet::SheetRow* end_;
};

/// Also reads "CAD$".
std::optional<Currency> currency_of_header(std::string header);

/// Also true for a header such as "Total fees".
bool names_fee(std::string_view header);

enum class BookingStatus : std::uint8_t { booked, not_booked, unknown };
/// An empty status means booked.
BookingStatus booking_status(std::string_view text);

}  // namespace gavel::bank
