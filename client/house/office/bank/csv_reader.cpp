// A bank's CSV export. A row that may be a transfer but cannot be read fails the whole file.
#include <algorithm>
#include <map>
#include <span>
#include <utility>

#include "client/house/office/bank/csv_choices.hpp"
#include "client/house/office/bank/csv_evidence.hpp"
#include "client/house/office/bank/csv_labels.hpp"
#include "client/house/office/bank/csv_sections.hpp"
#include "client/house/office/bank/readers.hpp"
#include "client/house/office/bank/values.hpp"
#include "client/house/sheet/cancellation.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/print/output.hpp"
#include "common/text/house/bank_details.hpp"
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

/// Whether an amount has a sign such as "$" or "kr" that this currency does not use.
bool contradicts(std::string_view amount, Currency currency) {
  constexpr std::array<std::pair<std::string_view, std::string_view>, 12> kSigns{
      {{"US$", "USD"},
       {"R$", "BRL"},
       {"A$", "AUD"},
       {"C$", "CAD"},
       {"$", "USD CAD AUD NZD SGD HKD TWD MXN ARS CLP COP"},
       {"kr", "SEK NOK DKK ISK"},
       {"zł", "PLN"},
       {"Kč", "CZK"},
       {"Ft", "HUF"},
       {"Fr", "CHF"},
       {"¥", "JPY CNY"},
       {"Rs", "INR PKR LKR NPR"}}};
  for (const auto& [sign, codes] : kSigns)
    if (amount.find(sign) != std::string_view::npos) return codes.find(currency.code()) == std::string_view::npos;
  return std::ranges::any_of(sheet::split_at(amount, " ()+-.,'0123456789"), [currency](const std::string& sign) {
    return sheet::names_currency(sign) &&
           parse_money("1 " + sign, currency).value_or(Money{0, currency}).currency != currency;
  });
}

/// Also reads a code in lower case, and the old code of the rouble.
std::optional<Currency> currency_of_code(std::string code) {
  if (code.size() == 3)
    for (char& c : code) c = is_letter(c) ? static_cast<char>(c & ~' ') : c;
  return currency_in(code == "RUR" ? "RUB" : code);
}

bool has_digit(std::string_view text) { return text.find_first_of("0123456789") != std::string_view::npos; }

std::optional<std::string> iban_in_title(std::string text) {
  std::erase(text, ' ');
  if (text.starts_with("IBAN")) text.erase(0, 4);
  const bool starts_like_one =
      text.size() > 4 && is_letter(text[0]) && is_letter(text[1]) && is_digit(text[2]) && is_digit(text[3]);
  if (!starts_like_one || people::is_mistyped_iban(text)) return {};
  return text;
}

/// The account number in a title such as "Account number: 12-345678", or in the cell after such a label.
std::optional<std::string> account_in_title(const sheet::SheetRow& row) {
  constexpr std::size_t kMinAccountDigits = 4;
  bool follows_label = false;
  for (const std::size_t column : row.cells.filled())
    for (std::string part : sheet::split_at(row.cells.text(column), ":/,()")) {
      if (!std::exchange(follows_label, !has_digit(part) && is_account_label(part))) continue;
      std::erase_if(part, [](char c) { return !is_digit(c); });
      if (part.size() >= kMinAccountDigits) return part;
    }
  return {};
}

/// Whether the row has the label of a total or a balance. Outside the column of dates, the label must be its only text,
/// because a payee can have a name such as "Total Antiques".
bool is_labelled_total(const sheet::SheetRow& row, std::string_view date) {
  const auto names_total = [](const std::string& word) {
    return sheet::is_among(word,
                           "total totals subtotal sum turnover available summe summen gesamt gesamtsumme gesamtbetrag "
                           "zwischensumme tagessaldo totaal totale totaux summa brought carried saldovortrag "
                           "crediteur debiteur contabile poczatkowe koncowe");
  };
  const auto fits_label = [&](const std::string& word) {
    return names_total(word) || sign_of_marker(word) != 0 ||
           sheet::is_among(
               word,
               "grand sub net daily page of for the period amount balance money paid debits credits deposits "
               "withdrawals payments transactions der umsatze buchungen gutschriften belastungen eingange "
               "ausgange einnahmen ausgaben des mouvements operations forward at end entries saldo solde au iniziale "
               "finale euro movimenti movimientos");
  };
  if (is_account_label(date)) return true;
  for (const std::string& word : words_in(date))
    if (names_total(word) || sheet::is_among(word, "balance count number saldo kontostand anzahl solde")) return true;
  std::vector<std::string> words;
  for (const std::size_t column : row.cells.filled())
    if (const std::string_view text = row.cells.text(column); !parse_amount(text) && !Currency::parse(text))
      words.append_range(words_in(text));
  // These labels have a date or a count. Any other number may be a transfer's reference.
  if (std::ranges::contains(words, "solde") || std::ranges::contains(words, "entries")) std::erase_if(words, has_digit);
  return std::ranges::any_of(words, names_total) && std::ranges::all_of(words, fits_label);
}

