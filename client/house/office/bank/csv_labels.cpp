#include "client/house/office/bank/csv_labels.hpp"

#include <algorithm>

#include "client/house/office/bank/readers.hpp"
#include "client/house/office/bank/values.hpp"
#include "client/house/sheet/text_file.hpp"
#include "common/text/text.hpp"
#include "common/unicode/unicode.hpp"

namespace gavel::bank {
namespace {

// These lists have only what is known to be safe. A missing word costs staff a tick, and never books money.
// The words are spelled as words_in() returns them.

constexpr std::string_view kAccountHeaders = "account konto compte cunta conto rekening kontonummer";
/// Headers of columns that say who has paid, and from where.
constexpr std::string_view kPartyHeaders =
    "tegenrekening gegenkonto kontoname kontobezeichnung "
    "bezeichnung auftragskonto iban bic swift blz bank bankname branch product produkt name from who payer payor "
    "payee sender recipient beneficiary originator creditor customer client buyer kunde zahler empfanger partner "
    "counterparty party counter merchant holder owner user kontoinhaber inhaber zahlungsbeteiligter abweichender "
    "address street city town country adresse strasse ort land email mail phone no";
/// Headers of columns that say what kind of transfer it is. They can have a sign, but no status.
constexpr std::string_view kKindHeaders =
    "type typ tipo art umsatzart umsatztyp buchungsart transaktionsart transaktionstyp zahlungsart vorgang "
    "mutatiesoort soort code category subcategory kategorie unterkategorie categorie categoria method channel tag tags "
    "label operation operazione operacion tapahtumalaji";
/// Words that add nothing to a header or a label.
constexpr std::string_view kFillerWords = "transaction payment zahlung spending bank online of de di der d e";
/// Labels of money that comes in.
constexpr std::string_view kCreditWords =
    "credit credited cr crdt deposit in incoming inward inbound income received gutschrift gutschr eingang "
    "zahlungseingang einzahlung einnahme uberweisungsgutschrift haben bij recu accredito abono ingreso fpi bgc";
/// Labels of ways to pay, which have no direction.
constexpr std::string_view kMethodWords =
    "transfer wire ach sepa bacs chaps swift faster instant standing order chequ check cash giro uberweisung "
    "echtzeituberweisung daurauftrag overschrijving virement bonifico transferencia";

/// Whether the text has one of the `wanted` words, and otherwise only `allowed` ones and fillers.
bool consists_of(std::string_view text, std::string_view wanted, std::string_view allowed) {
  bool has_wanted = false;
  for (const std::string& word : words_in(text)) {
    if (sheet::is_among(word, wanted))
      has_wanted = true;
    else if (!is_digit(word[0]) && !sheet::is_among(word, allowed) && !sheet::is_among(word, kFillerWords))
      return false;
  }
  return has_wanted;
}

bool is_party_header(std::string_view header) {
  return consists_of(header, std::string(kAccountHeaders).append(" ").append(kPartyHeaders), "type");
}

bool is_blank_label(std::string_view text) { return text.empty() || text == "-"; }

bool is_label(std::string_view text) {
  constexpr std::size_t kMaxLabelBytes = 80;
  return text.size() <= kMaxLabelBytes && std::ranges::count_if(text, is_digit) <= 2;
}

/// A status can end with a code or a date, as in "Rejected (051)". A serial number does not begin with a word.
bool begins_with_label(std::string_view text) {
  constexpr std::size_t kShortestWord = 3;
  const std::string_view start = text.substr(0, text.find_first_of("0123456789"));
  return is_label(text) || (start.find(' ') != std::string_view::npos && start.find(' ') >= kShortestWord);
}

/// "Credit transfer" is the name of a method, also for money that leaves.
bool is_method_label(const std::string& text) {
  return consists_of(text, kMethodWords, {}) || letters_in(text).ends_with("credittransfer");
}

bool is_credit_label(const std::string& text) {
  return !is_method_label(text) && consists_of(text, kCreditWords, kMethodWords);
}

bool header_mentions_status(const std::string& header) {
  return letters_in(header).find("status") != std::string::npos ||
         std::ranges::any_of(words_in(header), [](const std::string& word) {
           return sheet::is_among(word, "state stato estado etat statut");
         });
}

/// A payment service lists a refund or a dispute in the row of the payment, whose status can still be "Paid".
bool mentions_refund(const std::string& text) {
  if (letters_in(text).find("refundable") != std::string::npos) return false;
  return std::ranges::any_of(
      sheet::split_at("refund disput chargeback revers returned erstatt rembours reembols rimbors", " "),
      [name = letters_in(text)](const std::string& part) { return name.find(part) != std::string::npos; });
}

/// Staff may accept one row that is marked as pending, refunded or a debit. That says nothing about the next one.
bool may_mean_booked(const std::string& label) {
  return is_label(label) && booking_status(label) != BookingStatus::not_booked && !suggests_debit(label) &&
         !mentions_refund(label) && !mentions_return(label);
}

std::string stored_form(std::string_view label) {
  std::string word;
  append_text(word, unicode::is_ascii(label) ? std::string(label) : unicode::normalized(label, unicode::Form::nfc));
  return word.empty() ? "-" : word;
}

/// Some banks number their statuses or their signs.
bool has_digit_codes(const ColumnEvidence& column) {
  return column.values.size() > 1 && column.values.size() <= 3 &&
         std::ranges::all_of(column.values, [](const std::string& text) { return text.size() <= 1 || text == "-1"; });
}

/// Labels repeat, and name no buyer or invoice. Rows that continue a transfer count too.
bool has_free_text(const ColumnEvidence& column, std::span<const sheet::SheetRow> body, const HouseFacts& house) {
  constexpr std::size_t kManyLabels = 12;
  constexpr std::size_t kSampledRows = 200;
  if (column.values.size() > kManyLabels && 2 * column.values.size() > body.size()) return true;
  if (!house.recognizes) return false;
  std::set<std::string_view> cells;
  for (const sheet::SheetRow& row : body.first(std::min(body.size(), kSampledRows)))
    cells.insert(row.cells.text(column.index));
  return std::ranges::any_of(cells, house.recognizes);
}

/// The rows whose amounts the running balance includes, in either order of the rows.
std::vector<bool> rows_in_balance(const std::vector<std::int64_t>& values, const ColumnEvidence* balance) {
  std::vector<bool> included(values.size());
  std::size_t last = values.size();
  long double between = 0;  // A hostile file could overflow an integer.
  for (std::size_t row = 0; balance && row < values.size(); ++row) {
    if (!balance->numbers[row]) {
      between += static_cast<long double>(values[row]);
      continue;
    }
    if (last < row) {
      const std::int64_t step = balance->number(row) - balance->number(last);
      const bool fits_oldest_first = static_cast<long double>(step - values[row]) == between;
      const bool fits_newest_first = static_cast<long double>(-step - values[last]) == between;
      if (fits_oldest_first || step == values[row]) included[row] = true;
      if (fits_newest_first || -step == values[last]) included[last] = true;
      for (std::size_t i = last + 1; i < row; ++i) included[i] = fits_oldest_first || fits_newest_first;
    }
    last = row;
    between = 0;
  }
  return included;
}

class LabelCheck {
 public:
  LabelCheck(const TableEvidence& table, const CsvLayout& layout, const AmountReading& reading)
      : table_(table),
        layout_(layout),
        reading_(reading),
        values_(reading.values(table)),
        is_in_balance_(rows_in_balance(values_, reading.balance)),
        has_signs_(reading.sign || reading.amounts.empty() || (reading.debit && reading.credit) ||
                   std::ranges::any_of(reading.amounts, [](const ColumnEvidence* one) { return one->negative > 0; })),
        has_status_(layout.has(Field::status) && !table.columns[layout.column_of(Field::status)].is_empty) {}

