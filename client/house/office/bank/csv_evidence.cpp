#include "client/house/office/bank/csv_evidence.hpp"

#include <algorithm>
#include <span>

#include "client/house/office/bank/csv_labels.hpp"
#include "client/house/office/bank/values.hpp"
#include "client/house/sheet/text_file.hpp"

namespace gavel::bank {
namespace {

constexpr std::string_view kFeeWords =
    "fee fees gebuhr gebuhren frais costo comision commissione kosten avgift gebyr poplatek";

/// These rank below the headers of csv_layout.cpp. Add new headers here, where they change no line's key.
constexpr std::array<std::pair<Field, std::string_view>, 10> kFurtherHeaders{
    {{Field::date, "tarih islemtarihi paivamaara kuupaev datums tanggal trandate transdate datamovimento дата"},
     {Field::amount,
      "osszeg summa suma objem tutar iznos znesek ciastka montante monto jumlah bookedamount billingamount "
      "montantdeloperation сумма сума"},
     {Field::debit,
      "utfrakonto utavkonto outflow fundsout obciazenia terheles cargos addebito ausgehenderbetrag amountdebited "
      "расход"},
     {Field::credit,
      "innpakonto inflow fundsin uznania jovairas abonos accredito eingehenderbetrag amountcredited приход"},
     {Field::fee, kFeeWords},
     {Field::sign, "debetcredit debetkredit deebetkreedit dk inout"},
     {Field::currency, "buchungswahrung kontowahrung bookingcurrency billingcurrency monn monnaie moda penznem"},
     {Field::name,
      "sourcename sendername remitter debtor debtorname nomdelacontrepartie contrepartie tegenpartij ordinante "
      "ordenante nadawca nadawcaodbiorca kontrahent avsandare avsender afsender maksaja nazevprotiuctu partnerneve "
      "tegenrekeninghouder saajamaksja sanemejsmaksatajs"},
     {Field::balance, "zustatek egyenleg bakiye остаток"},
     {Field::status, "contabilizzazione stato estado etat stav tila durum allapot situacao статус"}}};
constexpr std::size_t kFurtherHeaderRank = 10'000;

constexpr std::string_view kBookedWords =
    "booked posted cleared completed complete settled executed processed gebucht umsatzgebucht abgeschlossen "
    "ausgefuhrt contabilizzato contabilizzata completato eseguito completado contabilizado concluido concluida termine "
    "execute comptabilise geboekt voltooid bokford bokført bogført utført udført toteutunut zaksiegowana zakonczono "
    "zauctovano dokonceno";

bool contains_any(const std::string& text, std::string_view parts) {
  return std::ranges::any_of(sheet::split_at(parts, " "),
                             [&text](const std::string& part) { return text.find(part) != std::string::npos; });
}

bool has_any_word(std::string_view text, std::string_view words) {
  return std::ranges::any_of(words_in(text), [words](const std::string& word) { return sheet::is_among(word, words); });
}

void read_header(ColumnEvidence& column, const std::string& header) {
  column.currency = currency_of_header(header);
  std::string bare;
  for (const std::string& word : sheet::split_at(header, " ()[]_")) {
    if (has_any_word(word, "cent cents centimes centesimi centavos pence minor ore øre amountcents amountincents"))
      column.is_in_cents = true;
    else if (!currency_of_header(word))
      bare += word + ' ';
  }
  const std::string name = letters_in(letters_in(bare));
  column.meaning = meaning_of(bare);
  for (const auto& [field, names] : kFurtherHeaders)
    if (column.meaning.field == Field::none && sheet::is_among(name, names))
      column.meaning = {field, kFurtherHeaderRank};
  if (column.meaning.field != Field::none) return;
  if (name.empty() && column.currency) column.meaning = {Field::amount, kFurtherHeaderRank + 1};
  if (contains_any(name, "balance saldo solde kontostand")) {
    column.is_incidental = has_any_word(header, "before previous opening vor voor avant anterior przed");
    if (column.is_incidental) return;
    column.meaning = {Field::balance, kFurtherHeaderRank};
  }
  if (sheet::is_among(name, "paymentstatus bookingstatus postingstatus transferstatus umsatzstatus zahlungsstatus") ||
      (has_any_word(header, "status state stato estado etat statut stav статус") &&
       contains_any(name, "opera transa movim paiement pagament операци")))
    column.meaning = {Field::status, kFurtherHeaderRank};
  column.is_original = contains_any(name, "orig oryg ursprung oorspr foreign fremd instructed puvodni");
  column.is_incidental = !has_any_word(header, "after net incl including") &&
                         (has_any_word(header, "id nr number numero ref code fee fees rate vat tax symbol") ||
                          contains_any(name, "nummer volgnr gebuhr wechselkurs"));
}

/// Whether most of the filled cells pass. It gives up early on a column of something else.
template <class Test>
bool is_mostly(const std::vector<std::string_view>& cells, const Test& test) {
  constexpr int kClearLead = 50;
  int lead = 0;
  bool has_passed = false;
  for (std::size_t i = 0; i < cells.size() && std::abs(lead) < kClearLead; ++i) {
    if (cells[i].empty() || cells[i] == "-") continue;
    const bool passes = static_cast<bool>(test(cells[i]));
    has_passed = has_passed || passes;
    lead += passes ? 1 : -1;
  }
  return has_passed && lead >= 0;
}

std::optional<std::int64_t> thousandths_in(std::string_view text, char mark = 0) {
  static const Currency kThreeDecimals = Currency::parse("KWD").value();
  if (const auto hundredths = parse_amount(text, {}, mark)) return *hundredths * 10;
  return parse_amount(text, kThreeDecimals, mark);
}

void read_numbers(ColumnEvidence& column, const std::vector<std::string_view>& cells) {
  constexpr std::size_t kDigitsOfAnId = 9;
  const auto proof = std::ranges::find_if(cells, decimal_mark_in);
  const char mark = proof == cells.end() ? '\0' : decimal_mark_in(*proof);
  bool counts_rows = cells.size() > 2;
  bool has_ids = true;
  for (const std::string_view text : cells) {
    const auto number = thousandths_in(text, mark);
    const std::int64_t value = number.value_or(0);
    if (!column.numbers.empty() && std::abs(value - column.numbers.back().value_or(0)) != 1'000) counts_rows = false;
    column.numbers.push_back(number);
    if (!number) continue;
    if (value != 0) ++(value > 0 ? column.positive : column.negative);
    if (text.find_first_not_of("+-0123456789") != std::string_view::npos) column.has_fractions = true;
    has_ids = has_ids && text.size() >= kDigitsOfAnId && is_digit(text[0]) && text[0] != '0';
  }
  // Codes such as 1, 2, 1 also change by one, but do not count.
  counts_rows =
      counts_rows && std::abs(column.number(cells.size() - 1) - column.number(0)) == 1'000 * (std::ssize(cells) - 1);
  if (!column.has_fractions && (counts_rows || has_ids)) column.is_incidental = true;
}

std::set<std::string> few_values(const std::vector<const sheet::SheetRow*>& rows, std::size_t column) {
  constexpr std::size_t kFewValues = 30;
  std::set<std::string> values;
  for (const sheet::SheetRow* row : rows) {
    values.emplace(row->cells.text(column));
    if (values.size() > kFewValues) return {};
  }
  return values;
}

/// The values can contradict a header, as in a "Value" column of dates, or explain an unknown one.
void reconcile_header(ColumnEvidence& column, const std::string& header) {
  const Field field = column.meaning.field;
  const bool is_money = field == Field::amount || field == Field::balance || field == Field::fee;
  if ((field == Field::date && !column.has_dates) || (field == Field::sign && column.has_fractions) ||
      (is_money && column.numbers.empty() && !column.is_empty))
    column.meaning = {};
  if (!column.has_dates) return;
  // A value date is no better than a date with an unknown header.
  if (const std::string name = letters_in(header); contains_any(name, "valu wertstellung"))
    column.meaning = {};
  else if (field != Field::date &&
           contains_any(name,
                        "book buchung gebucht bokf bogf boking contab comptab ksieg zauct konyvel posted posting "
                        "complet finished finaliz desabschlusses datedefin"))
    column.meaning = {Field::date, meaning_of("date").rank - 1};
}

}  // namespace

std::optional<Currency> currency_of_header(std::string header) {
  std::ranges::replace(header, '$', ' ');
  return currency_in(header);
}

bool names_fee(std::string_view header) { return has_any_word(header, kFeeWords); }

BookingStatus booking_status(std::string_view text) {
  if (text.empty() || text == "-") return BookingStatus::booked;
  if (has_any_word(text,
                   "pending pdng processing scheduled reserved declined denied rejected failed reverted cancelled "
                   "canceled vorgemerkt offen ausstehend abgelehnt storniert attente pendiente reserverat reservert "
                   "gereserveerd") ||
      (has_any_word(text, "not non no nicht niet ej ikke") && has_any_word(text, kBookedWords)))
    return BookingStatus::not_booked;
  const std::string word = letters_in(text);
  return sheet::is_among(word, kBookedWords) ||
                 sheet::is_among(word, "book ok done paid received success successful succeeded reconciled")
             ? BookingStatus::booked
             : BookingStatus::unknown;
}

TableEvidence::TableEvidence(const std::vector<sheet::SheetRow>& all_rows, const CsvLayout& layout,
                             const ReadOptions& options, const HouseFacts& house)
    : has_header(layout.has_header), house_(house), end_(all_rows.data() + all_rows.size()) {
  const auto is_day = [&options](std::string_view text) {
    return parse_day(text, options.date_order) || is_date(text);
  };
  for (const sheet::SheetRow& row : std::span(all_rows).subspan(layout.first_row)) {
    if (layout.is_memo(row)) continue;
    const std::vector<std::size_t> filled = row.cells.filled();
    if (std::ranges::any_of(filled, [&](std::size_t i) { return is_day(row.cells.text(i)); }) &&
        std::ranges::any_of(filled, [&](std::size_t i) { return thousandths_in(row.cells.text(i)).has_value(); }))
      rows.push_back(&row);
  }
  for (const CsvColumn& given : layout.columns) {
    ColumnEvidence column{.index = columns.size(), .is_mapped = given.is_mapped};
    read_header(column, given.header);
    if (given.is_mapped || given.field == Field::status) column.meaning = {given.field};
    if (given.marks_no_debit && column.meaning.field == Field::sign) column.meaning = {};
    columns.push_back(std::move(column));
  }
  drop_pending_rows();
  for (ColumnEvidence& column : columns) {
    std::vector<std::string_view> cells;
    for (std::size_t row = 0; row < rows.size(); ++row) cells.push_back(cell(row, column));
    column.values = few_values(rows, column.index);
    column.is_empty = std::ranges::all_of(cells, [](std::string_view text) { return text.empty() || text == "-"; });
    const Field field = column.meaning.field;
    column.has_dates = is_mostly(cells, is_day);
    column.has_currencies =
        is_mostly(cells, [](std::string_view text) { return text.size() == 3 && currency_in(text); });
    if ((!column.has_dates || (field != Field::none && field != Field::date)) &&
        is_mostly(cells, [](std::string_view text) { return thousandths_in(text); }))
      read_numbers(column, cells);
    if (!column.is_mapped) reconcile_header(column, layout.columns[column.index].header);
    judge_labels(column, layout.columns[column.index], std::span(all_rows).subspan(layout.first_row), house);
  }
}

void TableEvidence::drop_pending_rows() {
  const auto is_status = [](const std::string& text) {
    const std::string word = letters_in(text);
    return sheet::is_among(word, kBookedWords) ||
           sheet::is_among(word, "pending vorgemerkt umsatzvorgemerkt declined rejected failed") ||
           (has_any_word(text, kBookedWords) && booking_status(text) == BookingStatus::not_booked);
  };
  const auto has_number = [](const std::string& text) { return std::ranges::any_of(text, is_digit); };
  for (ColumnEvidence& column : columns)
    if (const auto values = few_values(rows, column.index);
        column.is_unknown() && std::ranges::any_of(values, is_status) && std::ranges::none_of(values, has_number))
      column.meaning = {Field::status, kFurtherHeaderRank + 1};
  const EvidenceColumns statuses = best_for(Field::status);
  for (ColumnEvidence& column : columns)
    if (column.meaning.field == Field::status && &column != statuses.front()) column.meaning = {};
  if (statuses.empty()) return;
  std::erase_if(rows, [&statuses](const sheet::SheetRow* row) {
    return booking_status(row->cells.text(statuses.front()->index)) == BookingStatus::not_booked;
  });
}

EvidenceColumns TableEvidence::best_for(Field field) const {
  const auto rank = [](const ColumnEvidence& one) {
    return std::tuple(!one.is_mapped, one.is_empty, one.meaning.rank);
  };
  EvidenceColumns best;
  for (const ColumnEvidence& column : columns) {
    if (column.meaning.field != field) continue;
    if (!best.empty() && rank(column) < rank(*best.front())) best.clear();
    if (best.empty() || rank(column) == rank(*best.front())) best.push_back(&column);
  }
  return best;
}

std::vector<NamedInvoice> TableEvidence::invoices_named_in(std::size_t row) const {
  if (!house_.invoices_named_in) return {};
  std::string text;
  const sheet::SheetRow* next = row + 1 < rows.size() ? rows[row + 1] : end_;
  for (const sheet::SheetRow* part = rows[row]; part != next && (part == rows[row] || !looks_like_transfer(*part));
       ++part)
    for (const std::size_t i : part->cells.filled())
      if (i >= columns.size() || (!columns[i].has_dates && columns[i].numbers.empty()))
        append_text(text, part->cells.text(i));
  return house_.invoices_named_in(text);
}

}  // namespace gavel::bank
