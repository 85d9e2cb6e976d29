// A bank's CSV export. A row that may be a transfer but cannot be read fails the whole file.
#include <algorithm>
#include <map>
#include <span>

#include "client/office/bank/csv_layout.hpp"
#include "client/office/bank/readers.hpp"
#include "client/office/bank/values.hpp"
#include "client/print/output.hpp"
#include "client/sheet/text_file.hpp"
#include "common/text/text.hpp"

namespace gavel::bank {
namespace {

constexpr std::array kAmountFields{Field::amount, Field::credit, Field::debit};
constexpr std::string_view kOpeningLabels =
    "openingbalance beginningbalance beginningbalanceasof startingbalance previousbalance balancebroughtforward "
    "anfangssaldo "
    "alterkontostand letzterkontostand altersaldo beginsaldo soldeinitial anciensolde saldoinicial saldoiniziale";
constexpr std::string_view kClosingLabels =
    "closingbalance endingbalance endingbalanceasof balancecarriedforward endsaldo schlusssaldo neurkontostand "
    "neursaldo "
    "kontostand kontostandvom kontostandam eindsaldo soldeau soldefinal nouveausolde saldofinal saldofinale";

bool means_not_booked(std::string_view status) {
  return std::ranges::any_of(words_in(status), [](const std::string& word) {
    return sheet::is_among(
        word,
        "pending pdng processing scheduled reserved declined denied rejected failed reverted cancelled canceled "
        "vorgemerkt offen ausstehend abgelehnt storniert attente pendiente reserverat reservert gereserveerd");
  });
}

/// CSV has no mark for a returned transfer, so the bank's wording must tell.
bool mentions_return(std::string_view text) {
  return std::ranges::any_of(words_in(text), [](const std::string& word) {
    return sheet::is_among(word,
                           "return returned reversal reversed recall unpaid ruckbuchung ruckuberweisung "
                           "rucklastschrift ruckruf storno retoure retour terugboking rejet devolucion");
  });
}

bool has_digit(std::string_view text) { return text.find_first_of("0123456789") != std::string_view::npos; }

/// An account's lines, with the balance after each of them.
struct CsvAccount {
  AccountStatement statement = {};
  std::vector<std::optional<std::int64_t>> balances = {};

  void derive_balances(bool newest_first) {
    std::int64_t sum = 0;
    std::vector<std::int64_t> openings;  // What each balance implies.
    for (std::size_t i = 0; i < balances.size(); ++i) {
      const std::size_t row = newest_first ? balances.size() - 1 - i : i;
      sum += statement.lines[row].amount.minor;
      if (const auto balance = balances[row]) openings.push_back(*balance - sum);
    }
    if (openings.size() < 2) return;
    statement.opening = openings.front();
    statement.closing = openings.back() + sum;
  }
};

class CsvStatementReader {
 public:
  CsvStatementReader(const std::vector<sheet::SheetRow>& rows, const CsvLayout& layout, StatementFile& file)
      : titles_(rows.data(), layout.first_row - (layout.has_header ? 1 : 0)),
        body_(std::span(rows).subspan(layout.first_row)),
        layout_(layout),
        file_(file) {}

  Result<void> read(const ReadOptions& options) {
    currency_ = currency_of_file();
    if (!currency_) currency_ = currency_in(options.currency);
    decimal_mark_ = options.decimal_mark.empty() ? detect_decimal_mark() : options.decimal_mark == "comma" ? ',' : '.';
    date_order_ = options.date_order.empty() ? detect_date_order() : options.date_order;
    for (const sheet::SheetRow& row : titles_) read_balance(row);
    for (const sheet::SheetRow& row : body_) {
      if (const auto done = read_row(row); !done)
        return fail("row " + std::to_string(row.number) + ": " + done.error().message);
      if (lines_ > kMaxFileLines) return too_many_lines();
    }
    if (!incomplete_.empty())
      file_.remarks.push_back("skipped " + cli::plural(incomplete_.size(), "row") +
                              " without a date or an amount, starting with row " + std::to_string(incomplete_.front()));
    for (auto& [name, account] : accounts_) {
      AccountStatement& statement = account.statement;
      const Day span = statement.lines.back().day - statement.lines.front().day;
      account.derive_balances(span < 0);
      if (span == 0 && statement.difference() != 0) account.derive_balances(true);
      if (accounts_.size() == 1 && opening_ && closing_) {
        statement.opening = opening_;
        statement.closing = closing_;
      }
      file_.statements.push_back(std::move(statement));
    }
    return {};
  }

 private:
  std::optional<Currency> currency_of_row(const sheet::SheetRow& row) const {
    for (const Field field : {Field::currency, Field::amount, Field::credit, Field::debit})
      if (const auto currency = currency_in(layout_.cell(row, field))) return currency;
    return {};
  }

