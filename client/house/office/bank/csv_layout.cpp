#include "client/house/office/bank/csv_layout.hpp"

#include <algorithm>
#include <map>
#include <span>

#include "client/house/office/bank/values.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/print/output.hpp"
#include "common/text/text.hpp"

namespace gavel::bank {
namespace {

using Rows = std::span<const sheet::SheetRow>;

constexpr std::size_t kSampleRows = 200;

/// Headers without spaces, accents, numbers or a currency. If a file has several for one field, the first one wins.
constexpr std::array<std::pair<Field, std::string_view>, 12> kHeaders{
    {{Field::date,
      "bookingdate bookeddate bookdate buchungstag buchungsdatum buchung postingdate postdate posteddate dateposted "
      "completeddate datecompleted datecompletedutc entrydate boekdatum boekingsdatum datecomptable "
      "datedecomptabilisation "
      "datacontabile fechacontable bokforingsdag bokforingsdatum bokfordag bogføringsdato bokføringsdato kirjauspaiva "
      "dataksiegowania "
      "date datum data fecha dato transactiondate txndate transactiedatum transaktionsdatum dateoperation "
      "datedoperation dateop "
      "fechaoperacion dataoperazione dataoperacji valuedate valutadatum wertstellung"},
     {Field::amount,
      "amount betrag umsatz bedrag montant importe importo belopp beløb beløp maara kwota castka valor "
      "transactionamount transactiebedrag buchungsbetrag kwotaoperacji netamount net netto value"},
     {Field::debit,
      "debit debits debitamount amountdebit paidout moneyout out withdrawal withdrawals withdrawalamount withdrawalamt "
      "soll belastung lastschrift ausgang ausgaben af debet debe cargo debito addebiti uscite dare uttag ut"},
     {Field::credit,
      "credit credits creditamount amountcredit paidin moneyin in deposit deposits depositamount depositamt "
      "haben gutschrift eingang einnahmen bij kredit haber abono credito accrediti entrate avere insattning inn"},
     {Field::fee, "fee"},
     {Field::sign,
      "afbij sollhaben sh sollhabenkennzeichen debitcredit creditdebit creditdebet creditdebitindicator drcr crdr dc "
      "cd direction sens"},
     {Field::currency,
      "accountcurrency paymentcurrency currency currencycode ccy waehrung whg munt muntsoort devise divisa moneda "
      "waluta mena valuutta"},
     {Field::name,
      "payer payername zahlungspflichtiger zahlungspflichtige auftraggeber sender counterparty counterpartyname "
      "partnername name "
      "beguenstigterzahlungspflichtiger beguenstigterauftraggeber auftraggeberbeguenstigter auftraggeberempfaenger "
      "empfaengerauftraggeber "
      "empfaengerzahlungspflichtiger namezahlungsbeteiligter naam naamomschrijving naamtegenpartij nom nombre namn "
      "navn saajamaksaja "
      "payee empfaenger zahlungsempfaenger"},
     {Field::text,
      "verwendungszweck vwz text reference referenz referentie referens description details memo narrati particulars "
      "purpose message "
      "remittance beschreibung mitteilung mededeling omschrijving kenmerk libelle communication concepto causale "
      "descri meddelande viesti tytu opis tekst note comment"},
     {Field::account, "auftragskonto ibanauftragskonto rekening ibanbban"},
     {Field::balance,
      "balance runningbalance runningbal closingbalance saldo saldonachbuchung saldonamutatie saldonatrn eindsaldo "
      "kontostand solde bokfortsaldo"},
     {Field::status, "status state buchungsstatus transactionstatus statut"}}};

/// How many columns the row names. 0 unless it names a date and an amount.
std::size_t header_score(const sheet::SheetRow& row) {
  std::map<Field, bool> named;
  for (const std::size_t column : row.cells.filled()) {
    if (is_date(row.cells.text(column))) return 0;
    named[meaning_of(row.cells.text(column)).field] = true;
  }
  return named.contains(Field::date) && (named.contains(Field::amount) || named.contains(Field::credit)) ? named.size()
                                                                                                         : 0;
}

bool is_amount(std::string_view text) { return !is_date(text) && parse_amount(text); }

Rows first_rows(Rows rows, std::size_t count) { return rows.first(std::min(rows.size(), count)); }

CsvLayout find_table(Rows top) {
  const auto header = std::ranges::max_element(top, {}, header_score);
  if (header != top.end() && header_score(*header) > 0)
    return {static_cast<std::size_t>(header - top.begin()) + 1, true};
  // An unknown header is the fullest row that stands directly above a transfer.
  CsvLayout layout;
  std::size_t widest = 1;
  for (std::size_t i = 1, transfers = 0; i < top.size() && transfers < 3; ++i) {
    const sheet::PackedCells& above = top[i - 1].cells;
    const std::vector<std::size_t> filled = above.filled();
    if (!looks_like_transfer(top[i])) continue;
    ++transfers;
    if (filled.size() <= widest || filled.size() < top[i].cells.filled().size() ||
        std::ranges::any_of(
            filled, [&](std::size_t column) { return is_date(above.text(column)) || is_amount(above.text(column)); }))
      continue;
    widest = filled.size();
    layout = {i, true};
  }
  return layout;
}

void map_by_headers(CsvLayout& layout) {
  for (CsvColumn& column : layout.columns) {
    const HeaderMeaning meaning = meaning_of(column.header);
    if (meaning.field != Field::none && meaning.field != Field::text && layout.has(meaning.field)) {
      CsvColumn& rival = layout.columns[layout.column_of(meaning.field)];
      if (column.sample.empty() || (meaning_of(rival.header).rank <= meaning.rank && !rival.sample.empty())) continue;
      rival.field = Field::none;
    }
    column.field = meaning.field;
  }
  // Only a plain "Amount" is before the fee. A net amount, a debit or a credit is what has moved.
  if (layout.has(Field::fee) &&
      (!layout.has(Field::amount) || letters_in(layout.columns[layout.column_of(Field::amount)].header) != "amount"))
    layout.columns[layout.column_of(Field::fee)].field = Field::none;
}

/// Maps the columns that their headers have left open.
class ValueMapper {
 public:
  ValueMapper(CsvLayout& layout, const std::vector<const sheet::SheetRow*>& rows) : layout_(layout), rows_(rows) {}

