// The clerk's desk, which sells one lot at a time. A live lot has no closing time, and the latest steps can be undone.
#include "node/house/sale/desk.hpp"

#include <algorithm>
#include <optional>
#include <ranges>
#include <string>
#include <utility>

#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "node/house/sale/legacy/released_words.hpp"
#include "node/house/sale/participant.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

/// Whether the step still has an effect to undo. A later bid resets the calls and the asking price, and staff may have
/// voided a bid.
bool still_stands(const SaleBook& book, const DeskStep& step) {
  const Lot& lot = book.lot(step.lot);
  if (step.call == Call::going) return book.record().live == step.lot && lot.record().calls > 0;
  if (step.old_ask) return book.record().live == step.lot && lot.record().ask != 0;
  return step.call != Call::ask || !lot.is_voided(step.offers);
}

bool can_undo(const SaleBook& book, const DeskStep& step) {
  return still_stands(book, step) || (step.was_shown && book.record().live == step.lot);
}

/// A step's ID comes from the state, so steps from before Feature::named_steps have one too. A bid's number is unique.
/// Any other step recurs only after it was undone, which adds a note to its lot, or while it is still in the list.
std::optional<ClerkStep> latest_step(const SaleBook& book) {
  const auto& steps = book.record().steps;
  const auto describe = [](StepKind kind, const Lot& lot, Amount amount, std::size_t position, const std::string& key) {
    return ClerkStep{.id = lot.terms().number + '/' + std::to_string(static_cast<int>(kind)) + '/' + key,
                     .kind = kind,
                     .lot = lot.terms().number,
                     .amount = amount,
                     .position = static_cast<std::uint32_t>(position)};
  };
  if (const auto live = book.record().live; live && book.lot(*live).is_knocked_down()) {
    const Lot& lot = book.lot(*live);
    return describe(StepKind::knock_down, lot, lot.standing().price, steps.size() + 1,
                    std::to_string(lot.record().notes.size()));
  }
  const auto step =
      std::find_if(steps.rbegin(), steps.rend(), [&book](const DeskStep& one) { return can_undo(book, one); });
  if (step == steps.rend()) return {};
  const Lot& lot = book.lot(step->lot);
  const auto position = static_cast<std::size_t>(steps.rend() - step);
  std::string key = std::to_string(step->offers);
  if (step->call == Call::ask && !step->old_ask) {
    if (step->offers == 0 || step->offers > lot.record().offers) return {};
    const Offer& bid = lot.offers()[step->offers - 1];
    return describe(bid.via == Via::floor ? StepKind::floor_bid : StepKind::telephone_bid, lot, bid.amount, position,
                    key);
  }
  const auto repeats = std::count_if(step, steps.rend(), [&step](const DeskStep& one) {
    return one.call == step->call && one.lot == step->lot && one.offers == step->offers;
  });
  key += '/' + std::to_string(lot.record().notes.size()) + '/' + std::to_string(repeats);
  const Amount ask = lot.record().ask != 0 ? lot.record().ask : step->cleared_ask;
  if (step->old_ask) return describe(StepKind::asking_price, lot, ask, position, key);
  if (step->call == Call::hammer) return describe(StepKind::sale, lot, lot.record().price, position, key);
  if (step->call == Call::pass) return describe(StepKind::pass, lot, 0, position, key);
  return describe(step->call == Call::going ? StepKind::going : StepKind::opening, lot, 0, position, key);
}

std::string words_for(const DeskStep& step) {
  if (step.old_ask) return "asking price";
  if (step.call == Call::ask) return "bid " + std::to_string(step.offers);
  return step.call == Call::next    ? "opening"
         : step.call == Call::going ? "call"
         : step.call == Call::pass  ? "pass"
                                    : "hammer";
}

std::string changed_since_step() {
  return worded(released::kUndoAfterChange, "cannot undo: the lot has changed since that step");
}

Amount ask_to_restore(const Lot& lot, Level level) { return has(level, Feature::named_steps) ? lot.record().ask : 0; }

bool has_bid_after(const Lot& lot, std::uint64_t bid) {
  for (auto ordinal = bid + 1; ordinal <= lot.record().offers; ++ordinal)
    if (!lot.is_voided(ordinal)) return true;
  return false;
}

