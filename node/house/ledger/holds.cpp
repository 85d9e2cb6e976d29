#include "node/house/ledger/holds.hpp"

#include <algorithm>
#include <set>

#include "common/house/ledger/drafts.hpp"
#include "common/house/ledger/standing_lines.hpp"
#include "common/house/sale/mistakes.hpp"
#include "node/house/ledger/disputes.hpp"

namespace gavel::ledger {
namespace {

std::string disputed_payment_of(const std::string& invoice) {
  return "a card payment of invoice " + invoice + " is disputed. Wait for the decision";
}

/// Whether the buyer's bank took back a payment for this lot, and the buyer has not paid again. The payment may have
/// been for an earlier invoice, which no offset links to this one.
bool is_charged_back(const LotFunds& funds, const Store& store, const StandingLine& billed, Level level) {
  if (!has(level, Feature::fixed_terms) || sale::broken(sale::Mistake::ignores_lost_dispute)) return false;
  const Document& invoice = billed.statement->document;
  return funds.received(*billed.statement).open > 0 &&
         std::ranges::any_of(funds.history_of(billed.line->lot), [&](const Statement* one) {
           return !one->payments.empty() && one->document.kind == DocumentKind::invoice &&
                  is_billed_to(one->document, invoice.paddle, invoice.party) &&
                  disputed_amount(store, one->document.id, payment::DisputeState::lost, level) > 0;
         });
}

}  // namespace

std::string hold_on_lots(const Books& books, const Store& store, const std::vector<PickupRow>& rows) {
  const StandingLines invoiced = standing_lines(books.statements, DocumentKind::invoice);
  std::set<std::string> checked;
  for (const PickupRow& row : rows) {
    const auto held = [&row](const std::string& why) {
      return "cannot release lot " + row.lot + ": " + why + ", or release it with --force";
    };
    const auto& [invoice, line] = invoiced.at({LineKind::lot, row.lot, 0});
    const bool is_first = checked.insert(row.invoice).second;
    if (!matches_result(books, invoice->document, *line) || (is_first && is_outdated(books, invoice->document.id)))
      return held("invoice " + row.invoice + " is out of date. Issue the sale's invoices again");
    if (is_first && disputed_amount(store, invoice->document.id, payment::DisputeState::open, books.level) > 0)
      return held(disputed_payment_of(row.invoice));
  }
  return {};
}

PayoutHolds::PayoutHolds(const Books& books, const Store& store, const std::optional<Party>& only)
    : books_(books),
      store_(store),
      funds_(books.statements, open_disputes(store, books.statements, books.level), books.level),
      drafts_(settlements_due(books, {.only = only}, {})) {
  for (const LotResult& lot : books.results) results_.emplace(lot.lot, &lot);
}

std::string PayoutHolds::hold_on(const Statement& settlement) {
  const Document& document = settlement.document;
  const auto held = [&document](const std::string& why) {
    return "cannot pay out " + document.number + ": " + why + ", or record the payout with --force";
  };
  Result<std::vector<Document>> own;
  if (!drafts_) own = settlements_due(books_, {.only = document.party}, {});
  if (!own) return held(own.error().message);
  // A correction of the consignor's other settlements is offset against this one.
  for (const Document& draft : drafts_ ? *drafts_ : *own)
    if (draft.corrects != 0 && is_same_party(draft.party, document.party))
      return held("settlement " + draft.corrects_number + " is out of date. Issue the sale's settlements again" +
                  (has(books_.level, Feature::fixed_terms) ? " (include unpaid lots if nothing is issued)" : ""));
  for (const StandingLine& settled : funds_.lots_on(settlement))
    if (const std::string why = hold_on_lot(*settled.line); !why.empty()) return held(why);
  return {};
}

std::string PayoutHolds::hold_on_lot(const Line& settled) {
  const auto found = funds_.invoiced().find(item_of(settled));
  const auto result = results_.find(settled.lot);
  if (found == funds_.invoiced().end() || result == results_.end() ||
      !matches_result(*result->second, found->second.statement->document, *found->second.line))
    return "lot " + settled.lot + " has no current invoice. Bill it or cancel its sale";
  const StandingLine& billed = found->second;
  const Document& invoice = billed.statement->document;
  // The buyer's tax status can also explain another treatment.
  if (has(books_.level, Feature::fixed_terms) && billed.line->treatment.name != settled.treatment.name) {
    if (!outdated_) outdated_ = outdated_invoices(books_);
    if (outdated_->contains(invoice.id))
      return "invoice " + invoice.number + " is out of date. Issue the sale's invoices again";
  }
  const ReceivedMoney& money = funds_.received(*billed.statement);
  if (money.is_disputed) return disputed_payment_of(invoice.number);
  if (is_charged_back(funds_, store_, billed, books_.level))
    return "the payment for lot " + settled.lot +
           " was taken back after a dispute. Wait until the buyer pays invoice " + invoice.number +
           ", cancel the lot's sale";
  if (money.is_bad_debt)
    return "lot " + settled.lot + " is on invoice " + invoice.number +
           ", which was written off and not paid. Cancel its sale";
  return {};
}

std::vector<Statement> without_held_settlements(const std::vector<Statement>& statements, const Store& store,
                                                Level level) {
  const LotFunds funds(statements, open_disputes(store, statements, level), level);
  std::set<const Statement*> held;
  for (const auto& [item, settled] : funds.settled()) {
    const auto billed = funds.invoiced().find(item);
    if (billed == funds.invoiced().end()) continue;
    const ReceivedMoney& money = funds.received(*billed->second.statement);
    if (money.is_disputed || money.is_bad_debt || is_charged_back(funds, store, billed->second, level))
      held.insert(settled.statement);
  }
  std::vector<Statement> others;
  std::ranges::copy_if(statements, std::back_inserter(others),
                       [&held](const Statement& one) { return !held.contains(&one); });
  return others;
}

}  // namespace gavel::ledger
