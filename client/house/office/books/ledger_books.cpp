#include "client/house/office/books/ledger_books.hpp"

#include <algorithm>
#include <memory>
#include <utility>

#include "client/house/office/books/book_parts.hpp"
#include "client/house/office/books/ledger_rows.hpp"
#include "client/house/office/books/printed_books.hpp"
#include "client/house/office/invoice.hpp"
#include "client/house/office/language.hpp"
#include "client/house/office/recipient_name.hpp"
#include "client/house/sheet/text_file.hpp"
#include "client/print/zones.hpp"
#include "common/house/ledger/account_numbers.hpp"
#include "common/house/ledger/journal.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::office {
namespace {

SaleRow invoice_summary_row(const ledger::Document& invoice) {
  SaleRow row(invoice.currency);
  row.text("invoice", invoice.number)
      .text("date", day_of(invoice.issued, invoice.zone))
      .number("paddle", invoice.paddle)
      .text("buyer", ledger::display_name(invoice.party));
  return row;
}

constexpr const char* kJournalColumns =
    "date document entry account debit credit currency sale lot description party vat_id treatment tax_rate "
    "transaction party_id account_number tax_code supply_code supply_date";

struct JournalCells {
  sale::Amount amount = 0;
  Currency currency = {};
  std::vector<std::string> texts = {};  ///< For kJournalColumns, without `debit` and `credit`.
  GAVEL_FIELDS(amount, currency, texts);
};

JournalCells journal_cells(const ledger::JournalRow& row, const std::vector<ledger::AccountNumber>& numbers) {
  const std::string tax_code = tax_code_of(row);
  const std::string account(words_for(row.account));
  return {.amount = row.amount,
          .currency = row.currency,
          .texts = {day_of(row.time, row.zone), row.document, row.entry, account, std::string(row.currency.code()),
                    row.sale, row.lot, row.description, row.party, row.vat_id, row.treatment,
                    tax_code.empty() ? "" : print_rate(row.tax_rate), row.transaction, row.party_id,
                    std::string(ledger::account_number_for(numbers, account, tax_code, row.supply_code)), tax_code,
                    row.supply_code, row.supplied == WallTime{} ? "" : day_of(row.supplied, row.zone)}};
}

FlatRow journal_book_row(const JournalCells& cells, const std::vector<std::string>& keys) {
  SaleRow row(cells.currency);
  auto text = cells.texts.begin();
  for (const std::string& key : keys) {
    if (key == "debit" || key == "credit")
      row.money_if_any(key.c_str(), std::max<sale::Amount>(key == "debit" ? cells.amount : -cells.amount, 0));
    else
      row.text(key.c_str(), *text++);
  }
  return std::move(row.row);
}

}  // namespace

std::string day_of(WallTime time, const std::string& zone) { return cli::moment_at(time, zone).substr(0, 10); }

std::string tax_code_of(const ledger::JournalRow& row) {
  if (row.tax_rate == sale::TaxRate{}) return {};
  const std::string rate = print_rate(row.tax_rate);
  return (row.tax_side == ledger::TaxSide::input ? "input-" : "output-") + rate.substr(0, rate.find('%'));
}

Result<void> check_period(const Period& period) {
  for (const std::string& date : {period.from, period.to})
    if (!date.empty() && (date.size() != 10 || !cli::parse_time(date + " 12:00", "UTC")))
      return fail("invalid date: write it like 2027-01-31");
  if (!period.to.empty() && period.to < period.from) return fail("the last day must not be before the first day");
  return {};
}

std::vector<ledger::JournalRow> journal_in(const Statements& statements, const Period& period) {
  std::vector<ledger::JournalRow> rows = ledger::journal_of(statements);
  std::erase_if(rows, [&period](const ledger::JournalRow& row) {
    const std::string date = day_of(row.time, row.zone);
    return date < period.from || (!period.to.empty() && date > period.to);
  });
  return rows;
}

JournalBook& JournalBook::add(const Statements& statements) {
  for (const ledger::Statement& statement : statements)
    for (const ledger::JournalRow& row : journal_in({statement}, period_)) {
      rows_.push_back({row.time, wire::encode(journal_cells(row, numbers_))});
      rows_.back().cells.shrink_to_fit();
    }
  return *this;
}

Parts<Book> JournalBook::take_parts() {
  std::ranges::stable_sort(rows_, {}, &EncodedRow::time);
  const auto rows = std::make_shared<const std::vector<EncodedRow>>(std::exchange(rows_, {}));
  return {part_count(rows->size()), [rows](std::size_t index) {
            Book book{"journal", kJournalColumns, "the journal has no entries"};
            const std::vector<std::string> keys = sheet::split_at(book.columns, " ");
            for (std::size_t i = index * kRowsInPart; i < rows->size() && book.rows.size() < kRowsInPart; ++i)
              book.rows.push_back(journal_book_row(wire::decode<JournalCells>((*rows)[i].cells).value(), keys));
            return book;
          }};
}

