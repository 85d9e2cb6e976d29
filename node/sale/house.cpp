// What the house may do: the catalogue, who takes part, when lots open, and putting right what went wrong. Everything
// that touches a lot with bids has a reason, which everybody sees.
#include <algorithm>
#include <array>
#include <chrono>
#include <string>
#include <utility>

#include "common/base/check.hpp"
#include "node/sale/sale_service.hpp"
#include "node/services/text.hpp"

namespace gavel::sale {
namespace {

bool is_reason(const std::string& reason) { return is_plain_text(reason, 1, kMaxReason); }
constexpr const char* kNoReason = "a reason is needed, of 1 to 256 bytes, which everybody sees";
constexpr const char* kPausedSale = "the sale is paused: resume it first";

std::string unknown(const std::string& lot) { return "there is no lot " + gavel::quoted(lot); }

/// Of something that is still to come.
bool is_ahead(WallTime time, WallTime now) { return time > now && time <= now + kMaxSpan; }

}  // namespace

Reply SaleService::on(const Context& context, const PutLot& put, Events& events) {
  if (auto sound = check_lot(put.lot, book_->terms()); !sound) return refused(sound.error().message);
  if (!is_plain_text(put.lot.title, 0, kMaxTitle) || !is_plain_text(put.lot.seller, 0, kMaxName))
    return refused("lot " + put.lot.number + ": titles and names are text without control characters");
  const auto known = book_->find(put.lot.number);
  if (!known) {
    if (book_->size() >= kMaxLots) return refused("a sale has " + std::to_string(kMaxLots) + " lots at most");
    return done(book_->add(put.lot));
  }
  const Lot& lot = book_->lot(*known);
  LotTerms after = put.lot;
  after.number = lot.terms().number;  // as it was written first
  if (after == lot.terms()) return done(*known);
  if (lot.state() != State::planned && after.kind != lot.terms().kind)
    return refused("lot " + after.number + " has been opened: its kind is fixed");
  if (has_ended(lot.state()) && lot.state() != State::withdrawn) {
    LotTerms titled = lot.terms();
    titled.title = put.lot.title;
    if (after != titled) return refused("lot " + after.number + " has ended: only its title can change");
  }
  if (lot.size() > 0) {
    if (auto fits = check_correction(lot.terms(), after); !fits) return refused(fits.error().message);
  }
  const bool tells = lot.state() != State::planned || lot.size() > 0;
  if (tells && !is_reason(put.reason)) return refused(kNoReason);
  if (lot.record().notes.size() >= kMaxNotes) return refused("the lot was corrected too often");
  book_->change(*known, [&](Lot& one) { one.correct(after); });
  if (tells) tell(context, *known, events, Note{context.slot, context.time, "corrected", put.reason});
  return done(*known);
}

Reply SaleService::on(const Context& /*context*/, const Register& registration, Events& /*events*/) {
  if (!is_plain_text(registration.bidder, 1, kMaxName)) return refused("no name of a bidder", Verdict::bad_name);
  if (registration.limit < 0 || registration.limit > kMaxAmount) return refused("a limit out of bounds");
  if (book_->paddle_of(registration.bidder) == 0 && book_->bidders() >= kMaxBidders)
    return refused("the sale has as many bidders as it can have");
  Done done;
  done.paddle = book_->put_bidder(registration.bidder, registration.limit);
  return done;
}

Reply SaleService::on(const Context& context, const Schedule& schedule, Events& events) {
  if (book_->is_paused()) return refused(kPausedSale);
  const bool by_hand = schedule.end == WallTime{};
  if (!by_hand) {
    const bool sound = schedule.start >= context.time && schedule.start <= context.time + kMaxSpan &&
                       is_ahead(schedule.end, schedule.start) && schedule.every >= Duration{} &&
                       schedule.every <= std::chrono::hours(24);
    if (!sound) return refused("lots open now or later, end after that, and at most a day after one another");
  }
  std::size_t planned = 0;
  WallTime end = schedule.end;
  for (const auto& [number, index] : book_->by_number()) {
    if (book_->lot(index).state() != State::planned) continue;
    ++planned;
    book_->change(index, [&](Lot& lot) { lot.schedule(by_hand ? WallTime{} : schedule.start, end); });
    if (!by_hand) end = end + schedule.every;
  }
  if (planned == 0) return refused("the sale has no lot that is still planned");
  push_note(context, "scheduled", std::to_string(planned) + (planned == 1 ? " lot" : " lots"), events);
  return Done{};
}

// ---- stepping in ------------------------------------------------------------------------------------------------

Reply SaleService::on(const Context& context, const Intervene& intervene, Events& events) {
  if (!is_reason(intervene.reason)) return refused(kNoReason);
  if (intervene.lot.empty()) return intervene_in_sale(context, intervene, events);
  const auto index = book_->find(intervene.lot);
  if (!index) return refused(unknown(intervene.lot), Verdict::unknown_lot);
  if (book_->lot(*index).record().notes.size() >= kMaxNotes) return refused("the house has stepped in too often");
  if (auto why = act(context, *index, intervene); !why.empty()) return refused(std::move(why));
  static constexpr std::array<const char*, 6> kWhat{"paused",    "resumed",      "ended by the house",
                                                    "withdrawn", "opened again", "offered to the next bidder"};
  tell(context, *index, events,
       Note{context.slot, context.time, kWhat[static_cast<std::size_t>(intervene.action)], intervene.reason});
  return done(*index);
}

Reply SaleService::intervene_in_sale(const Context& context, const Intervene& intervene, Events& events) {
  auto& record = book_->record();
  if (intervene.action == Action::pause) {
    if (book_->is_paused()) return refused("the sale is paused already");
    record.paused = context.time;
  } else if (intervene.action == Action::resume) {
    if (!book_->is_paused()) return refused("the sale is not paused");
    // Time stood still: what was to come comes so much later.
    const Duration pause = context.time - std::exchange(record.paused, {});
    record.clerk = context.time;
    for (LotIndex i = 0; i < book_->size(); ++i) {
      const State state = book_->lot(i).state();
      const bool goes_on = state == State::planned || state == State::open || book_->lot(i).record().offered_to != 0;
      if (goes_on && pause > Duration{}) book_->change(i, [pause](Lot& lot) { lot.shift(pause); });
    }
  } else {
    return refused("a whole sale can be paused and resumed; for all else name the lot");
  }
  push_note(context, intervene.action == Action::pause ? "paused" : "resumed", intervene.reason, events);
  return Done{};
}

/// Why it cannot be; empty: it was done.
std::string SaleService::act(const Context& context, LotIndex index, const Intervene& intervene) {
  const Lot& lot = book_->lot(index);
  const State state = lot.state();
  const WallTime now = context.time;
  const bool waits_for_time = intervene.action != Action::withdraw && intervene.action != Action::end;
  if (book_->is_paused() && waits_for_time) return kPausedSale;
  switch (intervene.action) {
    case Action::pause:
      if (state != State::open) return "the lot is not open";
      book_->change(index, [now](Lot& one) { one.pause(now); });
      return {};
    case Action::resume:
      if (state != State::paused) return "the lot is not paused";
      book_->change(index, [now](Lot& one) { one.resume(now); });
      book_->record().clerk = now;
      return {};
    case Action::end:
      if (state != State::open && state != State::paused) return "the lot is not open";
      if (lot.record().live) return "the clerk sells this lot: it ends by the hammer";
      book_->change(index, [now](Lot& one) { one.close(now); });
      return {};
    case Action::withdraw:
      if (state == State::withdrawn) return "the lot was withdrawn before";
      book_->change(index, [now](Lot& one) { one.withdraw(now); });
      return {};
    case Action::reopen:
      if (!has_ended(state)) return "the lot has not ended";
      if (lot.standing().ended) return "a bid has bought the lot: void it first";
      if (intervene.until == WallTime{} && book_->record().live) return "the clerk sells another lot";
      if (intervene.until != WallTime{} && !is_ahead(intervene.until, now)) return "a lot opens until a later time";
      book_->change(index, [&](Lot& one) { one.open(now, intervene.until); });
      if (intervene.until == WallTime{}) put_on_desk(now, index);
      return {};
    case Action::offer_next:
      if (state != State::sold && state != State::passed) return "only a lot that was sold or passed can be offered";
      if (!is_ahead(intervene.until, now)) return "the bidder needs time to answer";
      if (!lot.next_bidder()) return "nobody else has bid for the lot";
      book_->change(index, [&](Lot& one) { one.offer_to_next(intervene.until); });
      return {};
  }
  return "unknown";
}

Reply SaleService::on(const Context& context, const VoidBid& voided, Events& events) {
  if (!is_reason(voided.reason)) return refused(kNoReason);
  const auto index = book_->find(voided.lot);
  if (!index) return refused(unknown(voided.lot), Verdict::unknown_lot);
  const Lot& lot = book_->lot(*index);
  const auto& all = lot.record().voided;
  if (voided.ordinal == 0 || voided.ordinal > lot.offers().size() ||
      std::binary_search(all.begin(), all.end(), voided.ordinal))
    return refused("the lot has no such bid that counts");
  if (lot.record().offered_on) return refused("the lot was offered to others since: open it again first");
  if (lot.record().notes.size() >= kMaxNotes) return refused("the house has stepped in too often");
  book_->change(*index, [&](Lot& one) { one.void_offer(voided.ordinal); });
  tell(context, *index, events,
       Note{context.slot, context.time, "bid " + std::to_string(voided.ordinal) + " voided", voided.reason});
  return done(*index);
}

Reply SaleService::on(const Context& context, const Respond& response, Events& events) {
  const auto index = book_->find(response.lot);
  if (!index) return refused(unknown(response.lot), Verdict::unknown_lot);
  const auto& lot = book_->lot(*index).record();
  const Paddle paddle = book_->paddle_of(response.bidder);
  if (paddle == 0 || lot.offered_to != paddle)
    return refused("the lot is not offered to " + gavel::quoted(response.bidder));
  const Amount limit = book_->limit(paddle);
  if (response.takes && limit != 0 && book_->committed(paddle) + lot.price > limit)
    return refused("lots won and led leave too little of the limit", Verdict::limit_exceeded);
  book_->change(*index, [&](Lot& one) { one.answer(response.takes); });
  tell(context, *index, events);
  return done(*index);
}

}  // namespace gavel::sale
