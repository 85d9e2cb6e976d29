// The clerk's desk: one lot at a time is sold by hand. It ends by the hammer alone, and the last steps can be undone.
#include <optional>
#include <string>
#include <utility>

#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "node/sale/legacy/released_words.hpp"
#include "node/sale/parties.hpp"
#include "node/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

/// A later bid ends the calls, and the house may have voided a bid.
bool still_stands(const SaleBook& book, const DeskStep& step) {
  const Lot& lot = book.lot(step.lot);
  if (step.call == Call::going) return book.record().live == step.lot && lot.record().calls > 0;
  return step.call != Call::ask || !lot.is_voided(step.offers);
}

std::string words_for(const DeskStep& step) {
  if (step.call == Call::ask) return "bid " + std::to_string(step.offers);
  return step.call == Call::next    ? "opening"
         : step.call == Call::going ? "call"
         : step.call == Call::pass  ? "pass"
                                    : "hammer";
}

std::string changed_since_step() {
  return worded(released::kUndoAfterChange, "cannot undo: the lot has changed since that step");
}

}  // namespace

/// Why it cannot be, or empty, is what the functions here return.
Reply SaleService::on(const Context& context, const Desk& desk, Events& events) {
  auto& record = book_->record();
  record.clerk = context.time;
  if (desk.call == Call::here) return Done{};
  if (book_->is_paused()) return refused("the sale is paused: resume it first");
  std::optional<LotIndex> lot = record.live;
  std::string why;
  std::string undone;
  if (desk.call == Call::undo) {
    while (!record.steps.empty() && !still_stands(*book_, record.steps.back())) record.steps.pop_back();
    if (record.steps.empty()) return refused("there is nothing to undo");
    lot = record.steps.back().lot;
    undone = words_for(record.steps.back());
    why = book_->lot(*lot).record().notes.size() < kMaxNotes
              ? undo(context, record.steps.back())
              : worded(released::kTooManyUndos, "cannot undo: the lot's audit trail is full");
    if (why.empty()) record.steps.pop_back();
  } else if (desk.call == Call::next) {
    const auto opened = open_next(context, desk);
    if (!opened) return refused(opened.error().message);
    lot = *opened;
  } else if (!lot) {
    why = "no lot is on the desk: open the next one";
  } else if (!desk.lot.empty() && book_->find(desk.lot) != lot) {
    why = "another lot is on the desk now";
  } else {
    why = call(context, *lot, desk);
  }
  if (!why.empty()) return refused(std::move(why));
  auto note = desk.call == Call::undo
                  ? std::optional(Note{context.slot, context.time, undone + " undone by the clerk", {}})
                  : std::nullopt;
  tell(context, *lot, events, std::move(note));
  return done(*lot);
}

Result<LotIndex> SaleService::open_next(const Context& context, const Desk& desk) {
  if (book_->record().live)
    return fail(worded(released::kLotStillOnDesk, "lot {0} is still on the desk; sell or pass it first",
                       {book_->lot(*book_->record().live).terms().number}));
  if (context.time < book_->record().start) return fail("the sale has not begun yet");
  std::optional<LotIndex> next;
  if (!desk.lot.empty()) {
    next = book_->find(desk.lot);
    if (!next) return fail("there is no lot " + gavel::quoted(desk.lot));
  } else {
    for (const auto& [number, index] : book_->by_number()) {
      const auto& lot = book_->lot(index).record();
      if (lot.state != State::planned || lot.end != WallTime{} || lot.terms.kind != Kind::english) continue;
      next = index;
      break;
    }
    if (!next) return fail(worded(released::kNoLotLeft, "no lots are left to sell live"));
  }
  const auto& lot = book_->lot(*next);
  if (lot.state() != State::planned || lot.record().end != WallTime{})
    return fail(worded(released::kNotALiveLot,
                       "cannot open lot {0} live: it has already opened, has ended, or has a closing time",
                       {lot.terms().number}));
  if (lot.terms().kind != Kind::english)
    return fail(worded(released::kLiveIsEnglish,
                       "only an English auction can be sold live; give this lot a closing time instead"));
  book_->change(*next, [&](Lot& one) { one.open(context.time, {}); });
  if (has_ended(lot.state())) return *next;  // a maximum has bought it
  put_on_desk(context.time, *next);
  remember(Call::next, *next);
  return *next;
}

void SaleService::put_on_desk(WallTime now, LotIndex index) {
  book_->record().live = index;
  book_->record().clerk = now;
}