Document printed_journal(const Parts<Book>& journal, WallTime now) {
  const auto with_fewer_columns = [journal](std::size_t index) {
    Book part = journal.make(index);
    part.columns = "date transaction entry account debit credit currency lot party tax_code supply_code";
    return part;
  };
  return printed_list(Parts<Book>{journal.count, with_fewer_columns}, {}, "Journal", now);
}

Book pickup_book(const std::vector<ledger::PickupRow>& rows, Currency currency) {
  Book book{"pickup", "paddle name lot title quantity invoice open currency state time note",
            "no lots are invoiced yet. Issue invoices with gavel sale bill"};
  for (const ledger::PickupRow& row : rows) book.rows.push_back(pickup_row(row, currency));
  return book;
}

Document printed_pickup_list(const std::vector<ledger::PickupRow>& rows, const SaleRecords& records,
                             const ledger::Issuer& issuer, WallTime now) {
  const Language words(issuer.party.language);
  const std::string& zone = records.view.terms.zone.empty() ? records.cluster_zone : records.view.terms.zone;
  Document list{.language = words.code(),
                .created = now,
                .heading = words.say("pickup_list"),
                .above = records.view.terms.title + ", " + words.date(now, zone),
                .page_label = words.say("page")};
  list.table.columns = {{words.say("paddle"), ColumnStyle::key}, {words.say("pickup_buyer")},
                        {words.say("lot"), ColumnStyle::key},    {words.say("description"), ColumnStyle::title},
                        {words.say("pickup_payment")},           {words.say("pickup_signature")}};
  if (rows.empty()) list.above += '\n' + words.say("pickup_empty");
  for (const ledger::PickupRow& row : rows) {
    const ledger::Delivery& delivery = row.delivery;
    // The balance belongs to the whole invoice, so only its first row shows it.
    const bool is_first = &row == rows.data() || (&row - 1)->invoice != row.invoice;
    const std::string payment =
        words.say(row.is_paid ? "pickup_paid" : (is_first && row.balance > 0 ? "pickup_unpaid" : "pickup_not_paid"),
                  {words.money({row.balance, records.currency()})});
    TableCell handed_over{"____________", row.earlier_recipient == 0
                                              ? ""
                                              : words.say("pickup_earlier", {std::to_string(row.earlier_recipient)})};
    if (delivery.state != ledger::Handover::waiting)
      handed_over = {words.say("pickup_" + std::string(words_for(delivery.state)), {words.date(delivery.time, zone)}),
                     delivery.note};
    list.table.rows.push_back(
        {{{std::to_string(row.paddle)},
          {recipient_name(row.buyer)},
          {row.lot},
          {row.title, row.quantity > 1 ? words.say("quantity", {std::to_string(row.quantity)}) : ""},
          {payment, row.invoice},
          std::move(handed_over)}});
  }
  return list;
}

bool is_overdue(const ledger::Statement& statement, WallTime now) {
  const ledger::Document& invoice = statement.document;
  return invoice.kind == ledger::DocumentKind::invoice && ledger::balance_of(statement) > 0 &&
         !ledger::is_being_paid(statement) &&
         day_of(std::max(invoice.due, invoice.issued), invoice.zone) < day_of(now, invoice.zone);
}

bool has_receipt(const ledger::Statement& statement, const ledger::Disputes& disputes) {
  const ledger::ReceivedMoney money = ledger::received_money(statement, disputes);
  const ledger::Document& invoice = statement.document;
  return invoice.kind == ledger::DocumentKind::invoice && invoice.issuer.charity && money.is_paid() &&
         statement.credited < ledger::total_of(invoice);
}

Book reminders_book(const Statements& statements, WallTime now) {
  Book book{"reminders", "invoice date due paddle buyer balance currency", "no invoice is overdue"};
  for (const ledger::Statement& one : statements)
    if (is_overdue(one, now))
      book.rows.push_back(invoice_summary_row(one.document)
                              .text("due", day_of(std::max(one.document.due, one.document.issued), one.document.zone))
                              .money("balance", ledger::balance_of(one))
                              .row);
  return book;
}

Book receipts_book(const Statements& statements, const ledger::Disputes& disputes) {
  Book book{"receipts", "invoice date paddle buyer paid fair_value deductible currency",
            "there are no receipts. Only a paid invoice that a charity has issued has one"};
  for (const ledger::Statement& one : statements) {
    if (!has_receipt(one, disputes)) continue;
    const ledger::Document invoice = after_corrections(one, statements).document;
    auto receipt = ledger::charity_receipt_of(invoice);
    // Scripts subtract this column from `paid`, so a lot without a value counts as worth its price.
    for (const ledger::Line& line : invoice.lines)
      if (line.kind == ledger::LineKind::lot && line.fair_value == 0) receipt.fair_value += line.amount + line.premium;
    book.rows.push_back(invoice_summary_row(one.document)
                            .money("paid", receipt.paid)
                            .money("fair_value", receipt.fair_value)
                            .money("deductible", receipt.deductible)
                            .row);
  }
  return book;
}

}  // namespace gavel::office