LotTerms with_reserve(const Lot& lot, Amount reserve) {
  LotTerms terms = lot.terms();
  terms.reserve = reserve;
  return terms;
}

/// The clerk cannot see that the high bidder has raised their own maximum bid, so their earlier bid still counts.
bool still_leads(const Lot& lot, std::uint64_t bid) {
  const Standing standing = lot.standing();
  if (bid == standing.offer) return true;
  return bid != 0 && bid < standing.offer && !lot.is_voided(bid) && standing.leader != 0 &&
         lot.offers()[bid - 1].paddle == standing.leader;
}

/// Whether the live lot is still as the clerk saw it when they sent this Desk or KnockDown.
template <class Request>
Result<void> check_as_seen(const Lot& lot, WallTime now, const Request& request) {
  if (lot.state() != State::open && !lot.is_knocked_down())
    return fail("paused"_code, "the lot is paused: resume it first");
  if (lot.record().notes.size() >= kMaxNotes)
    return fail("audit_trail_full"_code,
                worded(released::kTooManyHammers, "cannot continue with this lot: its audit trail is full"));
  if (const auto seen = lot.view(now);
      request.bids && (request.bids != seen.bids || request.amount != seen.price.minor))
    return fail("bid_arrived"_code, "another bid has just come in");
  if (request.leading && !still_leads(lot, *request.leading))
    return fail("bid_arrived"_code, "the high bid has changed; check the lot and try again");
  return {};
}

}  // namespace

DeskView desk_view(const SaleBook& book) {
  DeskView view{.step = latest_step(book), .paused = book.record().paused};
  if (const auto live = book.record().live) {
    view.lot = book.lot(*live).view(book.now());
    view.leading = book.lot(*live).standing().offer;
    if (!book.is_paused()) view.paused = book.lot(*live).record().paused;
  }
  return view;
}

void keep_shown_step(SaleBook& book) {
  auto steps = book.record().steps | std::views::reverse;
  const auto step = std::ranges::find_if(steps, [&book](const DeskStep& one) { return can_undo(book, one); });
  if (step == steps.end() || step->was_shown || (step->call != Call::going && !step->old_ask)) return;
  step->was_shown = true;
  step->cleared_ask = book.lot(step->lot).record().ask;
}

std::string last_live_lot(const SaleBook& book) {
  const LotRecord* last = nullptr;
  for (LotIndex index = 0; index < book.size(); ++index) {
    const LotRecord& lot = book.lot(index).record();
    const bool has_result = lot.state == State::sold || lot.state == State::passed;
    if (lot.live && has_result && (last == nullptr || lot.closed >= last->closed)) last = &lot;
  }
  return last != nullptr ? last->terms.number : std::string();
}

Reply SaleService::on(const Context& context, const KnockDown& knock, Events& events) {
  book_->record().clerk = context.time;
  if (book_->is_paused()) return refused("sale_paused"_code, "the sale is paused: resume it first");
  const auto index = book_->record().live;
  if (!index || book_->find(knock.lot) != index)
    return refused("lot_not_on_desk"_code, "this lot is not on the desk; open it first");
  const Lot& lot = book_->lot(*index);
  if (const auto checked = check_as_seen(lot, context.time, knock); !checked) return refused(checked.error());
  if (lot.is_knocked_down()) return done(*index);
  if (lot.standing().offer == 0) return refused("no_bids"_code, "the lot has no bids; pass it instead");
  book_->change(*index, [&](Lot& one) { one.knock_down(context.time); });
  tell(context, *index, events, Note{context.slot, context.time, "knocked down", {}});
  return done(*index);
}

