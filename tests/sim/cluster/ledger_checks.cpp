#include "tests/sim/cluster/ledger_checks.hpp"

#include <map>

#include "common/house/ledger/journal.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/house/sale/charges.hpp"
#include "tests/sim/checkers/violation.hpp"

namespace gavel::sim {
namespace {

using Statements = std::vector<ledger::Statement>;

void require_in_books(bool holds, const std::string& otherwise) {
  if (!holds) throw Violation(Invariant::books, otherwise);
}

void check_documents(const Statements& statements) {
  std::uint32_t invoices = 0;
  std::uint32_t settlements = 0;
  for (const ledger::Statement& one : statements) {
    const ledger::Document& document = one.document;
    std::string expected =
        sale::invoice_name(document.sale, {}, is_for_consignor(document.kind) ? ++settlements : ++invoices);
    if (is_for_consignor(document.kind)) expected.insert(document.sale.size() + 1, "S");
    require_in_books(document.number == expected, "document " + document.number + " should be " + expected);
    require_in_books(document.letterhead != kLaterLetterhead, "a document changed after it was issued");
  }
}

void check_results(const Statements& statements, const sale::SaleBook& book) {
  std::map<std::string, sale::Amount> unbilled;
  for (sale::LotIndex i = 0; i < book.size(); ++i)
    if (const auto& lot = book.lot(i).record(); lot.buyer != 0) unbilled[book.bidder(lot.buyer).name] += lot.price;
  for (const ledger::Statement& one : statements)
    for (const ledger::Line& line : one.document.lines)
      if (!is_for_consignor(one.document.kind)) unbilled[one.document.party.account] -= line.amount;
  for (const auto& [name, rest] : unbilled)
    require_in_books(rest == 0, "the invoices of " + name + " do not add up to the lots won");
}

void check_payments(const Statements& statements, const PaymentHouse::Journal& journal,
                    std::optional<sale::Amount> cash) {
  std::map<std::string, sale::Amount> unbooked;
  for (const auto& [key, charge] : journal)
    if (charge.verdict == payment::Verdict::approved) unbooked[charge.payer] += charge.amount.minor;
  for (const ledger::Statement& one : statements) {
    for (const ledger::Payment& payment : one.payments) {
      if (payment.state != sale::PaymentState::made) continue;
      if (payment.method == ledger::Method::service) unbooked[one.document.party.account] -= payment.amount;
      if (payment.method == ledger::Method::cash && cash) *cash -= payment.amount;
    }
    require_in_books(one.document.kind != ledger::DocumentKind::invoice || paid_of(one) <= total_of(one.document),
                     "an invoice was charged twice");
  }
  for (const auto& [name, rest] : unbooked)
    require_in_books(rest == 0, "the payments of " + name + " are not what the payment service has taken");
  require_in_books(cash.value_or(0) == 0, "the cash in the ledger is not what staff were told that they had recorded");
}

void check_balance(const Statements& statements) {
  sale::Amount buyers_owe = 0;
  sale::Amount owed_to_consignors = 0;
  for (const ledger::Statement& one : statements)
    (is_for_consignor(one.document.kind) ? owed_to_consignors : buyers_owe) += balance_of(one);
  for (const ledger::Summary& sum : ledger::summaries_of(statements)) {
    require_in_books(sum.invoiced == sum.settled + sum.income + sum.tax + sum.royalties,
                     "the invoices do not equal the settlements plus income, tax and royalties");
    require_in_books(sum.buyers_owe == buyers_owe && sum.owed_to_consignors == owed_to_consignors,
                     "the balances of the documents differ from the journal");
  }
}

}  // namespace

void check_pending_charges(const SQLite::Database& ledger) {
  const shop::Statement most(
      ledger, "SELECT count(*) FROM payments WHERE state = ? AND amount > 0 GROUP BY document ORDER BY 1 DESC LIMIT 1");
  require_in_books(most.value_or(0, sale::PaymentState::pending) <= 1, "an invoice has two pending charges");
}

void check_ledger(const ledger::LedgerService& service, const sale::SaleBook& book,
                  const PaymentHouse::Journal& journal, std::optional<sale::Amount> cash) {
  const auto books = service.store().books_of(book.terms().sale, kLevel);
  if (!books) throw Violation(Invariant::durability, "the ledger does not know a sale that was billed");
  check_documents(books->statements);
  check_results(books->statements, book);
  check_payments(books->statements, journal, cash);
  check_balance(books->statements);
}

}  // namespace gavel::sim
