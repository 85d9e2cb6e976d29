// Reports where a sale's lots are. Nothing here changes the sale.
#include <set>

#include "common/house/ledger/fingerprint.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/wire/family.hpp"
#include "common/wire/visit.hpp"
#include "node/house/sale/moves.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

handover::MatchingLots matching_lots(const SaleBook& book, const handover::AskMatchingLots& ask) {
  const std::set<Digest> wanted(ask.fingerprints.begin(), ask.fingerprints.end());
  handover::MatchingLots found;
  for (LotIndex index = 0; index < book.size(); ++index) {
    const Lot& lot = book.lot(index);
    const Digest fingerprint = fingerprint_of(lot.terms());
    if (!wanted.contains(fingerprint)) continue;
    const Departure* departure = departure_of(book.record().moves.departures, lot.terms().number);
    if (departure == nullptr && !why_gone(book, lot.terms().number).empty()) continue;
    found.lots.push_back(
        {fingerprint, book.terms().sale, lot.terms().number, lot.state(), !why_in_demand(lot).empty()});
    if (departure != nullptr) found.lots.back().moved_to = departure->move.to.sale;
  }
  return found;
}

}  // namespace

std::string place_of(const handover::Destination& to) { return to.sale.empty() ? "the shop" : "sale " + to.sale; }

std::string why_in_demand(const Lot& lot) {
  if (lot.state() == State::sold) return "is sold";
  if (lot.record().offered_to != 0) return "is on offer to a bidder";
  if (has_ended(lot.state())) return {};
  if (lot.state() != State::planned) return "is open for bidding";
  return lot.size() > 0 ? "has bids" : "";
}

std::string epoch_of(const SaleBook& book) {
  return book.record().restores.empty() ? std::string() : book.record().restores.back().series;
}

bool knows_its_moves(const SaleBook& book) { return book.record().moves.epoch == epoch_of(book); }

std::string why_gone(const SaleBook& book, const std::string& number) {
  const Moves& moves = book.record().moves;
  if (!is_lot_number(number) || broken(Mistake::moved_lot_stays)) return {};
  if (const Departure* departure = departure_of(moves.departures, number))
    return "lot " + number + " has moved to " + place_of(departure->move.to) +
           ". To bring it back, run gavel lot recall " + book.terms().sale + '/' + number;
  for (const Arrival& arrival : moves.arrivals)
    if (!arrival.refusal.empty() && compare_lot_numbers(arrival.lot, number) == 0)
      return "lot " + number + " has returned to its earlier sale. Use " + arrival.move.sale + '/' + arrival.move.lot;
  return {};
}

std::string why_still_moving(const SaleBook& book) {
  for (const Departure& departure : book.record().moves.departures)
    if (awaits_target(departure.move.state))
      return "cannot archive the sale: lot " + departure.move.lot + " is waiting for a response from " +
             place_of(departure.move.to) + ". Check gavel health, then try again";
  return {};
}

Bytes list_moves(const SaleBook& book, BytesView question) {
  const wire::Decoded<handover::Question> asked(question);
  if (!asked)
    return wire::encode_as<Answer>(
        with_code("malformed"_code, Refused{"invalid sale query: " + asked.error().message}));
  return wire::visit<Bytes>(
      *asked,
      [&](const handover::AskMatchingLots& ask) { return wire::encode_as<handover::Answer>(matching_lots(book, ask)); },
      [&](const handover::AskMoves& ask) {
        const std::vector<Departure>& all = book.record().moves.departures;
        handover::LotMoves page;
        std::uint32_t next = ask.from;
        for (; next < all.size() && page.moves.size() < kMaxList; ++next)
          if (!all[next].detached) page.moves.emplace_back(all[next].move).consignment.reset();
        if (next < all.size()) page.next = next;
        return wire::encode_as<handover::Answer>(page);
      });
}

}  // namespace gavel::sale
