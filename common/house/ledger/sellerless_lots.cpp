#include "common/house/ledger/sellerless_lots.hpp"

#include <algorithm>
#include <map>

#include "common/house/ledger/journal.hpp"
#include "common/house/ledger/payment_kinds.hpp"
#include "common/house/ledger/standing_lines.hpp"

namespace gavel::ledger {

bool needs_seller(const LotResult& lot) {
  return lot.state == sale::State::sold && lot.consignor.account.empty() &&
         lot.billing.ownership == Ownership::consigned;
}

bool has_no_consignors(const Books& books) {
  const auto is_free = [](const Bands& commission) {
    return std::ranges::all_of(commission, [](const sale::Band& band) { return band.rate == 0; });
  };
  return std::ranges::all_of(books.results, [&](const LotResult& lot) {
    return belongs_to_house(lot) ||
           (lot.consignor.account.empty() && is_free(lot.billing.commission.value_or(books.terms.commission)));
  });
}

bool belongs_to_house(const LotResult& lot) { return lot.billing.ownership != Ownership::consigned; }

std::vector<Payment> rebookings_due(const Books& books, WallTime now) {
  std::map<std::pair<DocumentId, std::string>, Amount> debits;
  const StandingLines invoiced = standing_lines(books.statements, DocumentKind::invoice);
  for (const LotResult& lot : books.results) {
    const auto billed = invoiced.find({LineKind::lot, lot.lot, 0});
    if (billed == invoiced.end() || !belongs_to_house(lot)) continue;
    const auto& [invoice, line] = billed->second;
    if (line->ownership != Ownership::consigned) continue;
    const Account income = lot.billing.ownership == Ownership::own ? Account::own_lots : Account::donated_lots;
    debits[{invoice->document.id, std::string(words_for(Account::unsettled))}] += line->amount;
    debits[{invoice->document.id, std::string(words_for(income))}] -= line->amount;
  }
  for (const Statement& one : books.statements)
    for (const Payment& earlier : one.payments)
      if (const PaymentFacts facts = classify(earlier); facts.kind == PaymentKind::rebooking)
        debits[{one.document.id, facts.counterpart}] -= earlier.amount;
  std::vector<Payment> due;
  for (const auto& [key, amount] : debits)
    if (amount != 0)
      due.push_back(
          {.document = key.first, .time = now, .amount = amount, .method = Method::offset, .reference = key.second});
  return due;
}

}  // namespace gavel::ledger
