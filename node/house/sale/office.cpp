// Commands that administer a sale: registration, scheduling, interventions and billing. An intervention requires a
// reason, which is public.
#include <algorithm>
#include <array>
#include <chrono>
#include <string>
#include <utility>

#include "common/base/check.hpp"
#include "common/house/sale/charges.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "common/wire/people/person.hpp"
#include "node/house/sale/legacy/released_words.hpp"
#include "node/house/sale/participant.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/party_keys.hpp"
#include "node/house/sale/sale_service.hpp"
#include "node/services/edit_conflict.hpp"

namespace gavel::sale {
namespace {

constexpr const char* kPausedSale = "the sale is paused: resume it first";

std::string audit_trail_full() {
  return worded(released::kTooManyInterventions, "cannot change the lot: its audit trail is full");
}

std::string unknown(const std::string& lot) { return "there is no lot " + gavel::quoted(lot); }

/// Whether the time is in the future, by at most kMaxSpan.
bool is_ahead(WallTime time, WallTime now) { return time > now && time <= now + kMaxSpan; }

std::string what_happens(Action action) {
  static constexpr std::array<std::string_view, 6> kWhat{"paused",    "resumed",      "ended by the house",
                                                         "withdrawn", "opened again", kOfferedOn};
  return std::string(kWhat[static_cast<std::size_t>(action)]);
}

bool is_seen_pause(const SaleBook& book, const Intervene& resume) {
  // The HTTP API has times in milliseconds.
  const auto is_named = [&resume](WallTime began) { return began.micros / 1000 == resume.paused->micros / 1000; };
  if (resume.lot.empty()) return book.is_paused() && is_named(book.record().paused);
  const auto index = book.find(resume.lot);
  return index && book.lot(*index).state() == State::paused && !book.lot(*index).is_knocked_down() &&
         is_named(book.lot(*index).record().paused);
}

/// Registers a bidder, or updates a registration, which `change` then completes. A person keeps their paddle when their
/// name changes, as it does when they get an account. `wanted` is the paddle that staff chose, or 0.
template <class Change>
Done admit(SaleBook& book, const Result<Admission>& admission, Paddle wanted, const Change& change) {
  if (!admission) return refused(admission.error());
  const std::string& name = admission->name;
  const std::uint64_t person = admission->person;
  if (!is_user_text(name, 1, kMaxName))
    return refused(
        worded(released::kInvalidBidderName, "a bidder's name must be plain text of 1 to {0} bytes", {kMaxName}),
        Verdict::bad_name);
  const Paddle by_name = book.paddle_of(name);
  const Paddle by_person = book.paddle_of_person(person);
  const Paddle held = by_name != 0 ? by_name : by_person;
  if (by_person != 0 && by_person != held)
    return refused("paddles_conflict"_code, "this person already has paddle " + std::to_string(by_person) +
                                                ", and their account has paddle " + std::to_string(held) +
                                                ". Bid with one of them");
  if (held == 0 && book.registered() >= kMaxBidders)
    return refused("too_many_bidders"_code,
                   worded(released::kTooManyBidders,
                          "cannot register the bidder: the sale has reached its limit of {0} bidders", {kMaxBidders}));
  const Paddle paddle = wanted != 0 ? wanted : held != 0 ? held : book.lowest_free_paddle();
  if (paddle > kMaxBidders)
    return refused("paddle_invalid"_code, "a paddle number must be between 1 and " + std::to_string(kMaxBidders));
  if (paddle != held && book.has_paddle(paddle))
    return refused("paddle_taken"_code, "paddle " + std::to_string(paddle) + " is taken; choose another number");
  if (paddle != held && held != 0 && book.is_in_use(held))
    return refused("paddle_has_bids"_code,
                   "this bidder has already bid with paddle " + std::to_string(held) + ", so it cannot be changed");
  Bidder bidder = held != 0 ? book.bidder(held) : Bidder{name};
  if (person != 0) {
    bidder.name = name;
    bidder.person = person;
    bidder.without_account = people::id_in(name) != 0;
  }
  if (held != 0 && admission->key.is_set() && !bidder.key.is_set()) bidder.key = holder_of(book, held).key;
  change(bidder);
  if (held != 0 && held != paddle) book.set_bidder(held, {});
  book.set_bidder(paddle, std::move(bidder));
  complete_admission(book, paddle, *admission);
  return {Verdict::accepted, {}, {}, paddle};
}

/// Gives the limits of a registration to all paddles of the person.
void share_limits(SaleBook& book, Paddle paddle, const Register& registration, Level level) {
  const Participant person(book, paddle, level);
  for (const Paddle other : person.paddles()) {
    if (other == paddle) continue;
    Bidder bidder = book.bidder(other);
    bidder.limit = registration.limit.value_or(bidder.limit);
    // The gateway has looked up the account's limit only if it knew whose paddle this is.
    if (current_key(book, registration.identified.key) == holder_of(book, other).key)
      bidder.cover = book.bidder(paddle).cover;
    book.set_bidder(other, std::move(bidder));
  }
}

/// The paddles of everyone who has bought the lot or has had an offer for it.
std::vector<Paddle> paddles_without_second_chance(const SaleBook& book, const LotRecord& lot, Level level) {
  std::vector<Paddle> asked = lot.out;
  asked.insert(asked.end(), {lot.buyer, lot.offered_to});
  std::vector<Paddle> all;
  for (const Paddle paddle : asked) {
    const Participant person(book, paddle, level);
    all.insert(all.end(), person.paddles().begin(), person.paddles().end());
  }
  return all;
}

}  // namespace

std::string reason_required() {
  return worded(released::kReasonRequired,
                "a reason is required; give one line of at most {0} bytes, which will be public", {kMaxReason});
}

Reply SaleService::on(const Context& context, const Register& registration, Events& /*events*/) {
  const auto& seen = registration.seen;
  const bool expects_no_paddle = seen && seen->paddle == 0 && has(context.level, Feature::chosen_details);
  if (seen && !expects_no_paddle &&
      (seen->paddle == 0 || book_->paddle_of(seen->name) != seen->paddle ||
       Participant(*book_, seen->paddle, context.level).limit() != seen->limit))
    return refused("edit_conflict"_code, kEditConflict);
  if (registration.limit.value_or(0) < 0 || registration.limit > kMaxAmount)
    return refused("bidding_limit_invalid"_code,
                   worded(released::kInvalidBidderLimit, "the bidding limit must be between 0 and {0}",
                          {format({kMaxAmount, book_->terms().limit.currency})}));
  const auto admission = admission_for(*book_, registration, context.level);
  if (expects_no_paddle && admission &&
      (book_->paddle_of(admission->name) != 0 || book_->paddle_of_person(admission->person) != 0))
    return refused("edit_conflict"_code, kEditConflict);
  Done admitted = admit(*book_, admission, registration.paddle, [&](Bidder& bidder) {
    bidder.limit = registration.limit.value_or(bidder.limit);
    bidder.cover = book_->cover_of(registration.cover);
    bidder.without_account = registration.without_account.value_or(bidder.without_account);
  });
  if (admitted.verdict == Verdict::accepted) share_limits(*book_, admitted.paddle, registration, context.level);
  return admitted;
}

Reply SaleService::on(const Context& context, const RegisterBidders& batch, Events& events) {
  if (batch.rows.size() > kMaxPage)
    return refused("batch_too_large"_code, "a request may register at most " + std::to_string(kMaxPage) + " bidders");
  Done all;
  all.remaining = static_cast<std::uint32_t>(batch.rows.size());
  for (const Register& row : batch.rows) {
    if (Reply reply = on(context, row, events); std::get<Done>(reply).verdict != Verdict::accepted)
      return &row == batch.rows.data() ? reply : all;
    --all.remaining;
  }
  return all;
}

Reply SaleService::on(const Context& context, const Enrol& enrolment, Events& /*events*/) {
  if (enrolment.revision != book_->record().revision)
    return refused("terms_changed"_code, worded(released::kTermsOutdated,
                                                "the sale's terms have just changed; read them and register again"));
  return admit(*book_, admission_for(*book_, enrolment), 0, [&](Bidder& bidder) {
    bidder.cover = book_->cover_of(enrolment.cover);
    if (has(context.level, Feature::reserved_names) && bidder.accepted == WallTime{})
      bidder.from_staff = book_->paddle_of(bidder.name) != 0;
    bidder.accepted = context.time;
    if (enrolment.from_web && !broken(Mistake::forgets_web_bidders)) book_->record().has_web_bidders = true;
  });
}

Reply SaleService::on(const Context& context, const Schedule& schedule, Events& events) {
  if (book_->is_paused()) return refused("sale_paused"_code, kPausedSale);
  const WallTime start = schedule.start == WallTime{} ? context.time : schedule.start;
  if (start != context.time && !is_ahead(start, context.time))
    return refused(
        "schedule_invalid"_code,
        start < context.time
            ? worded(released::kStartInPast, "the start time is in the past; choose a later time")
            : worded(released::kStartTooLate, "the start time is more than a year away; choose an earlier time"));
  WallTime end =
      schedule.length == Duration{} ? schedule.end : start + std::clamp(schedule.length, Duration{}, 2 * kMaxSpan);
  const bool by_hand = end == WallTime{};
  if (!by_hand && (!is_ahead(end, start) || schedule.every < Duration{} || schedule.every > std::chrono::hours(24)))
    return refused("schedule_invalid"_code,
                   worded(released::kInvalidSchedule,
                          "invalid schedule: the first lot must close within a year after the start, and lots must "
                          "close at most 24 hours apart"));
  std::size_t planned = 0;
  for (const auto& [number, index] : book_->by_number()) {
    if (book_->lot(index).state() != State::planned) continue;
    const bool is_live = book_->lot(index).terms().is_live();
    if (!is_live || by_hand || book_->record().start == WallTime{}) ++planned;
    if (is_live) continue;
    book_->change(index, [&](Lot& lot) { lot.schedule(by_hand ? WallTime{} : start, end); });
    if (!by_hand) end = end + schedule.every;
  }
  if (planned == 0)
    return refused(
        "no_lots_left"_code,
        worded(released::kNothingToStart, "cannot start the sale: it has no planned lots; add or import lots first"));
  if (by_hand && has(context.level, Feature::charity_sales)) mark_live_beside_timed();
  push_note(context, "scheduled", std::to_string(planned) + (planned == 1 ? " lot" : " lots"), events);
  book_->record().start = start;
  advance(context, context.time, events);
  return Done{};
}

// ---- interventions ----------------------------------------------------------------------------------------------

Reply SaleService::on(const Context& context, const Intervene& intervene, Events& events) {
  if (!is_reason(intervene.reason)) return refused("reason_required"_code, reason_required());
  if (intervene.action == Action::resume && intervene.paused && !is_seen_pause(*book_, intervene))
    return refused("edit_conflict"_code, "that pause has just ended; check the desk and try again");
  if (intervene.timed_only) return end_timed_lots(context, intervene, events);
  if (intervene.lot.empty()) return intervene_in_sale(context, intervene, events);
  const auto index = book_->find(intervene.lot);
  if (!index) return refused(unknown(intervene.lot), Verdict::unknown_lot);
  if (book_->lot(*index).record().notes.size() >= kMaxNotes)
    return refused("audit_trail_full"_code, audit_trail_full());
  const auto released = released_by(intervene);
  if (const auto acted = act(context, *index, intervene); !acted) return refused(acted.error());
  release(context, released, events);
  std::string what = what_happens(intervene.action);
  if (const auto& lot = book_->lot(*index).record(); intervene.action == Action::offer_next)
    what += ", paddle " + std::to_string(lot.offered_to) + std::string(kOfferPrice) +
            format({lot.price, book_->terms().limit.currency});
  tell(context, *index, events, Note{context.slot, context.time, std::move(what), intervene.reason});
  return done(*index);
}

Reply SaleService::intervene_in_sale(const Context& context, const Intervene& intervene, Events& events) {
  auto& record = book_->record();
  const auto released = released_by(intervene);
  if (intervene.action == Action::pause) {
    if (book_->is_paused()) return refused("sale_paused"_code, "the sale is paused already");
    record.paused = context.time;
  } else if (intervene.action == Action::resume && !book_->is_paused() && book_->waits_after_restore()) {
    for (const LotIndex index : book_->held_lots()) {
      book_->change(index, [&](Lot& lot) { lot.resume(context.time); });
      tell(context, index, events, Note{context.slot, context.time, what_happens(Action::resume), intervene.reason});
    }
  } else if (intervene.action == Action::resume) {
    if (!book_->is_paused()) return refused("sale_not_paused"_code, "the sale is not paused");
    // A pause must not cost bidders any time, so every remaining deadline moves by its length.
    const Duration pause = context.time - std::exchange(record.paused, {});
    record.clerk = context.time;
    for (LotIndex i = 0; i < book_->size(); ++i) {
      const State state = book_->lot(i).state();
      const bool goes_on = state == State::planned || state == State::open || book_->lot(i).record().offered_to != 0;
      if (goes_on && pause > Duration{}) book_->change(i, [pause](Lot& lot) { lot.shift(pause); });
    }
  } else if (intervene.action == Action::end) {
    if (record.live)
      return refused(
          "lot_on_desk"_code,
          worded(released::kLiveLotInSale,
                 "cannot end sale {0}: lot {1} is still open; sell or pass it at the clerk's desk, then try again",
                 {book_->terms().sale, book_->lot(*record.live).terms().number}));
    for (LotIndex i = 0; i < book_->size(); ++i)
      if (!has_ended(book_->lot(i).state())) end_by_house(context, i, intervene.reason, events);
    record.paused = {};
  } else {
    return refused("lot_required"_code,
                   worded(released::kLotRequired,
                          "this action requires a lot; a whole sale can only be paused, resumed or ended"));
  }
  release(context, released, events);
  push_note(context, what_happens(intervene.action), intervene.reason, events);
  return Done{};
}

/// The clerk's desk is not affected, and a paused sale stays paused.
Reply SaleService::end_timed_lots(const Context& context, const Intervene& intervene, Events& events) {
  if (intervene.action != Action::end || !intervene.lot.empty())
    return refused("malformed"_code, "timed_only applies only when you end a whole sale; omit it");
  bool has_timed_lots = false;
  for (LotIndex i = 0; i < book_->size(); ++i) {
    if (has_ended(book_->lot(i).state()) || book_->lot(i).record().end == WallTime{}) continue;
    end_by_house(context, i, intervene.reason, events);
    has_timed_lots = true;
  }
  if (!has_timed_lots)
    return refused("no_lots_left"_code,
                   "cannot end the timed lots: no remaining lot has a closing time. Sell the live lots at the clerk's "
                   "desk, or end the whole sale");
  push_note(context, "timed lots ended by the house", intervene.reason, events);
  return Done{};
}

void SaleService::end_by_house(const Context& context, LotIndex index, const std::string& reason, Events& events) {
  book_->change(index,
                [&](Lot& lot) { lot.state() == State::planned ? lot.pass(context.time) : lot.close(context.time); });
  tell(context, index, events, Note{context.slot, context.time, what_happens(Action::end), reason});
}

Result<void> SaleService::act(const Context& context, LotIndex index, const Intervene& intervene) {
  const Lot& lot = book_->lot(index);
  const State state = lot.state();
  const WallTime now = context.time;
  const bool waits_for_time = intervene.action != Action::withdraw && intervene.action != Action::end;
  if (book_->is_paused() && waits_for_time) return fail("sale_paused"_code, kPausedSale);
  switch (intervene.action) {
    case Action::pause:
      if (state != State::open) return fail("not_open"_code, "the lot is not open");
      book_->change(index, [now](Lot& one) { one.pause(now); });
      return {};
    case Action::resume:
      if (state != State::paused) return fail("lot_not_paused"_code, "the lot is not paused");
      book_->change(index, [now](Lot& one) { one.resume(now); });
      book_->record().clerk = now;
      return {};
    case Action::end:
      if (state != State::open && state != State::paused) return fail("not_open"_code, "the lot is not open");
      if (lot.record().live)
        return fail("lot_on_desk"_code,
                    worded(released::kLiveLot,
                           "cannot end the lot: it is being sold live; sell or pass it at the clerk's desk"));
      book_->change(index, [now](Lot& one) { one.close(now); });
      return {};
    case Action::withdraw:
      if (state == State::withdrawn)
        return fail("withdrawn"_code, worded(released::kAlreadyWithdrawn, "the lot is already withdrawn"));
      book_->change(index, [now](Lot& one) { one.withdraw(now); });
      return {};
    case Action::reopen:
      if (!has_ended(state))
        return fail("lot_not_ended"_code,
                    worded(released::kReopenBeforeEnd, "cannot reopen the lot: it has not ended"));
      if (lot.standing().ended)
        return fail(
            "lot_bought_outright"_code,
            worded(released::kReopenBought, "cannot reopen the lot: a bid bought it outright; void that bid first"));
      if (intervene.until == WallTime{} && lot.terms().kind != Kind::english)
        return fail("wrong_lot_kind"_code,
                    worded(released::kLiveIsEnglish,
                           "only an English auction can be sold live; reopen the lot with a duration instead"));
      if (intervene.until == WallTime{} && book_->record().live)
        return fail(
            "lot_on_desk"_code,
            worded(released::kDeskBusy,
                   "cannot reopen the lot live: another lot is on the clerk's desk; sell or pass that lot first"));
      if (intervene.until != WallTime{} && !is_ahead(intervene.until, now))
        return fail("schedule_invalid"_code, worded(released::kInvalidReopenTime,
                                                    "the new closing time must be in the future, and within a year"));
      book_->change(index, [&](Lot& one) { one.open(now, intervene.until); });
      if (intervene.until == WallTime{}) put_on_desk(now, index);
      return {};
    case Action::offer_next:
      if (state != State::sold && state != State::passed)
        return fail("lot_not_ended"_code,
                    worded(released::kOfferBeforeEnd,
                           "cannot offer the lot to the next bidder: it must be sold or passed first"));
      if (!is_ahead(intervene.until, now))
        return fail("schedule_invalid"_code, worded(released::kInvalidOfferTime,
                                                    "the offer's deadline must be in the future, and within a year"));
      const auto next = lot.next_bidder(paddles_without_second_chance(*book_, lot.record(), context.level));
      if (!next)
        return fail("no_next_bidder"_code,
                    worded(released::kNoNextBidder, "cannot offer the lot: no other bidder is left to offer it to"));
      book_->change(index, [&](Lot& one) { one.offer_to(next->first, next->second, intervene.until); });
      return {};
  }
  return fail("malformed"_code, "unknown");
}

Reply SaleService::on(const Context& context, const VoidBid& voided, Events& events) {
  if (!is_reason(voided.reason)) return refused("reason_required"_code, reason_required());
  const auto index = book_->find(voided.lot);
  if (!index) return refused(unknown(voided.lot), Verdict::unknown_lot);
  const Lot& lot = book_->lot(*index);
  const auto& all = lot.record().voided;
  if (voided.ordinal == 0 || voided.ordinal > lot.record().offers ||
      std::binary_search(all.begin(), all.end(), voided.ordinal))
    return refused("unknown_bid"_code,
                   worded(released::kUnknownBid,
                          "cannot void bid {0}: it does not exist or is already void; check the lot's list of bids",
                          {voided.ordinal}));
  if (lot.record().offered_on)
    return refused("offer_pending"_code,
                   worded(released::kVoidAfterOffer,
                          "cannot void the bid: the lot has been offered to another bidder; reopen the lot first"));
  if (lot.record().notes.size() >= kMaxNotes) return refused("audit_trail_full"_code, audit_trail_full());
  book_->change(*index, [&](Lot& one) { one.void_offer(voided.ordinal); });
  tell(context, *index, events,
       Note{context.slot, context.time, "bid " + std::to_string(voided.ordinal) + " voided", voided.reason});
  return done(*index);
}

Reply SaleService::on(const Context& context, const Respond& response, Events& events) {
  const auto index = book_->find(response.lot);
  if (!index) return refused(unknown(response.lot), Verdict::unknown_lot);
  const auto& lot = book_->lot(*index).record();
  const Paddle named = book_->paddle_of(response.bidder);
  if (named == 0 || !is_same_bidder(*book_, named, lot.offered_to, context.level))
    return refused("not_offered"_code, "the lot is not offered to " + gavel::quoted(response.bidder));
  // The offer may have expired since the backup, and the lot may have another buyer.
  if (book_->is_held())
    return refused("sale_paused"_code, "the sale is paused; respond when the auction house resumes it");
  if (book_->lot(*index).is_offer_held() && lot.until <= book_->now())
    return refused("sale_paused"_code,
                   "the offer is on hold after a restore; respond when the auction house extends it");
  const Participant buyer(*book_, lot.offered_to, context.level);
  if (response.takes && buyer.is_blocked())
    return refused("bidder_blocked"_code, "this paddle is blocked; contact the auction house");
  if (response.takes && has(context.level, Feature::party_ids) && buyer.sells(lot.terms, context.level))
    return refused("the seller cannot buy the lot", Verdict::own_item);
  if (response.takes && buyer.exceeds_limit(book_->lot(*index), lot.price, false))
    return refused(worded(released::kOfferOverLimit,
                          "accepting the offer would exceed your bidding limit; ask the auction house to raise it"),
                   Verdict::limit_exceeded);
  book_->change(*index, [&](Lot& one) { one.answer(response.takes); });
  tell(context, *index, events);
  return Done{Verdict::accepted, {}, view_for_bidder(context, book_->lot(*index)), 0};
}

// ---- billing and archiving --------------------------------------------------------------------------------------

Reply SaleService::on(const Context& /*context*/, const IssueInvoices& issue, Events& /*events*/) {
  const Paddle only = book_->paddle_of(issue.bidder);
  if (only == 0 && !issue.bidder.empty())
    return refused(gavel::quoted(issue.bidder) + " is not registered", Verdict::not_registered);
  auto due = book_->billing().due(*book_, only);
  const std::uint32_t first = due.empty() ? 0 : due.front().number;
  if (auto issued = book_->billing().issue(*book_, std::move(due)); !issued) return done_if(issued);
  return Done{Verdict::accepted, {}, {}, only, first};
}

Reply SaleService::on(const Context& /*context*/, const EnterPayment& payment, Events& /*events*/) {
  return done_if(book_->billing().enter(*book_, payment));
}

Reply SaleService::on(const Context& /*context*/, const Pay& pay, Events& /*events*/) {
  return done_if(book_->billing().begin(*book_, pay));
}

Reply SaleService::on(const Context& context, const Charged& charged, Events& /*events*/) {
  if (context.session)
    return refused("nodes_only"_code,
                   worded(released::kChargedByClient, "only a node can record the payment service's response"));
  book_->billing().end(charged);
  return Done{};
}

Reply SaleService::on(const Context& context, const Archive& archive, Events& events) {
  for (const auto& [number, index] : book_->by_number())
    if (!has_ended(book_->lot(index).state()) || book_->lot(index).record().offered_to != 0)
      return refused("lot_not_ended"_code,
                     worded(released::kArchiveOpenLot,
                            "cannot archive the sale: lot {0} has not ended, or an offer for it is pending", {number}));
  if (std::ranges::any_of(book_->billing().invoices(), is_being_paid))
    return refused(
        "payment_pending"_code,
        worded(released::kArchivePendingPayment,
               "cannot archive the sale: a payment is pending; try again after the payment service responds"));
  if (!archive.unsettled) {
    // The client of 1.0.0 suggests --unsettled if the message ends with "billed" or "settled".
    if (!book_->billing().due(*book_, 0).empty())
      return refused(
          "sale_not_billed"_code,
          worded(released::kArchiveUnbilled, "cannot archive the sale: some sold lots or corrections are not billed"));
    for (const Invoice& invoice : book_->billing().invoices())
      if (open_of(invoice) != 0)
        return refused("sale_not_settled"_code,
                       worded(released::kArchiveUnsettled, "cannot archive the sale: invoice {0} is not settled",
                              {book_->invoice_name(invoice.number)}));
  }
  book_->record().archived = context.time;
  push_note(context, "archived", {}, events);
  return Done{};
}

}  // namespace gavel::sale
