#include "node/house/sale/consignments.hpp"

#include <utility>

#include "common/house/ledger/released.hpp"
#include "common/house/sale/parties.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

/// `change` edits the consignment of a lot that is in the shop.
template <class Change>
void revise_consignment(SaleBook& book, handover::LotMove& move, const Change& change) {
  // Until a restored sale has read its moves, a new version could hide one that the ledger has.
  if (!move.consignment || !is_away(move.state) || !knows_its_moves(book)) return;
  const handover::Consignment before = *move.consignment;
  change(*move.consignment);
  if (*move.consignment == before) return;
  // The shop needs to know the owner, who cannot be deleted while the lot is for sale.
  const ledger::LotResult& now = move.consignment->lot;
  if (move.state == handover::MoveState::moved &&
      (now.consignor != before.lot.consignor || now.billing.ownership != before.lot.billing.ownership))
    move.state = handover::MoveState::moving;
  ++move.version;
  ++book.record().moves.changes;
}

}  // namespace

handover::Consignment consignment_of(const SaleBook& book, const LotTerms& lot) {
  handover::Consignment consignment{ledger::terms_of(book.terms()), ledger::result_of(lot, State::passed, 0, 0, {})};
  consignment.lot.consignor.key = seller_key(book, lot.seller);
  // Each purchase passes the consignment on to the ledger, which does not need these.
  for (std::string* text : {&consignment.terms.title, &consignment.terms.letterhead, &consignment.lot.title})
    text->clear();
  consignment.terms.premium.clear();
  consignment.lot.billing.premium.reset();
  return consignment;
}

Result<void> check_consignment_change(const SaleBook& book, const LotTerms& before, const LotTerms& after) {
  if (after.seller == before.seller && after.billing == before.billing && after.taxed == before.taxed) return {};
  const std::string subject = "cannot change the seller or the billing of lot " + after.number;
  if (!knows_its_moves(book))
    return fail("sale_recovering"_code,
                subject + " yet: the sale was restored, and is reading its moved lots from the ledger. Try again");
  const Departure* departure = departure_of(book.record().moves.departures, after.number);
  if (departure == nullptr || departure->move.to.sale.empty()) return {};
  return fail("lot_moved"_code, subject + ": it has moved to " + place_of(departure->move.to) + ". Correct it there");
}

void update_consignment(SaleBook& book, const LotTerms& lot) {
  if (Departure* departure = departure_of(book.record().moves.departures, lot.number))
    revise_consignment(book, departure->move,
                       [&](handover::Consignment& one) { one.lot = consignment_of(book, lot).lot; });
}

void update_consignments(SaleBook& book, const Terms& after) {
  // Only what staff change is passed on, because a restore may have set the other terms back.
  const Terms& before = book.terms();
  for (Departure& departure : book.record().moves.departures) {
    revise_consignment(book, departure.move, [&](handover::Consignment& one) {
      if (after.commission != before.commission) one.terms.commission = after.commission;
      if (after.tax_treatment != before.tax_treatment) one.terms.tax_treatment = after.tax_treatment;
      if (after.tax == before.tax && after.tax_tenths == before.tax_tenths) return;
      one.terms.tax = after.tax;
      one.terms.tax_tenths = after.tax_tenths;
    });
  }
}

LotTerms with_consignment(SaleBook& book, LotTerms lot, const handover::Consignment& recorded) {
  const std::string& sale = book.terms().sale;
  ledger::Party owner = recorded.lot.consignor;
  if (lot.seller != owner.account || seller_key(book, lot.seller) != owner.key) {
    // A name that was typed in this sale is adopted like one that returns from another sale.
    if (owner.key.kind == PartyKind::name && folded_seller(owner.key.name) == folded_seller(owner.account))
      owner.key.name = sale + '/' + owner.key.name;
    lot.seller = adopt_seller(book, owner.account, owner.key, sale);
  }
  lot.taxed = recorded.lot.taxed;
  auto premium = std::move(lot.billing.premium);
  lot.billing = recorded.lot.billing;
  lot.billing.premium = std::move(premium);
  return lot;
}

}  // namespace gavel::sale
