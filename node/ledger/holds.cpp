#include "node/ledger/holds.hpp"

#include <algorithm>
#include <set>

#include "common/ledger/drafts.hpp"
#include "common/ledger/standing_lines.hpp"
#include "common/ledger/totals.hpp"
#include "common/ledger/write_offs.hpp"
#include "common/sale/mistakes.hpp"

namespace gavel::ledger {
namespace {

std::string disputed_payment_of(const std::string& invoice) {
  return "a card payment of invoice " + invoice + " is disputed. Wait for the decision";
}

/// Whether the buyer's bank took back a payment for this lot, and the buyer has not paid again. The payment may have
/// been for an earlier invoice, which no offset links to this one.
bool is_charged_back(const std::vector<Statement>& statements, const cards::Cards& cards, const StandingLine& billed,
                     Level level) {
  if (!has(level, Feature::fixed_terms) || sale::broken(sale::Mistake::ignores_lost_dispute)) return false;
  const Document& invoice = billed.statement->document;
  return balance_of(*billed.statement) > 0 && std::ranges::any_of(statements, [&](const Statement& one) {
           return !one.payments.empty() && one.document.kind == DocumentKind::invoice &&
                  is_billed_to(one.document, invoice.paddle, invoice.party) &&
                  std::ranges::count(one.document.lines, billed.line->lot, &Line::lot) > 0 &&
                  cards.has_lost_dispute(one.document.number);
         });
}

}  // namespace

std::string hold_on_lots(const Books& books, const cards::Cards& cards, const std::vector<PickupRow>& rows) {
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
    if (is_first && cards.is_disputed(row.invoice)) return held(disputed_payment_of(row.invoice));
  }
  return {};
}

std::string hold_on_payout(const Books& books, const cards::Cards& cards, const Document& settlement) {
  const auto held = [&settlement](const std::string& why) {
    return "cannot pay out " + settlement.number + ": " + why + ", or record the payout with --force";
  };
  const auto due = settlements_due(books, {.only = settlement.party}, {});
  if (!due) return held(due.error().message);
  // A correction of the consignor's other settlements is offset against this one.
  for (const Document& draft : *due)
    if (draft.corrects != 0 && is_same_party(draft.party, settlement.party))
      return held("settlement " + draft.corrects_number + " is out of date. Issue the sale's settlements again" +
                  (has(books.level, Feature::fixed_terms) ? " (include unpaid lots if nothing is issued)" : ""));
  const StandingLines invoiced = standing_lines(books.statements, DocumentKind::invoice);
  std::set<DocumentId> compared;
  for (const auto& [item, settled] : standing_lines(books.statements, DocumentKind::settlement)) {
    if (settled.statement->document.id != settlement.id || settled.line->kind != LineKind::lot) continue;
    const auto billed = invoiced.find(item);
    if (billed == invoiced.end() || !matches_result(books, billed->second.statement->document, *billed->second.line))
      return held("lot " + settled.line->lot + " has no current invoice. Bill it or cancel its sale");
    // The buyer's tax status can also explain another treatment.
    if (const Document& sold = billed->second.statement->document;
        has(books.level, Feature::fixed_terms) && billed->second.line->treatment.name != settled.line->treatment.name &&
        compared.insert(sold.id).second && is_outdated(books, sold.id))
      return held("invoice " + sold.number + " is out of date. Issue the sale's invoices again");
    if (const std::string& invoice = billed->second.statement->document.number; cards.is_disputed(invoice))
      return held(disputed_payment_of(invoice));
    if (is_charged_back(books.statements, cards, billed->second, books.level))
      return held("the payment for lot " + settled.line->lot +
                  " was taken back after a dispute. Wait until the buyer pays invoice " +
                  billed->second.statement->document.number + ", cancel the lot's sale");
    if (is_bad_debt(*billed->second.statement))
      return held("lot " + settled.line->lot + " is on invoice " + billed->second.statement->document.number +
                  ", which was written off and not paid. Cancel its sale");
  }
  return {};
}

std::vector<Statement> without_held_settlements(const std::vector<Statement>& statements, const cards::Cards& cards,
                                                Level level) {
  std::set<const Statement*> unpaid;
  for (const Statement& one : statements)
    if (one.document.kind == DocumentKind::invoice && (cards.is_disputed(one.document.number) || is_bad_debt(one)))
      unpaid.insert(&one);
  const StandingLines invoiced = standing_lines(statements, DocumentKind::invoice);
  std::set<const Statement*> held;
  for (const auto& [item, settled] : standing_lines(statements, DocumentKind::settlement))
    if (const auto billed = invoiced.find(item);
        billed != invoiced.end() &&
        (unpaid.contains(billed->second.statement) || is_charged_back(statements, cards, billed->second, level)))
      held.insert(settled.statement);
  std::vector<Statement> others;
  std::ranges::copy_if(statements, std::back_inserter(others),
                       [&held](const Statement& one) { return !held.contains(&one); });
  return others;
}

}  // namespace gavel::ledger