  LabelFindings run() const {
    LabelFindings found;
    for (const ColumnEvidence& column : table_.columns) check_column(column, found);
    // Without signs, only the header says which way the money went.
    if (const std::string header = unknown_amount_header(); !header.empty())
      for (std::size_t row = 0; row < values_.size(); ++row)
        if (values_[row] > 0 && !is_in_balance_[row]) found.unknown_words.try_emplace(table_.rows[row]->number, header);
    return found;
  }

 private:
  void check_column(const ColumnEvidence& column, LabelFindings& found) const {
    const CsvColumn& given = layout_.columns[column.index];
    const bool has_deductions = given.field == Field::none && !column.is_mapped &&
                                (mentions_refund(given.header) || may_be_deducted_fee(column));
    const std::set<std::string> unknown = has_deductions ? marks_of_deductions(column) : unknown_labels(column);
    const bool has_debit_word = given.field == Field::sign && given.is_mapped && !reading_.debit_word.empty();
    if (unknown.empty() && !has_debit_word && !given.marks_no_debit) return;
    for (std::size_t row = 0; row < values_.size(); ++row) {
      if (values_[row] <= 0) continue;
      const std::string label(table_.cell(row, column));
      const ledger::BankWord word{static_cast<std::uint32_t>(column.index + 1), stored_form(label)};
      if ((given.marks_no_debit || (has_debit_word && !unknown.contains(label))) && is_label(label) &&
          !given.credit_words.contains(word.word))
        found.credit_words.push_back(word);
      if (!unknown.contains(label)) continue;
      const std::size_t number = table_.rows[row]->number;
      std::string& text = found.unknown_words[number];
      if (!text.empty()) text += ',';
      append_text(text, (given.header.empty() ? std::to_string(word.column) : given.header) + ": " + word.word);
      if (!has_deductions && !mentions_refund(given.header) && may_mean_booked(label))
        found.new_words[number].push_back(word);
    }
  }