Reply SaleService::on(const Context& context, const Desk& desk, Events& events) {
  auto& record = book_->record();
  record.clerk = context.time;
  if (desk.call == Call::here) return Done{};
  if (book_->is_paused()) return refused("sale_paused"_code, "the sale is paused: resume it first");
  if (desk.call == Call::undo && !desk.step.empty() && latest_step(*book_).value_or(ClerkStep{}).id != desk.step)
    return refused("undo_outdated"_code, "cannot undo that step: it is no longer the latest one. Check the lot");
  std::optional<LotIndex> lot = record.live;
  Result<void> result;
  std::string undone;
  if (desk.call == Call::undo && lot && book_->lot(*lot).is_knocked_down()) {
    undone = "hammer";
    book_->change(*lot, [&](Lot& one) { one.resume(context.time); });
  } else if (desk.call == Call::undo) {
    while (!record.steps.empty() && !can_undo(*book_, record.steps.back())) record.steps.pop_back();
    if (record.steps.empty()) return refused("nothing_to_undo"_code, "there is nothing to undo");
    lot = record.steps.back().lot;
    if (desk.by_clerk && has(context.level, Feature::sale_day))
      if (const auto allowed = check_clerk_may_change(*book_, book_->lot(*lot).record()); !allowed)
        return refused(allowed.error());
    undone = words_for(record.steps.back());
    result = book_->lot(*lot).record().notes.size() < kMaxNotes
                 ? undo(context, record.steps.back(), events)
                 : fail("audit_trail_full"_code,
                        worded(released::kTooManyUndos, "cannot undo: the lot's audit trail is full"));
    if (result) record.steps.pop_back();
  } else if (desk.call == Call::next) {
    const auto opened = open_next(context, desk);
    if (!opened) return refused(opened.error());
    lot = *opened;
  } else if (!lot) {
    result = fail("lot_not_on_desk"_code, "no lot is on the desk: open the next one");
  } else if (!desk.lot.empty() && book_->find(desk.lot) != lot) {
    result = fail("lot_not_on_desk"_code, "another lot is on the desk now");
  } else {
    result = call(context, *lot, desk, events);
  }
  if (!result) return refused(result.error());
  auto note = desk.call == Call::undo
                  ? std::optional(Note{context.slot, context.time, undone + " undone by the clerk", {}})
                  : std::nullopt;
  tell(context, *lot, events, std::move(note));
  return done(*lot);
}

Result<LotIndex> SaleService::open_next(const Context& context, const Desk& desk) {
  if (book_->record().live)
    return fail("lot_on_desk"_code,
                worded(released::kLotStillOnDesk, "lot {0} is still on the desk; sell or pass it first",
                       {book_->lot(*book_->record().live).terms().number}));
  if (context.time < book_->record().start) return fail("sale_not_started"_code, "the sale has not begun yet");
  std::optional<LotIndex> next;
  if (!desk.lot.empty()) {
    next = book_->find(desk.lot);
    if (!next) return fail("unknown_lot"_code, "there is no lot " + gavel::quoted(desk.lot));
  } else {
    for (const auto& [number, index] : book_->by_number()) {
      const auto& lot = book_->lot(index).record();
      if (lot.state != State::planned || lot.end != WallTime{} || lot.terms.kind != Kind::english) continue;
      next = index;
      break;
    }
    if (!next) return fail("no_lots_left"_code, worded(released::kNoLotLeft, "no lots are left to sell live"));
  }
  const auto& lot = book_->lot(*next);
  if (lot.state() != State::planned || lot.record().end != WallTime{})
    return fail("lot_not_planned"_code,
                worded(released::kNotALiveLot,
                       "cannot open lot {0} live: it has already opened, has ended, or has a closing time",
                       {lot.terms().number}));
  if (lot.terms().kind != Kind::english)
    return fail("wrong_lot_kind"_code,
                worded(released::kLiveIsEnglish,
                       "only an English auction can be sold live; give this lot a closing time instead"));
  book_->change(*next, [&](Lot& one) { one.open(context.time, {}); });
  if (has_ended(lot.state())) return *next;  // An earlier maximum bid reached the buy-now price.
  put_on_desk(context.time, *next);
  remember(Call::next, *next);
  return *next;
}

void SaleService::put_on_desk(WallTime now, LotIndex index) {
  book_->record().live = index;
  book_->record().clerk = now;
}