  std::optional<Currency> currency_of_file() const {
    for (const Field field : {Field::amount, Field::credit, Field::balance})
      if (layout_.has(field))
        if (const auto currency = currency_in(layout_.columns[layout_.column_of(field)].header)) return currency;
    for (const sheet::SheetRow& row : body_)
      if (const auto currency = currency_of_row(row)) return currency;
    for (const sheet::SheetRow& row : titles_)
      for (const std::size_t column : row.cells.filled())
        if (const std::string_view text = row.cells.text(column); text.size() == 3 || parse_amount(text))
          if (const auto currency = currency_in(text)) return currency;
    return {};
  }

  char detect_decimal_mark() const {
    for (const sheet::SheetRow& row : body_)
      for (const Field field : {Field::amount, Field::credit, Field::debit, Field::balance})
        if (const char mark = decimal_mark_in(layout_.cell(row, field));
            mark != 0 && is_date(layout_.cell(row, Field::date)))
          return mark;
    return 0;
  }

  /// If every date is valid in both orders, the currency's usual order applies, unless it spreads the dates much wider.
  std::string detect_date_order() {
    const bool is_american = currency_ && sheet::is_among(std::string(currency_->code()), "USD CAD PHP");
    const char* usual = is_american ? "mdy" : "dmy";
    const char* other = is_american ? "dmy" : "mdy";
    std::vector<Day> usual_days;
    std::vector<Day> other_days;
    std::string_view example;
    for (const sheet::SheetRow& row : body_) {
      const std::string_view text = layout_.cell(row, Field::date);
      const auto first = parse_day(text, usual);
      const auto second = parse_day(text, other);
      if (!first && !second) continue;
      if (!first || !second) return first ? usual : other;
      if (text.find('.') < 3 || text.find('-') == 4) return "dmy";
      usual_days.push_back(*first);
      other_days.push_back(*second);
      if (first != second) example = text;
    }
    if (example.empty()) return usual;
    const auto spread = [](const std::vector<Day>& days) { return std::ranges::max(days) - std::ranges::min(days); };
    const char* order = 4 * spread(other_days) < spread(usual_days) ? other : usual;
    file_.remarks.push_back("the date " + gavel::quoted(example) + " is read as " +
                            print_day(parse_day(example, order).value_or(0)) +
                            ". If that is wrong, set the date order");
    return order;
  }

  /// Returns whether the row states the opening or the closing balance, and has no other text.
  bool read_balance(const sheet::SheetRow& row) {
    std::string label;
    std::optional<std::int64_t> balance;
    bool is_debit = false;
    for (const std::size_t column : row.cells.filled()) {
      const std::string_view text = row.cells.text(column);
      if (is_date(text) || (text.size() == 3 && currency_in(text))) continue;
      if (const auto amount = parse_amount(text, currency_.value_or(Currency()), decimal_mark_))
        balance = amount;
      else if (const int sign = sign_of_marker(text); sign != 0)
        is_debit = sign < 0 && text != "-";
      else
        label += letters_in(text);
    }
    const bool is_opening = sheet::is_among(label, kOpeningLabels);
    if (!balance || (!is_opening && !sheet::is_among(label, kClosingLabels))) return false;
    (is_opening ? opening_ : closing_) = is_debit ? -std::abs(*balance) : *balance;
    return true;
  }

  Result<std::int64_t> amount_of(const sheet::SheetRow& row, Currency currency) const {
    std::map<Field, std::int64_t> values;
    for (const Field field : kAmountFields) {
      const std::string_view text = layout_.cell(row, field);
      if (text.empty() || text == "-") continue;
      const auto value = parse_amount(text, currency, decimal_mark_);
      if (!value)
        return fail(gavel::quoted(text) + " is not an amount in " + std::string(currency.code()) +
                    ". Check the columns and the decimal mark");
      values[field] = *value;
    }
    if (values.empty()) return fail("the amount is missing. Check the columns, or download the statement again");
    if (values[Field::credit] != 0 || values[Field::debit] != 0)
      return values[Field::credit] - std::abs(values[Field::debit]);
    const std::int64_t amount = values[Field::amount];
    if (!layout_.has(Field::sign) || amount <= 0) return amount;
    const std::string_view marker = layout_.cell(row, Field::sign);
    if (sign_of_marker(marker) == 0)
      return fail(gavel::quoted(marker) + " marks neither a credit nor a debit. Check the columns");
    return sign_of_marker(marker) * amount;
  }

  /// A separator outside quotes shifts the later cells. That is harmless only inside a text at the end of the row.
  bool has_shifted_cells(const sheet::SheetRow& row) const {
    if (row.cells.size() <= layout_.columns.size() || row.cells.filled().back() < layout_.columns.size()) return false;
    return layout_.columns.back().field != Field::text || parse_amount(row.cells.text(layout_.columns.size() - 1));
  }

