// What the house may do: who takes part, when lots open, putting right what went wrong, and settling up. Everything
// that touches a lot with bids has a reason, which everybody sees.
#include <algorithm>
#include <array>
#include <chrono>
#include <string>
#include <utility>

#include "common/base/check.hpp"
#include "common/sale/charges.hpp"
#include "common/text/text.hpp"
#include "node/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

constexpr const char* kPausedSale = "the sale is paused: resume it first";

std::string unknown(const std::string& lot) { return "there is no lot " + gavel::quoted(lot); }

/// Of something that is still to come.
bool is_ahead(WallTime time, WallTime now) { return time > now && time <= now + kMaxSpan; }

std::string what_happens(Action action) {
  static constexpr std::array<std::string_view, 6> kWhat{"paused",    "resumed",      "ended by the house",
                                                         "withdrawn", "opened again", kOfferedOn};
  return std::string(kWhat[static_cast<std::size_t>(action)]);
}

Done admit(SaleBook& book, Bidder bidder) {
  if (!is_plain_text(bidder.name, 1, kMaxName))
    return refused("a bidder's name is text of 1 to " + std::to_string(kMaxName) + " bytes", Verdict::bad_name);
  if (book.paddle_of(bidder.name) == 0 && book.bidders() >= kMaxBidders)
    return refused("the sale has as many bidders as it can have");
  return {Verdict::accepted, {}, {}, book.put_bidder(std::move(bidder))};
}

}  // namespace

Reply SaleService::on(const Context& /*context*/, const Register& registration, Events& /*events*/) {
  if (registration.limit.value_or(0) < 0 || registration.limit > kMaxAmount)
    return refused("a limit is " + format({kMaxAmount, book_->terms().limit.currency}) + " at most");
  Bidder bidder = book_->bidder_named(registration.bidder);
  bidder.limit = registration.limit.value_or(bidder.limit);
  bidder.cover = book_->cover_of(registration.cover);
  bidder.without_account = registration.without_account.value_or(bidder.without_account);
  return admit(*book_, std::move(bidder));
}

Reply SaleService::on(const Context& context, const Enrol& enrolment, Events& /*events*/) {
  if (enrolment.revision != book_->record().revision) return refused("the terms have just changed: read them again");
  Bidder bidder = book_->bidder_named(enrolment.bidder);
  bidder.cover = book_->cover_of(enrolment.cover);
  bidder.accepted = context.time;
  return admit(*book_, std::move(bidder));
}

Reply SaleService::on(const Context& context, const Schedule& schedule, Events& events) {
  if (book_->is_paused()) return refused(kPausedSale);
  const WallTime start = schedule.start == WallTime{} ? context.time : schedule.start;
  if (start != context.time && !is_ahead(start, context.time))
    return refused(start < context.time ? "that start is in the past" : "a sale starts within a year");
  WallTime end =
      schedule.length == Duration{} ? schedule.end : start + std::clamp(schedule.length, Duration{}, 2 * kMaxSpan);
  const bool by_hand = end == WallTime{};
  if (!by_hand && (!is_ahead(end, start) || schedule.every < Duration{} || schedule.every > std::chrono::hours(24)))
    return refused("lots end after their start, within a year, and at most a day after one another");
  std::size_t planned = 0;
  for (const auto& [number, index] : book_->by_number()) {
    if (book_->lot(index).state() != State::planned) continue;
    ++planned;
    book_->change(index, [&](Lot& lot) { lot.schedule(by_hand ? WallTime{} : start, end); });
    if (!by_hand) end = end + schedule.every;
  }
  if (planned == 0) return refused("the sale has no lot that is still planned");
  push_note(context, "scheduled", std::to_string(planned) + (planned == 1 ? " lot" : " lots"), events);
  book_->record().start = start;
  advance(context, context.time, events);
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
  std::string what = what_happens(intervene.action);
  if (const auto& lot = book_->lot(*index).record(); intervene.action == Action::offer_next)
    what += ", paddle " + std::to_string(lot.offered_to) + std::string(kOfferPrice) +
            format({lot.price, book_->terms().limit.currency});
  tell(context, *index, events, Note{context.slot, context.time, std::move(what), intervene.reason});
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
  } else if (intervene.action == Action::end) {
    if (record.live) return refused("the clerk sells a lot: it ends by the hammer");
    for (LotIndex i = 0; i < book_->size(); ++i) {
      if (has_ended(book_->lot(i).state())) continue;
      book_->change(
          i, [&](Lot& lot) { lot.state() == State::planned ? lot.pass(context.time) : lot.close(context.time); });
      tell(context, i, events, Note{context.slot, context.time, what_happens(Action::end), intervene.reason});
    }
    record.paused = {};
  } else {
    return refused("a whole sale can be paused, resumed and ended; for all else name the lot");
  }
  push_note(context, what_happens(intervene.action), intervene.reason, events);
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
      if (intervene.until == WallTime{} && lot.terms().kind != Kind::english) return "a clerk sells by rising bids";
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
  return Done{Verdict::accepted, {}, view_for_bidder(context, book_->lot(*index)), 0};
}

// ---- settling up ------------------------------------------------------------------------------------------------

Reply SaleService::on(const Context& context, const IssueInvoices& issue, Events& /*events*/) {
  const Paddle only = book_->paddle_of(issue.bidder);
  if (only == 0 && !issue.bidder.empty())
    return refused(gavel::quoted(issue.bidder) + " is not registered", Verdict::not_registered);
  auto due = book_->billing().due(*book_, only);
  const std::uint32_t first = due.empty() ? 0 : due.front().number;
  if (auto issued = book_->billing().issue(*book_, std::move(due)); !issued) return done_if(issued);
  if (context.level >= 3)
    book_->billing().freeze(book_->terms(), is_plain_text(issue.zone, 1, kMaxName) ? issue.zone : "");
  return Done{Verdict::accepted, {}, {}, only, first};
}

Reply SaleService::on(const Context& /*context*/, const EnterPayment& payment, Events& /*events*/) {
  return done_if(book_->billing().enter(*book_, payment));
}

Reply SaleService::on(const Context& /*context*/, const Pay& pay, Events& /*events*/) {
  return done_if(book_->billing().begin(*book_, pay));
}

Reply SaleService::on(const Context& context, const Charged& charged, Events& /*events*/) {
  if (context.session) return refused("only nodes tell what the payment service has answered");
  book_->billing().end(charged);
  return Done{};
}

Reply SaleService::on(const Context& context, const Archive& archive, Events& events) {
  for (const auto& [number, index] : book_->by_number())
    if (!has_ended(book_->lot(index).state()) || book_->lot(index).record().offered_to != 0)
      return refused("lot " + number + " has not ended");
  if (std::ranges::any_of(book_->billing().invoices(), is_being_paid))
    return refused("the payment service has yet to answer for an invoice");
  if (!archive.unsettled) {
    if (!book_->billing().due(*book_, 0).empty()) return refused("not all that is sold is billed");
    for (const Invoice& invoice : book_->billing().invoices())
      if (open_of(invoice) != 0) return refused(book_->invoice_name(invoice.number) + " is not settled");
  }
  book_->record().archived = context.time;
  push_note(context, "archived", {}, events);
  return Done{};
}

}  // namespace gavel::sale