Result<void> SaleService::call(const Context& context, LotIndex index, const Desk& desk, Events& events) {
  const Lot& lot = book_->lot(index);
  if (lot.is_knocked_down() && desk.call != Call::hammer && desk.call != Call::pass)
    return fail("paused"_code, "the lot is knocked down; sell it, pass it or undo the hammer");
  if (auto checked = check_as_seen(lot, context.time, desk); !checked) return checked;
  const auto standing = lot.standing();
  switch (desk.call) {
    case Call::ask: {
      const Amount least = standing.offer == 0 ? lot.terms().start_price.minor : standing.price + 1;
      if (desk.amount < least || desk.amount > kMaxAmount)
        return fail("amount_invalid"_code, worded(released::kAskTooLow, "the asking price must be between {0} and {1}",
                                                  {format({least, lot.terms().start_price.currency}),
                                                   format({kMaxAmount, lot.terms().start_price.currency})}));
      if (has(context.level, Feature::named_steps)) remember(Call::ask, index).old_ask = lot.record().ask;
      book_->change(index, [&](Lot& one) { one.ask(desk.amount); });
      return {};
    }
    case Call::going:
      if (desk.calls && *desk.calls != lot.record().calls)
        return fail("edit_conflict"_code, "the lot's calls have just changed; check the lot and try again");
      if (lot.record().calls >= 2)
        return fail("called_twice"_code,
                    worded(released::kCalledTwice, "the lot has already been called twice; sell or pass it"));
      book_->change(index, [&](Lot& one) { one.set_calls(lot.record().calls + 1); });
      break;
    case Call::hammer:
      return sell(context, index, desk, events);
    case Call::pass:
      remember(Call::pass, index).cleared_ask = ask_to_restore(lot, context.level);
      book_->change(index, [&](Lot& one) { one.pass(context.time); });
      return {};
    case Call::here:
    case Call::next:
    case Call::undo:
      return fail("malformed"_code, "unknown");
  }
  remember(desk.call, index);
  return {};
}

/// All checks come first, so that a refused hammer leaves the reserve as it was.
Result<void> SaleService::sell(const Context& context, LotIndex index, const Desk& desk, Events& events) {
  const Lot& lot = book_->lot(index);
  const Standing standing = lot.standing();
  if (standing.offer == 0)
    return fail("no_bids"_code, worded(released::kNoBids, "the lot has no bids; pass it instead"));
  if (!standing.met) {
    if (desk.below_reserve.empty())
      return fail("reserve_not_met"_code, "the reserve is not met: pass the lot, or lower its reserve");
    if (desk.by_clerk) return fail("admin_required"_code, "a clerk cannot sell below the reserve. Ask an admin");
    if (!is_reason(desk.below_reserve)) return fail("reason_required"_code, reason_required());
  }
  if (auto checked = check_floor(lot, standing, desk, context.level); !checked) return checked;
  DeskStep& step = remember(Call::hammer, index);
  step.cleared_ask = ask_to_restore(lot, context.level);
  if (!standing.met) {
    step.old_reserve = lot.terms().reserve;
    const Amount reserve = standing.price > lot.terms().start_price.minor ? standing.price : 0;
    set_reserve(context, index, reserve, desk.below_reserve, events);
  }
  // The high bidder may have raised their other paddle. The audit expects the one that has the bid.
  const Paddle buyer = desk.paddle != 0 && standing.leader != 0 ? standing.leader : desk.paddle;
  book_->change(index, [&](Lot& one) { one.close(context.time, buyer); });
  return {};
}

void SaleService::set_reserve(const Context& context, LotIndex index, Amount reserve, std::string reason,
                              Events& events) {
  book_->change(index, [reserve](Lot& one) { one.correct(with_reserve(one, reserve)); });
  ++book_->record().edition;
  tell(context, index, events, Note{context.slot, context.time, "reserve corrected", std::move(reason)});
}