  void run() {
    map_first(Field::date, is_date);
    map_first(Field::status, [](std::string_view text) {
      return sheet::is_among(
          letters_in(text),
          "umsatzgebucht umsatzvorgemerkt gebucht vorgemerkt booked posted cleared completed pending");
    });
    if (!layout_.has(Field::amount) && !layout_.has(Field::credit)) map_amounts();
    // A header such as "Amount (EUR)" outranks a column with the original currency of each transfer.
    if (std::ranges::none_of(layout_.columns,
                             [](const CsvColumn& one) { return one.field != Field::none && currency_in(one.header); }))
      map_first(Field::currency, [](std::string_view text) { return Currency::parse(text).has_value(); });
    if (layout_.has(Field::amount) && count(layout_.column_of(Field::amount), is_negative) == 0)
      map_first(Field::sign, [](std::string_view text) { return text != "-" && sign_of_marker(text) != 0; });
    if (layout_.has(Field::text)) return;
    for (std::size_t column = 0; column < layout_.columns.size(); ++column)
      if (is_free(column) && count(column, is_prose) > 0) layout_.columns[column].field = Field::text;
  }

 private:
  using Test = bool (*)(std::string_view);
  static bool is_filled(std::string_view text) { return !text.empty(); }
  static bool is_nonzero(std::string_view text) { return parse_amount(text).value_or(0) != 0; }
  static bool is_negative(std::string_view text) { return parse_amount(text).value_or(0) < 0; }
  static bool is_prose(std::string_view text) {
    return !letters_in(text).empty() && !is_date(text) && !is_amount(text);
  }
  static bool has_decimals(std::string_view text) { return decimal_mark_in(text) != 0 || is_negative(text); }

  bool is_free(std::size_t column) const { return layout_.columns[column].field == Field::none; }
  std::size_t count(std::size_t column, Test test) const {
    return static_cast<std::size_t>(
        std::ranges::count_if(rows_, [&](const sheet::SheetRow* row) { return test(row->cells.text(column)); }));
  }

  void map_first(Field field, Test test) {
    for (std::size_t column = 0; column < layout_.columns.size() && !layout_.has(field); ++column)
      if (is_free(column) && count(column, test) * 3 > rows_.size() * 2) layout_.columns[column].field = field;
  }

  std::int64_t value(std::size_t row, std::size_t column) const {
    return parse_amount(rows_[row]->cells.text(column)).value_or(0);
  }

  /// Whether each row has its amount in one of the two columns.
  bool are_sides(std::size_t one, std::size_t other) const {
    return count(other, is_nonzero) > 0 && count(one, is_nonzero) + count(other, is_nonzero) <= rows_.size();
  }

  /// How many rows fit the running balance if the columns have these meanings, in either order of the rows.
  std::size_t balance_rises_by(std::size_t credit, std::size_t debit) const {
    const std::size_t balance = layout_.column_of(Field::balance);
    const auto change = [&](std::size_t row) { return value(row, credit) - std::abs(value(row, debit)); };
    std::size_t fitting = 0;
    for (std::size_t row = 1; row < rows_.size(); ++row)
      if (const std::int64_t step = value(row, balance) - value(row - 1, balance);
          step == change(row) || step == -change(row - 1))
        ++fitting;
    return fitting;
  }

