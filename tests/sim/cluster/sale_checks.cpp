#include "tests/sim/cluster/sale_checks.hpp"

#include <algorithm>
#include <set>

#include "common/house/sale/proof.hpp"
#include "tests/sim/checkers/violation.hpp"

namespace gavel::sim {
namespace {

void check_answered(const sale::SaleBook& book, const std::vector<AnsweredBid>& answered) {
  std::set<std::pair<SessionId, RequestNumber>> recorded;
  for (sale::LotIndex i = 0; i < book.size(); ++i)
    for (const auto& offer : book.lot(i).offers())
      if (!recorded.emplace(offer.session, offer.request).second)
        throw Violation(Invariant::exactly_once, "a bid for a lot is recorded twice");
  for (const auto& [session, request, bid, reply] : answered) {
    if (recorded.contains({session, request}) != is_recorded(reply.verdict))
      throw Violation(Invariant::durability, "a bid for lot " + bid.lot + " is not in the record as it was answered");
    if (!is_recorded(reply.verdict)) continue;
    const sale::Lot& lot = book.lot(book.find(bid.lot).value());
    if (reply.ordinal > lot.offers().size() || lot.offers()[reply.ordinal - 1].amount != bid.amount.minor ||
        lot.chain_at(reply.ordinal) != reply.chain)
      throw Violation(Invariant::total_order,
                      "the chain of lot " + bid.lot + " does not lead through a bid that was acknowledged");
  }
}

/// By a plain look at the bids, without the service's reckoning.
void check_buyer(const sale::Lot& lot) {
  std::vector<sale::Offer> counting;
  for (const auto& offer : lot.offers()) {
    if (std::ranges::count(lot.record().voided, offer.ordinal) > 0) continue;
    if (lot.terms().kind >= sale::Kind::sealed)
      std::erase_if(counting, [&](const auto& former) { return former.paddle == offer.paddle; });
    counting.push_back(offer);
  }
  const auto best = std::ranges::max_element(counting, {}, &sale::Offer::amount);
  const bool sells = best != counting.end() && best->amount >= lot.terms().reserve && !lot.record().unsold;
  if (lot.record().buyer != (sells ? best->paddle : 0) ||
      (sells && (lot.record().price > best->amount || lot.record().price < lot.terms().reserve)))
    throw Violation(Invariant::books, "lot " + lot.terms().number + " did not go as its bids say");
}

}  // namespace

void check_sale_book(const sale::SaleBook& book, const std::vector<AnsweredBid>& answered) {
  check_answered(book, answered);
  if (book.galleries().photos() > 0)
    throw Violation(Invariant::durability, "a lot refers to a file that is not stored");
  for (sale::LotIndex i = 0; i < book.size(); ++i) {
    const sale::Lot& lot = book.lot(i);
    check_buyer(lot);
    if (const auto held = sale::verify_lot(lot.story(), lot.offers(), book.terms().steps); !held)
      throw Violation(Invariant::books, "lot " + lot.terms().number + ": " + held.error().message);
  }
}

}  // namespace gavel::sim