/// A cell such as "Pending" or "PENDING - Shop". Other words for that status also start texts, as in "Processing fee".
bool has_pending_mark(const sheet::SheetRow& row) {
  return std::ranges::any_of(row.cells.filled(), [&row](std::size_t column) {
    const std::string_view text = row.cells.text(column);
    return sheet::is_among(letters_in(text.substr(0, text.find_first_of(":-"))), "pending vorgemerkt umsatzvorgemerkt");
  });
}

/// An account's lines, with the balance after each of them.
struct CsvAccount {
  AccountStatement statement = {};
  std::vector<std::optional<std::int64_t>> balances = {};
  std::vector<const sheet::SheetRow*> rows = {};

  bool has_label(std::size_t line, std::string_view labels) const {
    const sheet::PackedCells& cells = rows[line]->cells;
    return statement.lines[line].name.empty() && std::ranges::any_of(cells.filled(), [&](std::size_t column) {
             return sheet::is_among(letters_in(cells.text(column)), labels);
           });
  }

  /// Some banks write balances and totals like transfers. A payer could use such a label too, so both ends of the
  /// statement must have one. Returns how many lines it removes.
  std::size_t remove_summary_lines() {
    std::vector<Line>& lines = statement.lines;
    if (!has_label(0, kOpeningLabels) && !has_label(0, "algsaldo sakumaatlikums likutispradziai saldoanterior"))
      return 0;
    while (lines.size() > 1) {
      const std::size_t last = lines.size() - 1;
      if (!statement.closing &&
          (has_label(last, kClosingLabels) || has_label(last, "loppsaldo beiguatlikums likutispabaigai saldo")))
        statement.closing = lines.back().amount.minor;
      else if (!has_label(last, "turnover kaive apgrozijums apyvarta"))
        break;
      lines.pop_back();
    }
    if (lines.size() == rows.size()) return 0;
    statement.opening = lines.front().amount.minor;
    lines.erase(lines.begin());
    balances.clear();
    return rows.size() - lines.size();
  }

  void derive_balances(bool newest_first) {
    std::int64_t sum = 0;
    std::vector<std::int64_t> openings;  // What each balance implies.
    for (std::size_t i = 0; i < balances.size(); ++i) {
      const std::size_t row = newest_first ? balances.size() - 1 - i : i;
      sum += statement.lines[row].amount_with_fee().minor;
      if (const auto balance = balances[row]) openings.push_back(*balance - sum);
    }
    if (openings.size() < 2) return;
    statement.opening = openings.front();
    statement.closing = openings.back() + sum;
  }
};

class CsvStatementReader {
 public:
  /// The keys and sources of the lines come from `key_layout`, and everything else from `layout`.
  CsvStatementReader(const std::vector<sheet::SheetRow>& rows, const CsvLayout& layout, const CsvLayout& key_layout,
                     StatementFile& file)
      : titles_(rows.data(), layout.first_row - (layout.has_header ? 1 : 0)),
        body_(std::span(rows).subspan(layout.first_row)),
        layout_(layout),
        key_layout_(key_layout),
        file_(file),
        sections_(find_sections(rows, layout)) {
    for (const CsvColumn& column : key_layout.columns)
      key_fields_ += kFieldNames[static_cast<std::size_t>(column.field)];
    for (std::size_t i = 0; i < layout.columns.size(); ++i)
      if (std::ranges::count(kAmountFields, layout.columns[i].field) > 0)
        money_columns_.emplace(i, currency_of_header(layout.columns[i].header));
      else if (layout.columns[i].field == Field::none && names_fee(layout.columns[i].header))
        unused_fee_columns_.push_back(i);
  }