/// Validates the paddle that the clerk entered at the hammer. A floor bid was anonymous until now, so its buyer must
/// pass the checks that other bidders pass when they bid.
Result<void> SaleService::check_floor(const Lot& lot, const Standing& standing, const Desk& desk, Level level) const {
  const Paddle paddle = desk.paddle;
  const Participant buyer(*book_, paddle, level);
  if (standing.leader != 0) {
    if (paddle == 0 || buyer.holds(standing.leader)) return {};
    return fail("wrong_paddle"_code,
                worded(released::kWrongPaddle, "that paddle is not the high bidder; check the paddle number"));
  }
  if (paddle != 0 && !book_->has_paddle(paddle))
    return fail("unknown_paddle"_code,
                worded(released::kUnknownPaddle,
                       "paddle {0} is not registered; check the number or register the bidder", {paddle}));
  if (paddle == 0)
    return fail("paddle_required"_code,
                worded(released::kPaddleRequired, "the high bid came from the floor; enter the buyer's paddle number"));
  if (buyer.is_blocked())
    return fail("bidder_blocked"_code,
                "paddle " + std::to_string(paddle) + " is blocked; check the number, or ask an admin to unblock it");
  if (buyer.sells(lot.terms(), level)) return fail("own_item"_code, "the seller cannot buy the lot");
  if (buyer.exceeds_limit(lot, standing.price, desk.by_clerk))
    return fail("bidding_limit_exceeded"_code,
                worded(released::kHammerOverLimit,
                       "the price would exceed the buyer's bidding limit; raise the limit or undo the bid"));
  return {};
}

// ---- undoing ----------------------------------------------------------------------------------------------------

DeskStep& SaleService::remember(Call call, LotIndex lot) {
  auto& steps = book_->record().steps;
  if (steps.size() == kMaxUndo) steps.erase(steps.begin());
  for (DeskStep& step : steps) step.was_shown = false;
  return steps.emplace_back(DeskStep{.call = call, .lot = lot, .offers = book_->lot(lot).record().offers});
}

Result<void> SaleService::undo(const Context& context, const DeskStep& step, Events& events) {
  auto& record = book_->record();
  const Lot& lot = book_->lot(step.lot);
  if (lot.record().entered) return fail("undo_outdated"_code, changed_since_step());
  const bool on_desk = record.live == step.lot && lot.state() == State::open;
  const auto reopen = [&] {
    book_->change(step.lot, [&](Lot& one) { one.open(context.time, {}); });
    put_on_desk(context.time, step.lot);
  };
  // The next Undo then reverses the asking price, and not the bid before it.
  const auto restore_ask = [&] {
    if (step.cleared_ask != 0 && !has_bid_after(lot, step.offers))
      book_->change(step.lot, [&](Lot& one) { one.ask(step.cleared_ask); });
  };
  switch (step.call) {
    case Call::going:
      if (still_stands(*book_, step)) book_->change(step.lot, [&](Lot& one) { one.set_calls(lot.record().calls - 1); });
      return {};
    case Call::next:
      if (!on_desk) return fail("undo_outdated"_code, changed_since_step());
      // The online bids stay valid. Like absentee bids, they compete when the lot opens again.
      if (has_bid_after(lot, step.offers) && !has(context.level, Feature::lasting_steps))
        return fail("lot_has_bids"_code, worded(released::kUndoAfterBids,
                                                "cannot undo the opening: the lot has received bids; void them first"));
      book_->change(step.lot, [](Lot& one) { one.back_to_planned(); });
      record.live.reset();
      return {};
    case Call::hammer:
    case Call::pass:
      if (record.live || (lot.state() != State::sold && lot.state() != State::passed) || lot.record().offered_on)
        return fail("undo_outdated"_code, changed_since_step());
      if (step.old_reserve && !check_lot(with_reserve(lot, *step.old_reserve), book_->terms()))
        return fail("undo_outdated"_code, changed_since_step());
      reopen();
      if (step.old_reserve) set_reserve(context, step.lot, *step.old_reserve, {}, events);
      restore_ask();
      return {};
    case Call::ask: {
      if (step.old_ask) {
        if (still_stands(*book_, step)) book_->change(step.lot, [&](Lot& one) { one.ask(*step.old_ask); });
        return {};
      }
      const bool had_ended = has_ended(lot.state());
      if (had_ended && (record.live || lot.record().offered_on))
        return fail("undo_outdated"_code, changed_since_step());
      book_->change(step.lot, [&](Lot& one) { one.void_offer(step.offers); });
      if (had_ended) reopen();  // The bid had bought the lot outright.
      restore_ask();
      return {};
    }
    case Call::here:
    case Call::undo:
      break;
  }
  return fail("nothing_to_undo"_code, "there is nothing to undo");
}

}  // namespace gavel::sale
