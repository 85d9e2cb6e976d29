#include "client/office/books/ledger_books.hpp"

#include <algorithm>
#include <utility>

#include "client/office/books/ledger_rows.hpp"
#include "client/office/books/printed_books.hpp"
#include "client/office/invoice.hpp"
#include "client/office/language.hpp"
#include "client/office/recipient_name.hpp"
#include "client/print/zones.hpp"
#include "common/ledger/account_numbers.hpp"
#include "common/ledger/journal.hpp"
#include "common/ledger/totals.hpp"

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

Book journal_book(const Statements& statements, const Period& period,
                  const std::vector<ledger::AccountNumber>& numbers) {
  Book book{"journal",
            "date document entry account debit credit currency sale lot description party vat_id treatment tax_rate "
            "transaction party_id account_number tax_code supply_code supply_date",
            "the journal has no entries"};
  for (const ledger::JournalRow& row : journal_in(statements, period)) {
    const std::string tax_code = tax_code_of(row);
    book.rows.push_back(SaleRow(row.currency)
                            .text("date", day_of(row.time, row.zone))
                            .text("document", row.document)
                            .text("entry", row.entry)
                            .text("account", words_for(row.account))
                            .money_if_any("debit", std::max<sale::Amount>(row.amount, 0))
                            .money_if_any("credit", std::max<sale::Amount>(-row.amount, 0))
                            .text("currency", row.currency.code())
                            .text("sale", row.sale)
                            .text("lot", row.lot)
                            .text("description", row.description)
                            .text("party", row.party)
                            .text("vat_id", row.vat_id)
                            .text("treatment", row.treatment)
                            .text("tax_rate", tax_code.empty() ? "" : print_rate(row.tax_rate))
                            .text("transaction", row.transaction)
                            .text("party_id", row.party_id)
                            .text("account_number", ledger::account_number_for(numbers, words_for(row.account),
                                                                               tax_code, row.supply_code))
                            .text("tax_code", tax_code)
                            .text("supply_code", row.supply_code)
                            .text("supply_date", row.supplied == WallTime{} ? "" : day_of(row.supplied, row.zone))
                            .row);
  }
  return book;
}

Document printed_journal(Book journal, WallTime now) {
  journal.columns = "date transaction entry account debit credit currency lot party tax_code supply_code";
  return printed_list(journal, {}, "Journal", now);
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
    TableCell handed_over{"____________"};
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