  std::string unknown_amount_header() const {
    if (has_signs_ || reading_.balance != nullptr || !reading_.amounts.front()->is_unknown()) return {};
    return layout_.columns[reading_.amounts.front()->index].header;
  }

  /// The labels of the credits in one column, and whether the balance includes a credit with that label.
  using CreditLabels = std::map<std::string, bool>;

  std::set<std::string> unknown_labels(const ColumnEvidence& column) const {
    const Field field = layout_.columns[column.index].field;
    const bool is_unused = column.has_labels && (field == Field::none || field == Field::text);
    if (!is_unused && field != Field::status && field != Field::sign) return {};
    CreditLabels labels;
    for (std::size_t row = 0; row < values_.size(); ++row)
      if (values_[row] > 0) {
        bool& is_included = labels[std::string(table_.cell(row, column))];
        is_included = is_included || is_in_balance_[row];
      }
    std::set<std::string> unknown;
    for (const auto& [label, is_in_balance] : labels) {
      const bool is_doubtful = field == Field::status ? booking_status(label) == BookingStatus::unknown
                               : field == Field::sign ? !is_in_balance && is_unknown_sign(column, label, labels)
                                                      : (column.may_be_status || is_label(label)) &&
                                                            ((!is_in_balance && may_mark_debit(column, label)) ||
                                                             may_mark_unbooked(column, label, labels));
      if (is_doubtful && !layout_.columns[column.index].booked_words.contains(stored_form(label)))
        unknown.insert(label);
    }
    return unknown;
  }

  /// Whether the column has fees, and nothing shows that the amounts are net. Subtracting them on a guess would change
  /// the keys of booked lines.
  bool may_be_deducted_fee(const ColumnEvidence& column) const {
    if (column.numbers.empty() || reading_.amounts.empty() || reading_.confirmed_steps > 0) return false;
    const auto mentions = [this](const ColumnEvidence& one, std::string_view words) {
      return std::ranges::any_of(words_in(layout_.columns[one.index].header),
                                 [words](const std::string& word) { return sheet::is_among(word, words); });
    };
    return (column.meaning.field == Field::fee || mentions(column, "fee fees")) &&
           !mentions(*reading_.amounts.front(), "net netto neto netamount after");
  }

  std::set<std::string> marks_of_deductions(const ColumnEvidence& column) const {
    std::set<std::string> marks;
    for (std::size_t row = 0; row < values_.size(); ++row)
      if (const std::string_view text = table_.cell(row, column);
          !is_blank_label(text) && parse_amount(text) != 0 &&
          !sheet::is_among(letters_in(text), "n no false none na nein non notrefunded norefund notdisputed nodispute"))
        marks.emplace(text);
    return marks;
  }

  /// One word for debits does not show that all other words mark credits.
  bool is_unknown_sign(const ColumnEvidence& column, const std::string& label, const CreditLabels& labels) const {
    if (reading_.debit_word.empty() || sign_of_marker(label) > 0 || is_credit_label(label)) return false;
    const CsvColumn& given = layout_.columns[column.index];
    if (given.credit_words.contains(stored_form(label))) return false;
    return labels.size() > 1 || given.has_stored_mapping || (!column.is_mapped && !is_blank_label(label));
  }

  bool may_mark_debit(const ColumnEvidence& column, const std::string& label) const {
    const CsvColumn& given = layout_.columns[column.index];
    if (given.marks_no_debit || given.credit_words.contains(stored_form(label))) return false;
    if (has_signs_) return column.may_be_sign && label != "-" && sign_of_marker(label) < 0;
    if (!column.may_be_sign) return label != "-" && suggests_debit(label);
    if (is_credit_label(label)) return false;
    // Beside any other label, a method or an empty cell may be what marks the debits.
    const auto is_neutral = [](const std::string& one) {
      return is_blank_label(one) || !is_label(one) || is_method_label(one);
    };
    return !std::ranges::all_of(column.values, is_neutral);
  }