std::string SaleService::call(const Context& context, LotIndex index, const Desk& desk) {
  const Lot& lot = book_->lot(index);
  if (lot.state() != State::open) return "the lot is paused: resume it first";
  if (lot.record().notes.size() >= kMaxNotes)
    return worded(released::kTooManyHammers, "cannot continue with this lot: its audit trail is full");
  if (const auto seen = lot.view(context.time);
      desk.bids && (desk.bids != seen.bids || desk.amount != seen.price.minor))
    return "another bid has just come in";
  const auto standing = lot.standing();
  switch (desk.call) {
    case Call::ask: {
      const Amount least = standing.offer == 0 ? lot.terms().start_price.minor : standing.price + 1;
      if (desk.amount < least || desk.amount > kMaxAmount)
        return worded(released::kAskTooLow, "the asking price must be between {0} and {1}",
                      {format({least, lot.terms().start_price.currency}),
                       format({kMaxAmount, lot.terms().start_price.currency})});
      book_->change(index, [&](Lot& one) { one.ask(desk.amount); });
      return {};
    }
    case Call::going:
      if (lot.record().calls >= 2)
        return worded(released::kCalledTwice, "the lot has already been called twice; sell or pass it");
      book_->change(index, [&](Lot& one) { one.set_calls(lot.record().calls + 1); });
      break;
    case Call::hammer: {
      if (standing.offer == 0) return worded(released::kNoBids, "the lot has no bids; pass it instead");
      if (!standing.met) return "the reserve is not met: pass the lot, or lower its reserve";
      if (auto why = check_floor(lot, standing, desk.paddle); !why.empty()) return why;
      book_->change(index, [&](Lot& one) { one.close(context.time, desk.paddle); });
      break;
    }
    case Call::pass:
      book_->change(index, [&](Lot& one) { one.pass(context.time); });
      break;
    case Call::here:
    case Call::next:
    case Call::undo:
      return "unknown";
  }
  remember(desk.call, index);
  return {};
}

/// Whether this is the paddle of who leads, if that is somebody on the floor.
std::string SaleService::check_floor(const Lot& lot, const Standing& standing, Paddle paddle) const {
  if (standing.leader != 0)
    return paddle == 0 || paddle == standing.leader
               ? ""
               : worded(released::kWrongPaddle, "that paddle is not the high bidder; check the paddle number");
  if (paddle != 0 && !book_->has_paddle(paddle))
    return worded(released::kUnknownPaddle, "paddle {0} is not registered; check the number or register the bidder",
                  {paddle});
  if (paddle == 0)
    return worded(released::kPaddleRequired, "the high bid came from the floor; enter the buyer's paddle number");
  if (is_own_lot(*book_, paddle, lot.terms())) return "the seller cannot buy the lot";
  const Amount limit = book_->limit(paddle);
  if (limit != 0 && book_->committed(paddle) + standing.price > limit)
    return worded(released::kHammerOverLimit,
                  "the price would exceed the buyer's bidding limit; raise the limit or undo the bid");
  return {};
}

// ---- undoing ----------------------------------------------------------------------------------------------------

void SaleService::remember(Call call, LotIndex lot) {
  auto& steps = book_->record().steps;
  if (steps.size() == kMaxUndo) steps.erase(steps.begin());
  steps.push_back({call, lot, book_->lot(lot).record().offers});
}

std::string SaleService::undo(const Context& context, const DeskStep& step) {
  auto& record = book_->record();
  const Lot& lot = book_->lot(step.lot);
  const bool on_desk = record.live == step.lot && lot.state() == State::open;
  const auto reopen = [&] {
    book_->change(step.lot, [&](Lot& one) { one.open(context.time, {}); });
    put_on_desk(context.time, step.lot);
  };
  switch (step.call) {
    case Call::going:
      book_->change(step.lot, [&](Lot& one) { one.set_calls(lot.record().calls - 1); });
      return {};
    case Call::next:
      if (!on_desk) return changed_since_step();
      for (auto ordinal = step.offers + 1; ordinal <= lot.record().offers; ++ordinal)
        if (!lot.is_voided(ordinal))
          return worded(released::kUndoAfterBids,
                        "cannot undo the opening: the lot has received bids; void them first");
      book_->change(step.lot, [](Lot& one) { one.back_to_planned(); });
      record.live.reset();
      return {};
    case Call::hammer:
    case Call::pass:
      if (record.live || (lot.state() != State::sold && lot.state() != State::passed) || lot.record().offered_on)
        return changed_since_step();
      reopen();
      return {};
    case Call::ask: {  // a bid from the floor
      const bool had_ended = has_ended(lot.state());
      if (had_ended && (record.live || lot.record().offered_on)) return changed_since_step();
      book_->change(step.lot, [&](Lot& one) { one.void_offer(step.offers); });
      if (had_ended) reopen();  // the bid had bought it
      return {};
    }
    case Call::here:
    case Call::undo:
      break;
  }
  return "there is nothing to undo";
}

}  // namespace gavel::sale