  Result<void> read_row(const sheet::SheetRow& row) {
    if (!row.fault.empty()) return fail(row.fault);
    const std::string_view date = layout_.cell(row, Field::date);
    const auto day = parse_day(date, date_order_);
    const bool has_amount =
        std::ranges::any_of(kAmountFields, [&](Field field) { return has_digit(layout_.cell(row, field)); });
    const bool is_at_edge = &row - &body_.front() < 2 || &body_.back() - &row < 2;
    if ((!day || !has_amount || is_at_edge) && read_balance(row)) return {};
    if (!has_amount && !day) return {};
    if (means_not_booked(layout_.cell(row, Field::status)) || (!day && means_not_booked(date))) {
      ++file_.pending;
      return {};
    }
    if (day && !is_note(row)) return add_line(row, *day);
    if (!day && !date.empty() && is_digit(date[0]))
      return fail(gavel::quoted(date) + " is not a date. Check the columns and the date order");
    incomplete_.push_back(row.number);
    return {};
  }

  /// Whether the row is complete, and its amounts are empty.
  bool is_note(const sheet::SheetRow& row) const {
    return row.cells.size() + 1 >= layout_.columns.size() &&
           std::ranges::all_of(kAmountFields, [&](Field field) { return layout_.cell(row, field).empty(); });
  }

  Result<void> add_line(const sheet::SheetRow& row, Day day) {
    if (has_shifted_cells(row))
      return fail("there are more cells than columns. Download the statement again, and import it unchanged");
    auto currency = currency_of_row(row);
    if (const std::string_view code = layout_.cell(row, Field::currency); !currency && !code.empty() && code != "$")
      return fail(gavel::quoted(code) + " is not a currency code. Check the columns");
    if (!currency) currency = currency_;
    if (!currency) return fail("the file names no currency. Enter it in the import options, or use --currency");
    const auto amount = amount_of(row, *currency);
    if (!amount) return fail(amount.error().message);
    const std::int64_t fee = parse_amount(layout_.cell(row, Field::fee), *currency, decimal_mark_).value_or(0);
    Line line{day, {*amount - std::abs(fee), *currency}};
    append_text(line.name, layout_.cell(row, Field::name));
    for (const std::size_t column : row.cells.filled())
      if (column >= layout_.columns.size() || layout_.columns[column].field == Field::text)
        append_text(line.text, row.cells.text(column));
    line.is_return = *amount < 0 && mentions_return(line.text);
    std::string number;
    append_text(number, layout_.cell(row, Field::account));
    CsvAccount& account = accounts_[{number, *currency}];
    account.statement.account = number;
    account.statement.currency = *currency;
    account.statement.lines.push_back(std::move(line));
    account.balances.push_back(parse_amount(layout_.cell(row, Field::balance), *currency, decimal_mark_));
    ++lines_;
    return {};
  }

  std::span<const sheet::SheetRow> titles_;
  std::span<const sheet::SheetRow> body_;
  const CsvLayout& layout_;
  StatementFile& file_;
  std::optional<Currency> currency_;
  char decimal_mark_ = 0;
  std::string date_order_;
  std::optional<std::int64_t> opening_;
  std::optional<std::int64_t> closing_;
  std::map<std::pair<std::string, Currency>, CsvAccount> accounts_;
  std::size_t lines_ = 0;
  std::vector<std::size_t> incomplete_;  ///< The rows that have only a date or only an amount.
};

Result<void> check_read_options(const ReadOptions& options) {
  if (!options.currency.empty() && !Currency::parse(options.currency))
    return fail("invalid currency " + gavel::quoted(options.currency) + ": expected a code such as EUR");
  if (!options.date_order.empty() && !sheet::is_among(options.date_order, "dmy mdy ymd"))
    return fail("invalid date order: expected dmy, mdy or ymd");
  if (!options.decimal_mark.empty() && !sheet::is_among(options.decimal_mark, "comma point"))
    return fail("invalid decimal mark: expected comma or point");
  return {};
}

}  // namespace

Result<void> read_bank_csv(BytesView bytes, const ReadOptions& options, StatementFile& file) {
  if (auto valid = check_read_options(options); !valid) return valid;
  const auto text = sheet::decode_text(bytes, options.encoding);
  if (!text) return fail(text.error().message);
  const sheet::Sheet table = sheet::read_csv(text->utf8, detect_separator(text->utf8));
  if (table.lines.size() > kMaxFileLines + sheet::kMostTitleLines) return too_many_lines();
  if (!table.fault.empty())
    return std::ranges::count(text->utf8, '\n') > std::ptrdiff_t{kMaxFileLines} ? too_many_lines() : fail(table.fault);
  CsvLayout layout = detect_layout(table.lines);
  file.columns = layout.columns;
  for (const std::string& mapping : options.columns)
    if (auto corrected = correct_layout(layout, mapping); !corrected) return corrected;
  file.columns = layout.columns;
  if (!layout.has(Field::date) || (!layout.has(Field::amount) && !layout.has(Field::credit)))
    return fail(std::string("found no column with the ") + (layout.has(Field::date) ? "amount" : "date") +
                ". Map the columns, or download the statement as CAMT.053");
  if (layout.has_guessed_sides && options.columns.empty())
    file.remarks.emplace_back("the file does not say which column has the credits. Check the signs of the amounts");
  return CsvStatementReader(table.lines, layout, file).read(options);
}

}  // namespace gavel::bank
