#include "node/ledger/holds.hpp"

#include <algorithm>
#include <set>

#include "common/ledger/standing_lines.hpp"
#include "common/ledger/write_offs.hpp"

namespace gavel::ledger {
namespace {

std::string disputed_payment_of(const std::string& invoice) {
  return "a card payment of invoice " + invoice + " is disputed. Wait for the decision";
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
      return held("settlement " + draft.corrects_number + " is out of date. Issue the sale's settlements again");
  const StandingLines invoiced = standing_lines(books.statements, DocumentKind::invoice);
  for (const auto& [item, settled] : standing_lines(books.statements, DocumentKind::settlement)) {
    if (settled.statement->document.id != settlement.id || settled.line->kind != LineKind::lot) continue;
    const auto billed = invoiced.find(item);
    if (billed == invoiced.end() || !matches_result(books, billed->second.statement->document, *billed->second.line))
      return held("lot " + settled.line->lot + " has no current invoice. Bill it or cancel its sale");
    if (const std::string& invoice = billed->second.statement->document.number; cards.is_disputed(invoice))
      return held(disputed_payment_of(invoice));
    if (is_bad_debt(*billed->second.statement))
      return held("lot " + settled.line->lot + " is on invoice " + billed->second.statement->document.number +
                  ", which was written off and not paid. Cancel its sale");
  }
  return {};
}

std::vector<Statement> without_held_settlements(const std::vector<Statement>& statements, const cards::Cards& cards) {
  std::set<const Statement*> unpaid;
  for (const Statement& one : statements)
    if (one.document.kind == DocumentKind::invoice && (cards.is_disputed(one.document.number) || is_bad_debt(one)))
      unpaid.insert(&one);
  const StandingLines invoiced = standing_lines(statements, DocumentKind::invoice);
  std::set<const Statement*> held;
  for (const auto& [item, settled] : standing_lines(statements, DocumentKind::settlement))
    if (const auto billed = invoiced.find(item); billed != invoiced.end() && unpaid.contains(billed->second.statement))
      held.insert(settled.statement);
  std::vector<Statement> others;
  std::ranges::copy_if(statements, std::back_inserter(others),
                       [&held](const Statement& one) { return !held.contains(&one); });
  return others;
}

}  // namespace gavel::ledger