  bool may_mark_unbooked(const ColumnEvidence& column, const std::string& label, const CreditLabels& labels) const {
    // Some banks include pending rows in the balance, so it explains only a label that all credits have.
    if (labels.size() == 1 && labels.begin()->second) return false;
    if (const BookingStatus status = booking_status(label); status != BookingStatus::unknown)
      return status == BookingStatus::not_booked;
    if (!column.may_be_status || is_credit_label(label) || is_method_label(label)) return false;
    if (column.values.size() > 1 && std::ranges::all_of(column.values, sign_of_marker)) return false;
    // Beside "Credit" and "Debit", a third word such as "Memo" marks a row that moves no money.
    const auto is_direction = [](const std::string& one) { return one.size() > 2 && sign_of_marker(one) != 0; };
    if (std::ranges::any_of(column.values, is_direction)) return true;
    return !has_status_ || header_mentions_status(layout_.columns[column.index].header);
  }

  const TableEvidence& table_;
  const CsvLayout& layout_;
  const AmountReading& reading_;
  std::vector<std::int64_t> values_;
  std::vector<bool> is_in_balance_;
  bool has_signs_;   ///< Something else tells the debits from the credits.
  bool has_status_;  ///< Another column has the status.
};

}  // namespace

void judge_labels(ColumnEvidence& column, const CsvColumn& given, std::span<const sheet::SheetRow> body,
                  const HouseFacts& house) {
  const Field field = column.meaning.field;
  const bool is_filler = column.values == std::set<std::string>{"*"};
  if (column.is_mapped || column.is_empty || is_filler || column.has_dates || column.has_currencies ||
      (field != Field::none && field != Field::text) || std::ranges::none_of(column.values, begins_with_label) ||
      (!column.numbers.empty() && !has_digit_codes(column)))
    return;
  const bool mentions_status = header_mentions_status(given.header);
  const bool is_kind = consists_of(given.header, kKindHeaders, {});
  // A code can be anything, unlike an ID, a rate or a fee.
  const bool is_incidental = column.is_incidental && !letters_in(given.header).ends_with("code");
  if (!mentions_status && !is_kind && (is_incidental || column.is_original || is_party_header(given.header))) return;
  column.has_labels = true;
  if (!mentions_status && (field == Field::text || has_free_text(column, body, house))) return;
  column.may_be_sign = true;
  column.may_be_status = !is_kind;
}

bool resembles_signs(const ColumnEvidence& column, std::size_t rows) {
  const auto is_one_word = [](const std::string& text) { return words_in(text).size() == 1; };
  return column.may_be_sign && std::ranges::none_of(column.values, is_method_label) &&
         !std::ranges::all_of(column.values, is_credit_label) &&
         (rows > column.values.size() || std::ranges::all_of(column.values, is_one_word));
}

bool is_account_label(std::string_view text) { return consists_of(text, kAccountHeaders, "name no nr number"); }

Result<ledger::BankWord> parse_booked_word(const CsvLayout& layout, const std::string& text) {
  const std::size_t equals = text.find('=');
  if (equals == std::string::npos || equals + 1 == text.size())
    return fail("invalid word " + gavel::quoted(text) + ": expected COLUMN=WORD, or COLUMN=- for an empty cell");
  const auto mapping = parse_mapping(layout, text.substr(0, equals) + "=none");
  if (!mapping) return fail(mapping.error().message);
  const std::string word = stored_form(text.substr(equals + 1));
  if (!may_mean_booked(word) || mentions_refund(layout.columns[mapping->column].header))
    return fail(gavel::quoted(text) +
                " cannot be confirmed for all lines, because it may mark pending, refunded or outgoing money. Accept "
                "single lines instead");
  return ledger::BankWord{static_cast<std::uint32_t>(mapping->column + 1), word};
}

void add_stored_words(CsvLayout& layout, const std::vector<sheet::SheetRow>& rows, const ReadOptions& options) {
  for (const std::string& text : std::span(options.columns).first(options.stored.mappings))
    if (const auto mapping = parse_mapping(layout, text)) layout.columns[mapping->column].has_stored_mapping = true;
  for (std::size_t i = 0; i < layout.columns.size(); ++i) {
    CsvColumn& column = layout.columns[i];
    for (const ledger::BankWord& one : options.stored.booked_words)
      if (one.column == i + 1) column.booked_words.insert(one.word);
    column.credit_words = column.booked_words;
    for (const ledger::BankWord& one : options.stored.credit_words)
      if (one.column == i + 1) column.credit_words.insert(one.word);
    if (column.credit_words.empty() || column.is_mapped || column.marks_no_debit) continue;
    column.marks_no_debit =
        std::ranges::all_of(std::span(rows).subspan(layout.first_row), [&](const sheet::SheetRow& row) {
          return column.credit_words.contains(stored_form(row.cells.text(i))) || !looks_like_transfer(row);
        });
  }
}

LabelFindings check_labels(const TableEvidence& table, const CsvLayout& layout, const AmountReading& reading) {
  return LabelCheck(table, layout, reading).run();
}

}  // namespace gavel::bank