  /// Whether each value of `balance` differs from its neighbour by an amount.
  bool is_running_balance(std::size_t balance, const std::vector<std::size_t>& amounts) const {
    std::size_t fitting = 0;
    for (std::size_t row = 1; row < rows_.size(); ++row) {
      const std::int64_t step = std::abs(value(row, balance) - value(row - 1, balance));
      if (step != 0 && std::ranges::any_of(amounts, [&](std::size_t column) {
            return column != balance &&
                   (step == std::abs(value(row, column)) || step == std::abs(value(row - 1, column)));
          }))
        ++fitting;
    }
    return count(balance, is_filled) == rows_.size() && fitting * 3 > (rows_.size() - 1) * 2;
  }

  void map_amounts() {
    constexpr std::size_t kMaxCandidates = 8;
    std::vector<std::size_t> numbers;
    for (const Test test : {has_decimals, is_filled}) {
      for (std::size_t column = 0; column < layout_.columns.size() && numbers.size() < kMaxCandidates; ++column)
        if (is_free(column) && count(column, test) > 0 && count(column, is_amount) == count(column, is_filled))
          numbers.push_back(column);
      if (!numbers.empty()) break;
    }
    std::vector<std::size_t> amounts = numbers;
    for (auto column = numbers.rbegin(); column != numbers.rend() && amounts.size() > 1; ++column) {
      if (!is_running_balance(*column, amounts)) continue;
      if (!layout_.has(Field::balance)) layout_.columns[*column].field = Field::balance;
      std::erase(amounts, *column);
    }
    if (amounts.size() > 1 && are_sides(amounts[0], amounts[1])) {
      if (count(amounts[1], is_negative) > 0 ||
          balance_rises_by(amounts[0], amounts[1]) > balance_rises_by(amounts[1], amounts[0]))
        std::swap(amounts[0], amounts[1]);
      layout_.columns[amounts[0]].field = Field::debit;
      layout_.columns[amounts[1]].field = Field::credit;
    } else if (!amounts.empty()) {
      layout_.columns[amounts[0]].field = layout_.has(Field::debit) ? Field::credit : Field::amount;
    }
  }

