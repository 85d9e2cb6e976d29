#include "node/ledger/due_settlements.hpp"

#include <algorithm>

#include "common/ledger/balances.hpp"
#include "common/ledger/reversals.hpp"
#include "common/ledger/standing_lines.hpp"
#include "common/ledger/totals.hpp"
#include "node/ledger/customers.hpp"
#include "node/ledger/holds.hpp"

namespace gavel::ledger {
namespace {

/// The checks of each settlement read its whole sale, and one query must not hold up the ledger.
constexpr std::size_t kCheckedPerPage = 10;

bool settles_unpaid_lot(const Books& books, const Document& settlement) {
  const StandingLines invoiced = standing_lines(books.statements, DocumentKind::invoice);
  return std::ranges::any_of(standing_lines(books.statements, DocumentKind::settlement), [&](const auto& settled) {
    if (settled.second.statement->document.id != settlement.id || settled.second.line->kind != LineKind::lot)
      return false;
    const auto billed = invoiced.find(settled.first);
    return billed == invoiced.end() || balance_of(*billed->second.statement) > 0;
  });
}

/// When the person's latest payout by bank transfer came back, or 0 if it did not.
WallTime last_payout_returned(const DocumentTable& documents, people::PersonId person) {
  Payment last;
  for (const DocumentRow& row : documents_of_customer(documents, PartyKey::of_person(person))) {
    const Statement one = documents.statement(row);
    if (one.document.kind != DocumentKind::settlement) continue;
    for (const Payment& payment : one.payments)
      if (payment.method == Method::bank && is_reversal(payment) == (payment.amount < 0) && payment.id > last.id)
        last = payment;
  }
  return is_reversal(last) ? last.time : WallTime();
}

}  // namespace

std::vector<Statement> deductible_debts(const Store& store, people::PersonId person, Currency currency) {
  std::vector<Statement> debts;
  for (const DocumentRow& row : documents_of_customer(store.documents(), PartyKey::of_person(person))) {
    Statement one = store.documents().statement(row);
    if (one.document.currency == currency && as_open_document(one).owed > 0 && !is_being_paid(one) &&
        one.payments.size() + 1 < kMaxPayments && store.reservations().check_unreserved(one.document))
      debts.push_back(std::move(one));
  }
  return debts;
}

DueSettlementList::DueSettlementList(SQLite::Database& database, const Store& store, const Office& office,
                                     const ProceedsBook& proceeds)
    : store_(store),
      office_(office),
      proceeds_(proceeds),
      candidates_(database, "WHERE id > ? AND position = 0 AND for_account = 0 ORDER BY id LIMIT ?") {}

payouts::DueSettlements DueSettlementList::page(const payouts::AskDueSettlements& ask) const {
  payouts::DueSettlements found;
  std::optional<Books> books;
  for (const DocumentRow& row : candidates_.all(ask.after, DocumentTable::kPage)) {
    if (ask.with_checks && found.settlements.size() == kCheckedPerPage) break;
    found.next = row.id;
    const Statement one = store_.documents().statement(row);
    const Document& document = one.document;
    if (document.kind != DocumentKind::settlement || balance_of(one) <= 0 ||
        !store_.reservations().check_unreserved(document))
      continue;
    found.settlements.push_back({row.id, row.number, row.sale, customer_of(store_.documents(), row).person,
                                 display_name(document.party), Money{balance_of(one), document.currency}});
    for (const Payment& payment : one.payments)
      if (is_reversal(payment) && payment.method == Method::bank && payment.amount < 0)
        found.settlements.back().returned = payment.time;
    if (ask.with_checks) add_checks(found.settlements.back(), document, books);
  }
  return found;
}

void DueSettlementList::add_checks(payouts::DueSettlement& due, const Document& settlement,
                                   std::optional<Books>& books) const {
  if (due.person != 0) {
    due.returned = std::max(due.returned, last_payout_returned(store_.documents(), due.person));
    for (const Statement& debt : deductible_debts(store_, due.person, settlement.currency))
      due.debt += as_open_document(debt).owed;
  }
  if (settlement.sale.empty()) {
    due.hold = proceeds_.hold_on_payout(settlement);
    return;
  }
  if (!books || books->terms.sale != settlement.sale) {
    books = store_.books_of(settlement.sale, kLevel);
    if (!books) return;
    office_.complete(*books);
  }
  due.hold = hold_on_payout(*books, store_.cards(), settlement);
  due.unpaid = settles_unpaid_lot(*books, settlement);
}

}  // namespace gavel::ledger
