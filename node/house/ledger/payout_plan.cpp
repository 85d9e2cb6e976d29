#include "node/house/ledger/payout_plan.hpp"

#include <algorithm>
#include <set>

#include "common/base/plain_text.hpp"
#include "common/house/ledger/balances.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/text/text.hpp"
#include "node/house/ledger/customers.hpp"
#include "node/house/ledger/due_settlements.hpp"

namespace gavel::ledger {
namespace {

tl::unexpected<Error> payout_changed(const std::string& what) {
  return fail("payout_changed"_code,
              "cannot create the run, because " + what + " has changed. Review what is due again");
}

Result<Document> settlement_to_pay(const Store& store, const payouts::PayoutPart& part, people::PersonId person,
                                   Currency currency) {
  const auto row = store.documents().row(part.settlement);
  Statement one = row ? store.documents().statement(*row) : Statement();
  if (!row || one.document.kind != DocumentKind::settlement)
    return fail("unknown_document"_code, "there is no settlement " + gavel::quoted(part.settlement),
                ErrorCode::not_found);
  if (customer_of(store.documents(), *row) != PartyKey::of_person(person))
    return payout_changed("the consignor of " + row->number);
  if (const auto unreserved = store.reservations().check_unreserved(one.document); !unreserved)
    return tl::unexpected(unreserved.error());
  if (one.document.currency != currency || part.amount <= 0 || part.amount != balance_of(one))
    return payout_changed("the balance of " + row->number);
  return std::move(one.document);
}

/// Takes up to `most` off the part, and returns how much it took. `debts` gain their new rows.
Amount deduct_from_part(payouts::PayoutPart& part, const Document& settlement, std::vector<Statement>& debts,
                        Amount most, WallTime now, std::vector<Payment>& deductions) {
  Amount taken = 0;
  for (Statement& debt : debts) {
    const Amount amount = std::min({most - taken, part.amount, as_open_document(debt).owed});
    if (amount <= 0) continue;
    const auto rows = offset_rows(settlement, debt.document, amount, now);
    deductions.insert(deductions.end(), rows.begin(), rows.end());
    debt.payments.push_back(rows.back());
    part.amount -= amount;
    taken += amount;
  }
  return taken;
}

Result<void> add_to_plan(PayoutPlan& plan, const Store& store, payouts::Payout payout, WallTime now) {
  const Currency currency = plan.total.currency;
  std::vector<Statement> debts;
  if (payout.deducted > 0) debts = deductible_debts(store, payout.person, currency);
  Amount to_deduct = payout.deducted;
  std::set<DocumentId> listed;
  for (payouts::PayoutPart& part : payout.parts) {
    const auto settlement = settlement_to_pay(store, part, payout.person, currency);
    if (!settlement) return tl::unexpected(settlement.error());
    part.settlement = settlement->number;
    if (!listed.insert(settlement->id).second)
      return fail("payout_run_invalid"_code, "the run lists " + part.settlement + " twice. List it once");
    to_deduct -= deduct_from_part(part, *settlement, debts, to_deduct, now, plan.deductions);
    const auto total = checked_add(plan.total, {part.amount, currency});
    if (!total) return fail("payout_run_invalid"_code, "the run's total is too large. Split it into several runs");
    plan.total = *total;
  }
  if (to_deduct != 0) return payout_changed("the debt of person " + std::to_string(payout.person));
  std::erase_if(payout.parts, [](const payouts::PayoutPart& part) { return part.amount == 0; });
  if (!payout.parts.empty()) plan.transfers.push_back(std::move(payout));
  return {};
}

}  // namespace

Result<PayoutPlan> plan_payout_run(const Store& store, const payouts::CreatePayoutRun& create, WallTime now) {
  if (create.transfers.size() > payouts::kMaxTransfers)
    return fail("payout_run_invalid"_code, "a run can have at most " + std::to_string(payouts::kMaxTransfers) +
                                               " transfers. Split it into several runs");
  if (!is_plain_text(create.day, 10, 10))
    return fail("payout_run_invalid"_code, "invalid day: write it like 2027-01-31");
  PayoutPlan plan{.total = {0, create.currency}};
  std::set<people::PersonId> payees;
  for (const payouts::Payout& payout : create.transfers) {
    if (payout.person == 0 || !payees.insert(payout.person).second || payout.bank_account.number.empty())
      return fail("payout_run_invalid"_code, "each transfer needs a different person, and that person's bank account");
    if (const auto added = add_to_plan(plan, store, payout, now); !added) return tl::unexpected(added.error());
  }
  if (plan.transfers.empty())
    return fail("nothing_due"_code,
                "the run would transfer nothing. Select a settlement that is larger than its deduction");
  return plan;
}

}  // namespace gavel::ledger