  CsvLayout& layout_;
  const std::vector<const sheet::SheetRow*>& rows_;
};

Result<std::size_t> column_named(const CsvLayout& layout, const std::string& wanted) {
  for (std::size_t i = 0; i < layout.columns.size(); ++i)
    if (wanted == std::to_string(i + 1) || (!wanted.empty() && words_in(wanted) == words_in(layout.columns[i].header)))
      return i;
  return fail("the file has no column " + gavel::quoted(wanted) + ". Use a header, or a number from 1 to " +
              std::to_string(layout.columns.size()));
}

}  // namespace

HeaderMeaning meaning_of(std::string_view header) {
  static const auto kMeanings = [] {
    std::map<std::string, HeaderMeaning> all;
    for (const auto& [field, names] : kHeaders)
      for (const std::string& name : sheet::split_at(names, " "))
        all.emplace(letters_in(name), HeaderMeaning{field, all.size()});
    return all;
  }();
  std::string name;
  for (const std::string& word : sheet::split_at(header.substr(0, 100), " ()[]_"))
    if (!currency_in(word)) name += word;
  name = letters_in(letters_in(name));
  auto found = kMeanings.find(name);
  if (found == kMeanings.end() && (name.ends_with("in") || name.ends_with("en")))  // As in "Betrag in EUR".
    found = kMeanings.find(name.substr(0, name.size() - 2));
  if (found != kMeanings.end()) return found->second;
  for (const auto& [part, meaning] : kMeanings)
    if (meaning.field == Field::text && name.find(part) != std::string::npos) return meaning;
  return {};
}

bool looks_like_transfer(const sheet::SheetRow& row) {
  const std::vector<std::size_t> filled = row.cells.filled();
  const auto text = [&row](std::size_t column) { return row.cells.text(column); };
  return std::ranges::any_of(filled, is_date, text) && std::ranges::any_of(filled, is_amount, text);
}

bool suggests_debit(std::string_view text) {
  return sign_of_marker(text) < 0 || std::ranges::any_of(words_in(text), [](const std::string& word) {
           return sheet::is_among(
               word,
               "debit debito debet withdrawal outgoing outbound expense belastung lastschrift "
               "ausgang ausgabe auszahlung addebito uscita uttag "
               "outflow debited sent meno kiadas terheles gider egreso saida sortie obciazenie расход 支出 出金");
         });
}

int sign_in_column(std::string_view marker, const std::string& debit_word) {
  if (debit_word.empty()) return sign_of_marker(marker);
  return suggests_debit(marker) || words_in(marker) == words_in(debit_word) ? -1 : 1;
}

std::size_t CsvLayout::column_of(Field field) const {
  std::size_t column = 0;
  while (column < columns.size() && columns[column].field != field) ++column;
  return column;
}

std::string_view CsvLayout::cell(const sheet::SheetRow& row, Field field) const {
  const std::size_t column = column_of(field);
  return column < columns.size() ? row.cells.text(column) : std::string_view();
}

bool CsvLayout::is_memo(const sheet::SheetRow& row) const {
  return impact_column && letters_in(row.cells.text(*impact_column)) == "memo";
}

char detect_separator(const std::string& text) {
  const std::string top = text.substr(0, 65'536);
  char best = ',';
  std::size_t highest = 0;
  for (const char separator : {';', '\t', ',', '|'}) {
    std::size_t score = 0;
    for (const sheet::SheetRow& row : sheet::read_csv(top, separator, true).lines)
      score += 100 * (looks_like_transfer(row) ? 1 : header_score(row)) + (row.cells.size() > 2 ? 1 : 0);
    if (score > highest) best = separator;
    highest = std::max(highest, score);
  }
  return best;
}

CsvLayout detect_layout(const std::vector<sheet::SheetRow>& rows) {
  CsvLayout layout = find_table(first_rows(rows, sheet::kMostTitleLines));
  if (layout.has_header) {
    const sheet::PackedCells& headers = rows[layout.first_row - 1].cells;
    for (std::size_t column = 0; column < headers.size(); ++column) {
      append_text(layout.columns.emplace_back().header, headers.text(column));
      if (sheet::is_among(letters_in(headers.text(column)), "balanceimpact auswirkungaufguthaben"))
        layout.impact_column = column;
    }
  }
  std::vector<const sheet::SheetRow*> transfers;
  for (const sheet::SheetRow& row : first_rows(Rows(rows).subspan(layout.first_row), kSampleRows)) {
    if (!layout.has_header) layout.columns.resize(std::max(layout.columns.size(), row.cells.size()));
    if (!looks_like_transfer(row)) continue;
    transfers.push_back(&row);
    for (std::size_t column = 0; column < layout.columns.size(); ++column)
      if (std::string& sample = layout.columns[column].sample; sample.empty())
        append_text(sample, row.cells.text(column));
  }
  map_by_headers(layout);
  ValueMapper(layout, transfers).run();
  return layout;
}

bool Mapping::displaces(Field other) const {
  const auto is_side = [](Field one) { return one == Field::debit || one == Field::credit; };
  return (other == field && field != Field::text && field != Field::none && debit_word != "+") ||
         (is_side(field) && other == Field::amount) || (field == Field::amount && is_side(other));
}

std::string Mapping::text() const {
  return std::to_string(column + 1) + '=' + std::string(kFieldNames[static_cast<std::size_t>(field)]) +
         (debit_word.empty() ? "" : ':' + debit_word);
}

Result<Mapping> parse_mapping(const CsvLayout& layout, const std::string& text) {
  if (const std::size_t sign = text.find("=sign:"); sign != std::string::npos)
    return column_named(layout, text.substr(0, sign)).map([&](std::size_t i) {
      return Mapping{i, Field::sign, text.substr(text.find(':', sign) + 1)};
    });
  const std::size_t equals = text.rfind('=');
  const auto named = std::ranges::find(kFieldNames, text.substr(equals + 1));
  if (equals == std::string::npos || named == kFieldNames.end())
    return fail("invalid mapping " + gavel::quoted(text) + ": expected COLUMN=FIELD with one of these fields: " +
                cli::joined(std::vector<std::string>(kFieldNames.begin(), kFieldNames.end())));
  return column_named(layout, text.substr(0, equals)).map([&](std::size_t i) {
    return Mapping{i, static_cast<Field>(named - kFieldNames.begin())};
  });
}

Result<void> correct_layout(CsvLayout& layout, const std::string& text) {
  return parse_mapping(layout, text).map([&](const Mapping& mapping) {
    CsvColumn& column = layout.columns[mapping.column];
    if (mapping.debit_word == "+") {
      column.marks_no_debit = true;
      return;
    }
    for (CsvColumn& other : layout.columns)
      if (mapping.displaces(other.field)) other = {other.header, other.sample};
    column.field = mapping.field;
    column.is_mapped = true;
    if (!mapping.debit_word.empty()) layout.debit_word = mapping.debit_word;
  });
}

}  // namespace gavel::bank
