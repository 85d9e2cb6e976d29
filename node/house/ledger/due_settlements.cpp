#include "node/house/ledger/due_settlements.hpp"

#include <algorithm>

#include "common/house/ledger/balances.hpp"
#include "common/house/ledger/reversals.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/text/text.hpp"
#include "node/house/ledger/customers.hpp"
#include "node/house/ledger/holds.hpp"
#include "node/house/ledger/linked_funds.hpp"

namespace gavel::ledger {
namespace {

/// These limit the time and the size of one response, because a query must not hold up the ledger.
constexpr std::size_t kCheckedPerPage = 1'000;
constexpr std::size_t kSlowChecksPerPage = 10;
constexpr std::size_t kLinkedRowsPerPage = 10'000;  ///< Of other sales. The page's own sale can be read twice more.
constexpr std::size_t kWarnedLotsPerPage = 20'000;

/// When the person's latest payout by bank transfer came back, or 0 if it did not.
WallTime last_payout_returned(const std::vector<Statement>& statements) {
  Payment last;
  for (const Statement& one : statements) {
    if (one.document.kind != DocumentKind::settlement) continue;
    for (const Payment& payment : one.payments)
      if (payment.method == Method::bank && is_reversal(payment) == (payment.amount < 0) && payment.id > last.id)
        last = payment;
  }
  return is_reversal(last) ? last.time : WallTime();
}

std::vector<Statement> statements_of_person(const DocumentTable& documents, people::PersonId person) {
  std::vector<Statement> all;
  for (const DocumentRow& row : documents_of_customer(documents, PartyKey::of_person(person)))
    all.push_back(documents.statement(row));
  return all;
}

bool is_deductible(const Store& store, const Statement& one, Currency currency) {
  return one.document.currency == currency && as_open_document(one).owed > 0 && !is_being_paid(one) &&
         one.payments.size() + 1 < kMaxPayments && store.reservations().check_unreserved(one.document);
}

}  // namespace

std::vector<Statement> deductible_debts(const Store& store, people::PersonId person, Currency currency) {
  std::vector<Statement> debts = statements_of_person(store.documents(), person);
  std::erase_if(debts, [&](const Statement& one) { return !is_deductible(store, one, currency); });
  return debts;
}

DueSettlementList::DueSettlementList(SQLite::Database& database, const Store& store, const Office& office,
                                     const ProceedsBook& proceeds)
    : store_(store),
      office_(office),
      proceeds_(proceeds),
      candidates_(database, "WHERE id > ? AND position = 0 AND for_account = 0 ORDER BY id LIMIT ?") {}

payouts::DueSettlements DueSettlementList::page(const payouts::AskDueSettlements& ask, const RunFacts& runs) const {
  payouts::DueSettlements found;
  std::vector<std::string> numbers;
  for (const DocumentRow& row : candidates_.all(ask.after, DocumentTable::kPage)) {
    if (ask.with_checks && !numbers.empty() && row.sale != found.settlements.front().sale) break;
    found.next = row.id;
    const Statement one = store_.documents().statement(row);
    if (one.document.kind != DocumentKind::settlement || balance_of(one) <= 0 ||
        !store_.reservations().check_unreserved(one.document))
      continue;
    found.settlements.push_back(summary_of(row, one));
    numbers.push_back(row.number);
  }
  if (!ask.with_checks) return found;
  found.settlements.clear();
  auto checks = check(numbers, runs);
  for (payouts::PayoutCheck& one : checks.value()) {
    // This is the only warning about lots that clients of version 1.3.0 know.
    one.settlement.unpaid = !one.warnings.empty();
    found.settlements.push_back(std::move(one.settlement));
  }
  if (found.settlements.size() < numbers.size()) found.next = found.settlements.back().id;
  return found;
}

Result<std::vector<payouts::PayoutCheck>> DueSettlementList::check(const std::vector<std::string>& numbers,
                                                                   const RunFacts& runs) const {
  std::vector<payouts::PayoutCheck> checks;
  if (numbers.empty()) return checks;
  const DocumentTable& documents = store_.documents();
  const std::string id = documents.row(numbers.front()).value_or(DocumentRow{}).sale;
  Books books = store_.books_of(id, kLevel).value_or(Books{});
  std::optional<PayoutHolds> holds;
  std::optional<LotFunds> in_shop;
  if (id.empty()) {
    for (const DocumentRow& row : documents.shop_settlements()) books.statements.push_back(documents.statement(row));
  } else {
    office_.complete(books);
  }
  const LotFunds& funds =
      id.empty() ? in_shop.emplace(books.statements, Disputes(), kLevel) : holds.emplace(books, store_).funds();
  LinkedFunds linked(store_, proceeds_, funds, runs, kLevel);
  std::map<DocumentId, const Statement*> settlements;
  for (const Statement& one : books.statements)
    if (one.document.kind == DocumentKind::settlement) settlements[one.document.id] = &one;

  const std::size_t most = holds && holds->is_slow() ? kSlowChecksPerPage : kCheckedPerPage;
  std::size_t warned_lots = 0;
  for (const std::string& number : numbers) {
    const DocumentRow row = documents.row(number).value_or(DocumentRow{});
    if (!settlements.contains(row.id) || checks.size() == most || warned_lots >= kWarnedLotsPerPage) break;
    if (linked.rows_read() > kLinkedRowsPerPage + 2 * books.statements.size()) break;
    const Statement& settlement = *settlements.at(row.id);
    payouts::PayoutCheck one{summary_of(row, settlement), linked.warnings_for(settlement)};
    add_debts(one.settlement);
    one.settlement.hold = holds ? holds->hold_on(settlement) : proceeds_.hold_on_payout(settlement.document, kLevel);
    for (const LotWarning& warning : one.warnings) {
      one.settlement.unpaid = one.settlement.unpaid || warning.risk != LotRisk::paid_before;
      warned_lots += warning.lots.size();
    }
    checks.push_back(std::move(one));
  }
  if (checks.empty())
    return fail("unknown_document"_code, "there is no settlement " + gavel::quoted(numbers.front()),
                ErrorCode::not_found);
  return checks;
}

payouts::DueSettlement DueSettlementList::summary_of(const DocumentRow& row, const Statement& settlement) const {
  payouts::DueSettlement due{row.id,
                             row.number,
                             row.sale,
                             customer_of(store_.documents(), row).person,
                             display_name(settlement.document.party),
                             Money{balance_of(settlement), settlement.document.currency}};
  for (const Payment& payment : settlement.payments)
    if (is_reversal(payment) && payment.method == Method::bank && payment.amount < 0) due.returned = payment.time;
  return due;
}

void DueSettlementList::add_debts(payouts::DueSettlement& due) const {
  if (due.person == 0) return;
  const std::vector<Statement> statements = statements_of_person(store_.documents(), due.person);
  due.returned = std::max(due.returned, last_payout_returned(statements));
  for (const Statement& one : statements)
    if (is_deductible(store_, one, due.balance.currency)) due.debt += as_open_document(one).owed;
}

}  // namespace gavel::ledger