  /// Notes the accounts and the likely currency, so that even an unreadable file finds its stored layout.
  void note_origin(const ReadOptions& options, const HouseFacts& house) {
    if (const auto currency = usual_currency(options, house)) file_.currencies.emplace(currency->code());
    for (const sheet::SheetRow& row : body_) {
      std::string account;
      append_text(account, layout_.cell(row, Field::account));
      if (!account.empty() && !file_.accounts.contains(account) && looks_like_transfer(row))
        file_.accounts.insert(account);
    }
    for (const sheet::SheetRow& row : titles_)
      for (const std::size_t column : row.cells.filled())
        for (const std::string& part : sheet::split_at(row.cells.text(column), ":/,()"))
          if (const auto iban = iban_in_title(part)) file_.accounts.insert(*iban);
    for (const sheet::SheetRow& row : titles_)
      if (const auto number = account_in_title(row); number && file_.accounts.empty()) file_.accounts.insert(*number);
  }

  Result<void> read(const ReadOptions& options, const HouseFacts& house) {
    if (sections_.other_table != 0)
      return fail(
          "row " + std::to_string(sections_.other_table) +
          " starts a table with other columns. Download each account separately, or save each table as its own file");
    if (sections_.earlier_table != 0)
      file_.warnings.push_back("skipped the table that starts in row " + std::to_string(sections_.earlier_table) +
                               ". If it has booked transfers, save it as its own file");
    currency_ = usual_currency(options, house);
    if (auto chosen = choose_unit(options); !chosen) return chosen;
    date_order_ = options.date_order;
    for (const sheet::SheetRow& row : titles_) read_balance(row);
    for (const sheet::SheetRow& row : body_) {
      sheet::stop_if_cancelled();
      if (const auto done = read_row(row); !done)
        return fail("row " + std::to_string(row.number) + ": " + done.error().message);
      if (lines_ > kMaxFileLines) return too_many_lines();
    }
    finish_line();
    if (lines_ == 0 && unread_date_ != nullptr)
      return fail("row " + std::to_string(unread_date_->number) + ": " + not_a_date(*unread_date_));
    warn_of_opposite_debits();
    if (continued_ > 0)
      file_.remarks.push_back("added the text of " + cli::plural(continued_, "row") +
                              " without an amount to the transfer above");
    if (!incomplete_.empty())
      file_.remarks.push_back("skipped " + cli::plural(incomplete_.size(), "row") +
                              " without a date or an amount, starting with row " + std::to_string(incomplete_.front()));
    file_.currencies.clear();
    for (auto& [name, account] : accounts_) {
      file_.currencies.emplace(name.second.code());
      AccountStatement& statement = account.statement;
      const Day span = statement.lines.back().day - statement.lines.front().day;
      if (const std::size_t removed = account.remove_summary_lines(); removed > 0)
        file_.remarks.push_back("skipped " + cli::plural(removed, "row") + " with a balance or a total");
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
  std::optional<Currency> usual_currency(const ReadOptions& options, const HouseFacts& house) const {
    if (const auto named = currency_of_file()) return named;
    if (const auto given = currency_in(options.currency)) return given;
    return house.currency && may_be_in(*house.currency) ? house.currency : std::nullopt;
  }

  Result<void> choose_unit(const ReadOptions& options) {
    const std::string& wanted = options.decimal_mark;
    is_in_cents_ = wanted == "cents";
    decimal_mark_ = detect_decimal_mark({Field::amount, Field::credit, Field::debit, Field::balance});
    file_.may_be_in_cents = wanted.empty() && decimal_mark_ == 0 && currency_ && currency_->scale() > 1 &&
                            std::ranges::any_of(body_, looks_like_transfer);
    if (options.stored.has_decimal_mark && is_in_cents_ &&
        detect_decimal_mark({Field::amount, Field::credit, Field::debit}) != 0)
      return fail(
          "the stored layout has amounts in cents, but this file has decimals. Choose how to read them in the import "
          "options, or use --decimal");
    // A stored mark may only have meant that whole numbers are not cents, so a mark that the file proves outranks it.
    if (!wanted.empty() && !is_in_cents_ && (decimal_mark_ == 0 || !options.stored.has_decimal_mark))
      decimal_mark_ = wanted == "comma" ? ',' : '.';
    return {};
  }

  std::optional<Currency> currency_of_row(const sheet::SheetRow& row) const {
    if (const auto currency = currency_of_code(std::string(layout_.cell(row, Field::currency)))) return currency;
    for (const auto& [column, of_header] : money_columns_) {
      const std::string_view text = row.cells.text(column);
      if (const auto currency = currency_in(text)) return currency;
      if (of_header && text.find_first_of("123456789") != std::string_view::npos) return of_header;
    }
    return {};
  }

  /// Whether nothing in a file without a currency code hints at another currency.
  bool may_be_in(Currency currency) const {
    for (const sheet::SheetRow& row : titles_)
      for (const std::size_t column : row.cells.filled())
        if (currency_in(row.cells.text(column)).value_or(currency) != currency) return false;
    for (const auto& [column, of_header] : money_columns_) {
      if (layout_.columns[column].header.find('$') != std::string::npos && contradicts("$", currency)) return false;
      for (const std::string& word : sheet::split_at(layout_.columns[column].header, " ()[]_,"))
        if (currency_of_code(word).value_or(currency) != currency ||
            (parse_amount("1 " + word) && contradicts(word, currency)))
          return false;
      for (const sheet::SheetRow& row : body_)
        if (contradicts(row.cells.text(column), currency) || contradicts(layout_.cell(row, Field::currency), currency))
          return false;
    }
    // choose_reading has already judged the columns of regular codes.
    return std::ranges::none_of(layout_.columns, [currency](const CsvColumn& column) {
      return !column.is_mapped && meaning_of(column.header).field == Field::none && !currency_in(column.sample) &&
             currency_of_code(column.sample).value_or(currency) != currency;
    });
  }

  std::optional<std::int64_t> minor_units(std::string_view text, Currency currency) const {
    const auto value = parse_amount(text, currency, decimal_mark_);
    return value && is_in_cents_ && decimal_mark_in(text) == 0 ? *value / currency.scale() : value;
  }

  std::optional<Currency> currency_of_file() const {
    for (const Field field : {Field::amount, Field::credit, Field::balance})
      if (layout_.has(field))
        if (const auto currency = currency_of_header(layout_.columns[layout_.column_of(field)].header)) return currency;
    // The title of a later table says nothing about the first one.
    for (const sheet::SheetRow& row : body_)
      if (const auto currency = currency_of_row(row);
          currency && ((sections_.currencies.empty() && currency != currency_in("ALL")) || looks_like_transfer(row)))
        return currency;
    for (const sheet::SheetRow& row : titles_)
      for (const std::size_t column : row.cells.filled())
        if (const std::string_view text = row.cells.text(column); text.size() == 3 || parse_amount(text))
          // In a title, "ALL" is more often a filter than the Albanian lek.
          if (const auto currency = currency_in(text); currency && text != "ALL") return currency;
    return {};
  }

  char detect_decimal_mark(std::initializer_list<Field> fields) const {
    for (const sheet::SheetRow& row : body_)
      for (const Field field : fields)
        if (const char mark = decimal_mark_in(layout_.cell(row, field));
            mark != 0 && is_date(layout_.cell(row, Field::date)))
          return mark;
    return 0;
  }

  /// Returns whether the row states the opening or the closing balance, and has no other text.
  bool read_balance(const sheet::SheetRow& row) {
    std::string label;
    std::optional<std::int64_t> balance;
    bool is_debit = false;
    for (const std::size_t column : row.cells.filled()) {
      const std::string_view text = row.cells.text(column);
      if (is_date(text) || (text.size() == 3 && currency_in(text))) continue;
      if (const auto amount = minor_units(text, currency_.value_or(Currency())))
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
    for (const auto& [column, of_header] : money_columns_) {
      const std::string_view text = row.cells.text(column);
      if (text.empty() || text == "-") continue;
      const auto value = minor_units(text, currency);
      if (!value)
        return fail(gavel::quoted(text) + " is not an amount in " + std::string(currency.code()) +
                    ". Check the columns and the decimal mark");
      values[layout_.columns[column].field] += *value;
    }
    if (values.empty()) return fail("the amount is missing. Check the columns, or download the statement again");
    if (values[Field::credit] != 0 || values[Field::debit] != 0)
      return values[Field::credit] - std::abs(values[Field::debit]);
    const std::int64_t amount = values[Field::amount];
    if (!layout_.has(Field::sign) || amount <= 0) return amount;
    const std::string_view marker = layout_.cell(row, Field::sign);
    const int sign = sign_in_column(marker, layout_.debit_word);
    if (sign == 0) return fail(gavel::quoted(marker) + " marks neither a credit nor a debit. Check the columns");
    return sign * amount;
  }

  /// A separator outside quotes shifts the later cells. That is harmless only inside a text at the end of the row.
  bool has_shifted_cells(const sheet::SheetRow& row) const {
    if (row.cells.size() <= layout_.columns.size() || row.cells.filled().back() < layout_.columns.size()) return false;
    return key_layout_.columns.back().field != Field::text || parse_amount(row.cells.text(layout_.columns.size() - 1));
  }

  Result<void> read_row(const sheet::SheetRow& row) {
    if (row.fault) return fail(*row.fault);
    const std::string_view date = layout_.cell(row, Field::date);
    const auto day = parse_day(date, date_order_);
    const bool has_amount =
        std::ranges::any_of(money_columns_, [&](const auto& one) { return has_digit(row.cells.text(one.first)); });
    const bool is_at_edge = &row - &body_.front() < 2 || &body_.back() - &row < 2;
    const bool is_balance = (!day || !has_amount || is_at_edge) && read_balance(row);
    const bool is_pending = booking_status(layout_.cell(row, Field::status)) == BookingStatus::not_booked ||
                            (!day && booking_status(date) == BookingStatus::not_booked) ||
                            (has_amount && layout_.is_memo(row));
    if (line_ && !is_balance && !is_pending && !has_amount && (!day || (day == line_->day && is_continuation(row)))) {
      for (const std::size_t column : row.cells.filled())
        if (is_searchable(row.cells.text(column))) append_text(line_->extra_text, row.cells.text(column));
      ++continued_;
      return {};
    }
    finish_line();
    if (is_balance) return {};
    if (is_pending && (day || has_amount)) {
      ++file_.pending;
      return {};
    }
    if (day && !is_note(row)) return add_line(row, *day);
    if (!day && has_amount && !date.empty() && is_digit(date[0])) return fail(not_a_date(row));
    if (!day && has_amount && has_digit(date) && unread_date_ == nullptr) unread_date_ = &row;
    incomplete_.push_back(row.number);
    if (!day) note_if_undated(row);
    return {};
  }

  /// Some statements give the date only once a day. A row without one can also be a total, a part of a batch or a
  /// pending transfer, so it does not inherit the date above.
  void note_if_undated(const sheet::SheetRow& row) {
    const std::string_view label = layout_.cell(row, Field::date);
    const bool moves_money = std::ranges::any_of(money_columns_, [&](const auto& one) {
      const std::string_view text = row.cells.text(one.first);
      // The title of a later table can have a period or an IBAN in this column.
      return text.find_first_of("123456789") != std::string_view::npos && (label.empty() || parse_amount(text));
    });
    if (!moves_money || sections_.undated_pending.contains(row.number) || has_pending_mark(row) ||
        is_labelled_total(row, label))
      return;
    UndatedRow& undated = file_.undated.emplace_back(static_cast<std::uint32_t>(row.number));
    for (const std::size_t column : row.cells.filled()) append_text(undated.text, row.cells.text(column));
  }

  void warn_of_opposite_debits() {
    std::map<bool, std::size_t> first_debits;  // The key is whether the amount is negative.
    for (const auto& [name, account] : accounts_)
      for (const sheet::SheetRow* row : account.rows)
        if (const std::int64_t debit = minor_units(layout_.cell(*row, Field::debit), name.second).value_or(0);
            debit != 0)
          first_debits.try_emplace(debit < 0, row->number);
    if (first_debits.size() == 2)
      file_.warnings.push_back(
          "the debits in rows " + std::to_string(first_debits[false]) + " and " + std::to_string(first_debits[true]) +
          " have opposite signs, and both are read as debits. If money came back, move it to the column of credits");
  }

  std::string not_a_date(const sheet::SheetRow& row) const {
    return gavel::quoted(layout_.cell(row, Field::date)) + " is not a date. Check the columns and the date order";
  }

  /// Whether the row is complete, and its amounts are empty.
  bool is_note(const sheet::SheetRow& row) const {
    return row.cells.size() + 1 >= layout_.columns.size() &&
           std::ranges::all_of(money_columns_, [&](const auto& one) { return row.cells.text(one.first).empty(); });
  }

  /// A dated row with its own payer or balance is another entry, even without an amount.
  bool is_continuation(const sheet::SheetRow& row) const {
    return is_note(row) && layout_.cell(row, Field::name).empty() && layout_.cell(row, Field::balance).empty();
  }

  static bool is_searchable(std::string_view text) {
    return !is_date(text) && (decimal_mark_in(text) == 0 || !parse_amount(text));
  }

  void describe_line(Line& line, const sheet::SheetRow& row, const std::string& account) {
    append_text(line.name, key_layout_.cell(row, Field::name));
    for (const std::size_t column : row.cells.filled()) {
      const std::string_view text = row.cells.text(column);
      if (column >= layout_.columns.size() || key_layout_.columns[column].field == Field::text)
        append_text(line.text, text);
      else if (layout_.columns[column].field == Field::none && !layout_.columns[column].is_mapped &&
               is_searchable(text))
        append_text(unused_text_, text);
    }
    identify_line(line, account, key_fields_);
    if (line.name.empty()) append_text(line.name, layout_.cell(row, Field::name));
    if (const auto words = layout_.labels.unknown_words.find(row.number); words != layout_.labels.unknown_words.end())
      line.unknown_words = words->second;
    if (layout_.labels.new_words.contains(row.number)) line.new_words = layout_.labels.new_words.at(row.number);
    line.row = row.number;
    // A date such as 2027-02-03 reads the same in every order.
    if (parse_day(layout_.cell(row, Field::date), "ymd") != line.day)
      line.date_order = date_order_.empty() ? "dmy" : date_order_;
    if (line.amount.minor > 0) note_if_pending(line, row);
    if (line.amount.minor > 0 && row.is_struck) add_unknown_word(line, "struck through");
    for (const std::size_t column : layout_.date_columns)
      if (const Day other = parse_day(row.cells.text(column), date_order_).value_or(line.day); other != line.day)
        line.other_days.push_back(other);
  }

  /// Without a column for the status, banks mark pending transfers with a heading or at the start of the text.
  void note_if_pending(Line& line, const sheet::SheetRow& row) const {
    std::string mark = line.text.substr(0, line.text.find_first_of(" :-"));
    if (const auto heading = sections_.doubtful_headings.find(row.number); heading != sections_.doubtful_headings.end())
      mark = heading->second;
    else if (layout_.has(Field::status) || booking_status(mark) != BookingStatus::not_booked)
      return;
    add_unknown_word(line, mark);
  }

  static void add_unknown_word(Line& line, const std::string& mark) {
    line.new_words.clear();  // The other words of such a row may mean the same as its mark.
    if (line.unknown_words.find(mark) != std::string::npos) return;
    if (!line.unknown_words.empty()) line.unknown_words += ',';
    append_text(line.unknown_words, mark);
  }

  /// Unused columns come last, because an invoice number can break between a row and its continuation.
  void finish_line() {
    if (!line_) return;
    append_text(line_->extra_text, unused_text_);
    line_->is_return =
        line_->amount.minor < 0 && mentions_return(line_->text + ' ' + line_->extra_text + ' ' + line_->name);
    if (line_->is_return) line_->fee = line_->possible_fee = 0;
    line_->amount.minor += line_->fee;
    unused_text_.clear();
    line_ = nullptr;
  }

  Result<void> add_line(const sheet::SheetRow& row, Day day) {
    if (has_shifted_cells(row))
      return fail(
          "there are more cells than columns. Download the statement again, and import it unchanged. If the last "
          "column has a text that contains the separator, map it as text");
    auto currency = currency_of_row(row);
    if (const std::string_view code = layout_.cell(row, Field::currency); !currency && !code.empty() && code != "$")
      return fail(gavel::quoted(code) + " is not a currency code. Check the columns");
    if (!currency && currency_ &&
        std::ranges::any_of(sections_.currencies, [this](Currency one) { return one != currency_; }))
      return fail(
          "the tables of this file may be in different currencies. Download each account separately, or save each "
          "table as its own file");
    if (!currency) currency = currency_;
    if (!currency) return fail("the file names no currency. Enter it in the import options, or use --currency");
    const auto amount = amount_of(row, *currency);
    if (!amount) return fail(amount.error().message);
    const std::int64_t fee = minor_units(layout_.cell(row, Field::fee), *currency).value_or(0);
    Line line{day, {*amount - std::abs(fee), *currency}};
    std::string number;
    append_text(number, layout_.cell(row, Field::account));
    describe_line(line, row, number);
    if (*amount < 0) line.fee = std::abs(fee);  // finish_line() separates it from the amount.
    for (const std::size_t column : unused_fee_columns_)
      if (*amount < 0 && line.possible_fee == 0)
        line.possible_fee = std::abs(minor_units(row.cells.text(column), *currency).value_or(0));
    CsvAccount& account = accounts_[{number, *currency}];
    account.statement.account = number;
    account.statement.currency = *currency;
    line_ = &account.statement.lines.emplace_back(std::move(line));
    account.balances.push_back(minor_units(layout_.cell(row, Field::balance), *currency));
    account.rows.push_back(&row);
    ++lines_;
    return {};
  }

  std::span<const sheet::SheetRow> titles_;
  std::span<const sheet::SheetRow> body_;
  const CsvLayout& layout_;
  const CsvLayout& key_layout_;
  StatementFile& file_;
  CsvSections sections_;
  std::string key_fields_;
  std::map<std::size_t, std::optional<Currency>> money_columns_;  ///< With the currencies of their headers.
  Line* line_ = nullptr;                                          ///< The transfer that the next row may continue.
  std::string unused_text_;
  std::vector<std::size_t> unused_fee_columns_;
  std::size_t continued_ = 0;
  bool is_in_cents_ = false;
  std::optional<Currency> currency_;
  char decimal_mark_ = 0;
  std::string date_order_;
  std::optional<std::int64_t> opening_;
  std::optional<std::int64_t> closing_;
  std::map<std::pair<std::string, Currency>, CsvAccount> accounts_;
  std::size_t lines_ = 0;
  const sheet::SheetRow* unread_date_ = nullptr;  ///< The first skipped row that may have a date in an unknown form.
  std::vector<std::size_t> incomplete_;           ///< The rows that lack a date or an amount, and continue no transfer.
};

Result<void> check_read_options(const ReadOptions& options) {
  if (!options.currency.empty() && !Currency::parse(options.currency))
    return fail("invalid currency " + gavel::quoted(options.currency) + ": expected a code such as EUR");
  if (!options.date_order.empty() && !sheet::is_among(options.date_order, "dmy mdy ymd"))
    return fail("invalid date order: expected dmy, mdy or ymd");
  if (!options.decimal_mark.empty() && !sheet::is_among(options.decimal_mark, "comma point cents"))
    return fail("invalid decimal mark: expected comma, point or cents");
  return {};
}

}  // namespace

Result<sheet::Sheet> table_in_csv(const std::string& text) {
  sheet::Sheet table = sheet::read_csv(text, detect_separator(text));
  if (!table.fault.empty() && std::ranges::count(text, '\n') > std::ptrdiff_t{kMaxFileLines}) return too_many_lines();
  return table;
}

Result<void> read_bank_table(const sheet::Sheet& table, ReadOptions options, const HouseFacts& house,
                             StatementFile& file) {
  if (auto valid = check_read_options(options); !valid) return valid;
  if (table.lines.size() > kMaxFileLines + sheet::kMostTitleLines) return too_many_lines();
  if (!table.fault.empty()) return fail(table.fault);
  CsvLayout layout = detect_layout(table.lines);
  CsvLayout key_layout = layout;
  file.columns = layout.columns;
  for (const std::string& mapping : options.columns) {
    if (auto corrected = correct_layout(layout, mapping); !corrected) return corrected;
    // Only a file with debits needs their word, so that word must not change the keys of the credits.
    if (mapping.find("=sign:") == std::string::npos) std::ignore = correct_layout(key_layout, mapping);
  }
  add_stored_words(layout, table.lines, options);
  CsvStatementReader(table.lines, layout, key_layout, file).note_origin(options, house);
  auto chosen = choose_reading(table.lines, house, layout, options, file.choices);
  file.columns = layout.columns;
  if (!chosen) return chosen;
  file.amount_mappings = layout.amount_mappings;
  file.credit_words = layout.labels.credit_words;
  if (!layout.has(Field::date) || std::ranges::none_of(kAmountFields, [&](Field field) { return layout.has(field); }))
    return fail(std::string("found no column with the ") + (layout.has(Field::date) ? "amount" : "date") +
                ". Map the columns, or download the statement as CAMT.053");
  return CsvStatementReader(table.lines, layout, key_layout, file).read(options, house);
}

}  // namespace gavel::bank
