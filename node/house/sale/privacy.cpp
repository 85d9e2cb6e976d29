#include "node/house/sale/privacy.hpp"

#include <algorithm>
#include <utility>

#include "common/house/sale/mistakes.hpp"
#include "common/house/sale/public_fields.hpp"

namespace gavel::sale {
namespace {

/// Of sealed bids, only the winning one has a public price.
Amount price_produced(const Lot& lot, const Offer& offer) {
  if (broken(Mistake::publishes_maxima)) return offer.amount;
  if (!takes_sealed_bids(lot)) {
    // A maximum bid that meets the reserve raises the price to it. That price may never have been displayed: the bid
    // may be from before the opening, or the house may have lowered the reserve since.
    const Amount price = lot.effect_of(offer.ordinal).price;
    const bool is_reserve = offer.maximum && price == lot.terms().reserve && price > lot.terms().start_price.minor;
    return is_reserve && price != lot.standing().price ? 0 : price;
  }
  const bool won = lot.state() == State::sold && !lot.record().offered_on && !lot.record().entered &&
                   lot.standing().offer == offer.ordinal;
  return won ? lot.record().price : 0;
}

}  // namespace

bool takes_sealed_bids(const Lot& lot) { return lot.terms().kind == Kind::sealed || lot.terms().kind == Kind::vickrey; }

bool is_disclosed(const Lot& lot) { return lot.sale().full_disclosure && has_ended(lot.state()); }

LotView public_view(const Lot& lot, WallTime now) {
  LotView view = lot.view(now);
  if (view.state != State::passed || is_disclosed(lot)) return view;
  // No buyer pays this price, and it may follow from amounts that were never public.
  if (takes_sealed_bids(lot) || !lot.shows_prices()) view.price = lot.terms().start_price;
  if (view.offered_to != 0) view.price.minor = 0;
  return view;
}

LotEntry public_entry(const Lot& lot, WallTime now) { return {Public(lot.terms()).record(), public_view(lot, now)}; }

Note public_note(Note note) {
  // The note of an offer ends with its price. The hash chain covers these words, so the sale keeps them as they are.
  if (note.what.starts_with(kOfferedOn)) note.what.resize(std::min(note.what.find(kOfferPrice), note.what.size()));
  return note;
}

Story public_story(const Lot& lot) {
  const bool ended = has_ended(lot.state());
  Story story{lot.terms().number, {}, {}, {}, {}};
  for (const Note& note : lot.record().notes) story.notes.push_back(public_note(ended ? note : without_proof(note)));
  if (!ended) return story;
  story.chain = lot.record().chain;
  story.outcome = Public(lot.outcome()).record();
  story.outcome->terms = Public(lot.terms()).record();
  if (lot.state() == State::sold) story.outcome->price = lot.record().price;
  return story;
}

Bids public_history(const Lot& lot, std::uint64_t from, std::uint32_t most) {
  Bids page;
  page.at_prices = true;
  if (lot.state() == State::planned || lot.is_sealed()) return page;
  for (std::uint64_t ordinal = std::max<std::uint64_t>(from, 1); ordinal <= lot.offers().size(); ++ordinal) {
    const BidEffect effect = lot.effect_of(ordinal);
    if (!effect.shows) continue;
    if (page.bids.size() == std::clamp(most, 1U, kMaxPage)) {
      page.next = ordinal;
      break;
    }
    const Offer& offer = lot.offers()[ordinal - 1];
    page.bids.push_back(Public(offer).record());
    if (lot.shows_prices()) page.bids.back().amount = price_produced(lot, offer);
    if (lot.is_voided(ordinal)) page.voided.push_back(ordinal);
    if (effect.outbid) page.outbid.push_back(ordinal);
  }
  return page;
}

}  // namespace gavel::sale
