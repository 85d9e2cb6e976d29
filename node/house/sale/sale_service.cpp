#include "node/house/sale/sale_service.hpp"

#include <algorithm>
#include <string>
#include <utility>
#include <variant>

#include "common/base/digest.hpp"
#include "common/house/sale/charges.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/text/text.hpp"
#include "common/text/wording.hpp"
#include "common/wire/sale/bid_codec.hpp"
#include "common/wire/services/refusals.hpp"
#include "node/house/sale/desk.hpp"
#include "node/house/sale/legacy/own_rival.hpp"
#include "node/house/sale/legacy/released_words.hpp"
#include "node/house/sale/participant.hpp"
#include "node/house/sale/parties.hpp"
#include "node/house/sale/privacy.hpp"
#include "node/services/serving.hpp"

namespace gavel::sale {
namespace {

Verdict verdict_of(Judgement judgement) {
  if (judgement == Judgement::good) return Verdict::accepted;
  return judgement == Judgement::below_increment ? Verdict::below_increment : Verdict::too_low;
}

/// Whether the state of the lot and of the sale allows this kind of bid, regardless of its amount.
Verdict check_state(const SaleBook& book, const Lot& lot, const Bid& bid) {
  switch (lot.state()) {
    case State::withdrawn:
      return Verdict::withdrawn;
    case State::sold:
    case State::passed:
      return Verdict::closed;
    case State::paused:
      return lot.is_knocked_down() ? Verdict::closed : Verdict::paused;
    case State::planned:
      return bid.maximum && !bid.bidder.empty() && lot.terms().kind == Kind::english ? Verdict::accepted
                                                                                     : Verdict::not_open;
    case State::open:
      break;
  }
  if (lot.record().live && lot.standing().ended) return Verdict::closed;  // A floor bid reached the buy-now price.
  return book.is_paused() ? Verdict::paused : Verdict::accepted;
}

/// The most that the bidder may have to pay for the lot if this bid is accepted.
Amount claim_with(const Lot& lot, const Offer& offer) {
  const auto& terms = lot.terms();
  if (terms.kind == Kind::dutch) return lot.enough(offer.time);
  if (terms.kind != Kind::english) return offer.amount;
  const Amount most = terms.buy_now == 0 ? offer.amount : std::min(offer.amount, terms.buy_now);
  return std::max(most, lot.claim(offer.paddle));
}

bool is_far_above(const SaleBook& book, const Lot& lot, const Offer& offer) {
  if (book.terms().factor == 0 || lot.terms().kind == Kind::dutch) return false;
  Amount usual = lot.enough(offer.time);
  if (lot.terms().kind == Kind::english)
    usual = std::max(usual, step_at(lot.terms().steps.empty() ? book.terms().steps : lot.terms().steps, 0));
  return usual > 0 && offer.amount > usual * book.terms().factor;
}

/// The gateway looks up an account by the bidder's name. A paddle without an account may have the same name.
bool has_current_cover(const Bid& bid, const Bidder& bidder) {
  return bid.via == Via::online || (bid.cover_known && !bidder.without_account);
}

struct Judged {
  Verdict verdict = Verdict::accepted;
  std::string message;
  RefusalCode code = {};
};

Judged judge(const SaleBook& book, const Lot& lot, const Participant& person, const Bid& bid, const Offer& offer,
             Level level) {
  const auto money = [&](Amount amount) { return format({amount, book.terms().limit.currency}); };
  if (const Verdict verdict = check_state(book, lot, bid); verdict != Verdict::accepted) return {verdict, {}};
  // Dutch and second-price lots accept a maximum bid, because there the amount does not set the price.
  if (bid.maximum && lot.terms().kind == Kind::sealed && has(level, Feature::sealed_maximums))
    return {Verdict::refused,
            "this sealed lot accepts no maximum bid, because the winner pays their whole bid. Bid the exact amount "
            "that you want to pay",
            "maximum_not_allowed"_code};
  if (bid.bidder.empty() && (!lot.record().live || bid.maximum))
    return {Verdict::not_registered,
            worded(released::kFloorBidNotLive,
                   "the bid has no bidder; floor bids are allowed only on a live lot, and cannot be maximum bids"),
            "floor_bid_not_allowed"_code};
  if (!bid.bidder.empty() && offer.paddle == 0)
    return {Verdict::not_registered,
            worded(released::kNotRegistered, "you must register for the sale before you can bid")};
  if (offer.paddle != 0 && person.is_blocked())
    return {Verdict::refused, "this paddle is blocked; contact the auction house", "bidder_blocked"_code};
  if (!bid.bidder.empty() && person.sells(lot.terms(), level)) return {Verdict::own_item, {}};
  // Only the bidder's own login may learn of their hidden bid.
  if (bid.vouched && offer.paddle != 0 && has(level, Feature::forgiving_guests) && !has(level, Feature::person_bids))
    if (const Paddle other = own_rival(book, lot, offer.paddle); other != 0)
      return {Verdict::refused,
              "you would bid against your own paddle " + std::to_string(other) +
                  "; to change that paddle's bid, contact the auction house",
              "bidding_against_self"_code};
  if (bid.amount.currency != book.terms().limit.currency)
    return {Verdict::wrong_currency, "the sale is in " + std::string(book.terms().limit.currency.code())};
  if (offer.amount > kMaxAmount)
    return {Verdict::limit_exceeded, worded(released::kBidTooLarge, "a bid must not exceed {0}", {money(kMaxAmount)}),
            "amount_invalid"_code};
  if (lot.record().offers >= kMaxOffers)
    return {Verdict::limit_exceeded,
            worded(released::kLotFull, "the lot has reached its limit of {0} bids; contact the auction house",
                   {kMaxOffers}),
            "too_many_bids"_code};
  if (book.offers() >= kMaxSaleOffers)
    return {Verdict::limit_exceeded,
            worded(released::kSaleFull, "the sale has reached its limit of {0} bids; contact the auction house",
                   {kMaxSaleOffers}),
            "too_many_bids"_code};
  if (offer.amount < 1) return {Verdict::too_low, {}};
  const auto judgement = lot.judge(offer);
  // The web pages of 1.0.0 and 1.1.0 compare this text.
  if (judgement == Judgement::own_maximum)
    return {verdict_of(judgement), "a maximum can only be raised", "maximum_not_raised"_code};
  if (judgement != Judgement::good) return {verdict_of(judgement), {}};
  if (!bid.meant && is_far_above(book, lot, offer)) {
    const std::string least = money(lot.enough(offer.time));
    if (lot.is_sealed()) return {Verdict::far_above, least + " is the start price"};
    return {Verdict::far_above, worded(released::kFarAbove, "the minimum bid is only {0}", {least})};
  }
  if (offer.paddle == 0) return {};
  if (bid.cover.minor != 0 && bid.cover.currency != bid.amount.currency && person.staff_limit() == 0)
    return {
        Verdict::limit_exceeded,
        worded(
            released::kLimitInOtherCurrency,
            "your account's bidding limit is in another currency; ask the auction house to set a limit for this sale"),
        "bidding_limit_currency"_code};
  if (person.exceeds_limit(lot, claim_with(lot, offer), bid.by_clerk && !bid.vouched))
    return {Verdict::limit_exceeded,
            worded(released::kBidOverLimit,
                   "the bid would exceed your bidding limit of {0}, which covers the lots that you won and your "
                   "maximum bids on the lots that you lead; ask the auction house to raise it",
                   {money(person.limit())}),
            "bidding_limit_exceeded"_code};
  return {};
}

std::string words_for_end(const SaleBook& book, const LotRecord& lot) {
  if (lot.state != State::sold) return lot.offered_on ? "the offer was not taken" : "passed";
  return "sold to paddle " + std::to_string(lot.buyer) + " for " + format({lot.price, book.terms().limit.currency});
}

void push(Events& events, const Event& event) { events.push_back({wire::encode_any(event)}); }

}  // namespace

SaleService::SaleService(Terms terms) : SaleService(std::make_unique<SaleBook>(std::move(terms))) {
  digest_ = digest_of(wire::encode(book_->terms()));
}

Bytes SaleService::apply(const Context& context, BytesView command, Events& events) {
  const WordingScope wording(context.level);
  book_->record().now = context.time;
  book_->set_level(context.level);
  const auto notices = book_->notices().last();
  advance(context, context.time, events);
  Bytes reply = respond(context, command, events);
  wire::fit_refusal_to_level(reply, context.level);
  announce_notices(context, notices, events);
  digest_ = fold(digest_, context, command, reply);
  return reply;
}

void SaleService::prefetch(BytesView command) const {
  if (prefetched_[0] != nullptr) prefetched_[0]->prefetch_parts();
  prefetched_ = {prefetched_[1], book_->likely_lot(lot_of_bid(command))};
  if (prefetched_[1] != nullptr) prefetched_[1]->prefetch();
}

Bytes SaleService::respond(const Context& context, BytesView command, Events& events) {
  if (take_bid(command, context.level, bid_) && bid_.lot_id.empty() &&
      !(bid_.vouched && book_->has_no_account(bid_.bidder)) &&
      (bid_.trust == Trust::full || check_trust(*book_, bid_.bidder, bid_.trust))) {
    const bool announces = place_bid(context, bid_, events);
    return encode_bid_reply(bid_reply_, announces ? &events.emplace_back().body : nullptr);
  }
  if (has(context.level, Feature::lot_handover) && wire::claims_to_be<handover::Command>(command))
    return on_handover(context, command, events);
  if (!wire::claims_to_be<chat::Command>(command)) return wire::encode_any(execute(context, command, events));
  if (book_->record().archived == WallTime{}) return wire::encode_any(room_.execute(context, command, events));
  return wire::encode_any(chat::Reply{with_code("sale_archived"_code, chat::Refused{"the sale is archived"})});
}

Reply SaleService::execute(const Context& context, BytesView bytes, Events& events) {
  const auto command = wire::decode_any<Command>(bytes, context.level);
  if (!command)
    return with_code("malformed"_code, Refused{worded(released::kMalformedSaleCommand, "invalid sale command: {0}",
                                                      {command.error().message})});
  if (book_->record().archived != WallTime{} && !std::holds_alternative<Bid>(*command) &&
      !std::holds_alternative<MailQueued>(*command))
    return refused("sale_archived"_code, "the sale is archived", Verdict::closed);
  return std::visit(
      [&](const auto& one) -> Reply {
        if constexpr (requires { one.vouched; })
          if (one.vouched && book_->has_no_account(one.bidder))
            return refused("holder_unconfirmed"_code,
                           worded(released::kNamesakeHasPaddle,
                                  "a bidder with your name has a paddle but no account; if that is you, ask the "
                                  "auction house to link the paddle to your account"),
                           Verdict::not_registered);
        if constexpr (requires { one.trust; })
          if (const auto allowed = check_trust(*book_, one.bidder, one.trust); !allowed)
            return refused(allowed.error());
        using Message = std::decay_t<decltype(one)>;
        if constexpr (requires { one.lot_id; })
          if (const auto same = check_identity(*book_, one.lot, one.lot_id); !same) return refused(same.error());
        if constexpr (std::same_as<Message, Intervene> || std::same_as<Message, VoidBid> ||
                      std::same_as<Message, SetPhotos>)
          if (auto why = why_gone(*book_, one.lot); !why.empty()) return refused("lot_moved"_code, std::move(why));
        if constexpr (BillingCommand<Message>) {
          return on_billing(context, *command, events);
        } else {
          if constexpr (kMayChangeResults<Message>) book_->billing().link().touch();
          return on(context, one, events);
        }
      },
      *command);
}

void SaleService::tell(const Context& context, LotIndex index, Events& events, std::optional<Note> note) {
  if (!note && has_ended(book_->lot(index).state()))
    note = Note{context.slot, context.time, words_for_end(*book_, book_->lot(index).record()), {}};
  if (note) book_->change(index, [&](Lot& lot) { note = lot.add(*std::move(note)); });
  clear_desk(index);
  book_->billing().link().touch();
  if (note) note = public_note(without_proof(*note));
  push(events, LotNews{public_view(book_->lot(index), book_->now()), std::move(note)});
}

void SaleService::push_note(const Context& context, std::string what, std::string reason, Events& events) {
  const Note note{context.slot, context.time, std::move(what), std::move(reason)};
  if (book_->record().notes.size() < kMaxNotes) book_->record().notes.push_back(note);
  push(events, SaleNews{note});
}

void SaleService::announce_notices(const Context& context, std::uint64_t before, Events& events) {
  if (book_->notices().last() != before && std::exchange(announced_, context.slot) != context.slot)
    events.push_back({wire::encode_any(Event{NewNotices{}}), Bytes(kNoticesTopic), true});
}

/// Removes the lot from the clerk's desk if it has ended.
void SaleService::clear_desk(LotIndex index) {
  if (book_->record().live == index && has_ended(book_->lot(index).state())) book_->record().live.reset();
}

Done SaleService::done(LotIndex index) const {
  return {Verdict::accepted, {}, book_->lot(index).view(book_->now()), 0};
}

/// A reply is part of the replicated state, so below level 3 it stays as 1.0.0 wrote it.
LotView SaleService::view_for_bidder(const Context& context, const Lot& lot) const {
  return context.level < 3 ? lot.view(book_->now()) : public_view(lot, book_->now());
}

void SaleService::mark_restored(std::uint64_t identity, Slot slot, WallTime now) {
  auto& record = book_->record();
  std::string series = series_of(identity);
  while (std::ranges::count(record.restores, series, &Restore::series) > 0) series = series_of(++identity);
  const auto invoices = static_cast<std::uint32_t>(book_->billing().invoices().size());
  record.restores.push_back({series, now, invoices});
  book_->billing().link().abandon();
  digest_ = fold(digest_, {slot, now, {}, {}}, series, {});
}

// ---- bids -------------------------------------------------------------------------------------------------------

const BidReply& SaleService::on(const Context& context, const Bid& bid, Events& events) {
  if (place_bid(context, bid, events)) push(events, LotNews{*bid_reply_.lot, {}});
  return bid_reply_;
}

bool SaleService::place_bid(const Context& context, const Bid& bid, Events& events) {
  BidReply& reply = bid_reply_;
  reply.slot = context.slot;
  reply.ordinal = 0;
  reply.lot.reset();
  reply.message.clear();
  reply.code.clear();
  reply.chain.clear();
  const auto index = book_->find(bid.lot);
  if (!index) {
    reply.verdict = Verdict::unknown_lot;
    return false;
  }
  const Lot& lot = book_->lot(*index);
  const Paddle named = book_->paddle_of(bid.bidder);
  const Participant person(*book_, named, context.level);
  const Offer offer{0,
                    context.slot,
                    context.time,
                    person.paddle_on(lot),
                    bid.amount.minor,
                    bid.maximum,
                    context.session,
                    context.number,
                    bid.bidder.empty() && bid.via != Via::telephone ? Via::floor : bid.via};
  if (named != 0 && has_current_cover(bid, book_->bidder(named)) &&
      book_->bidder(named).cover != book_->cover_of(bid.cover)) {
    Bidder bidder = book_->bidder(named);
    bidder.cover = book_->cover_of(bid.cover);
    book_->put_bidder(std::move(bidder));
  }
  if (bid.from_web && named != 0 && !broken(Mistake::forgets_web_bidders)) book_->record().has_web_bidders = true;
  auto judged = judge(*book_, lot, person, bid, offer, context.level);
  // An ordinary pause still accepts maximum bids for lots that have not opened.
  if (book_->is_held() && lot.state() == State::planned) judged = {Verdict::paused, {}};
  reply.verdict = judged.verdict;
  if (reply.verdict != Verdict::accepted) {
    reply.message = std::move(judged.message);
    reply.code = judged.code;
    reply.lot = view_for_bidder(context, lot);
    return false;
  }
  const LotView before = lot.view(book_->now());
  const Amount ask = has(context.level, Feature::named_steps) ? lot.record().ask : 0;
  if (lot.record().live && has(context.level, Feature::lasting_steps)) keep_shown_step(*book_);
  reply.lot = book_->take(*index, offer, before);
  reply.ordinal = lot.record().offers;
  reply.chain = lot.record().chain;
  const bool shows = lot.state() != State::planned && !lot.is_sealed();
  if (shows && lot.standing().leader != offer.paddle) reply.verdict = Verdict::outbid;
  if (has_ended(lot.state())) tell(context, *index, events);
  if (lot.record().live && offer.via >= Via::floor) remember(Call::ask, *index).cleared_ask = ask;
  // Publish only a visible change. Otherwise the event would reveal that the high bidder raised their maximum bid.
  return !has_ended(lot.state()) && (reply.lot->bids != before.bids || *reply.lot != before);
}

// ---- deadlines --------------------------------------------------------------------------------------------------

Reply SaleService::on(const Context& context, const Tick& /*tick*/, Events& events) {
  room_.sweep(context, events);
  return Done{};
}

void SaleService::advance(const Context& context, WallTime now, Events& events) {
  bool opened = false;
  for (auto due = book_->next_due(); due && due->first <= now; due = book_->next_due()) {
    const auto [at, index] = *due;
    const State before = book_->lot(index).state();
    if (before == State::open && book_->lot(index).awaits_release() && !broken(Mistake::closes_unreleased)) {
      hold_lot(context, index, at, events);
      continue;
    }
    book_->change(index, [&context, time = at](Lot& lot) {
      if (lot.record().offered_to != 0)
        lot.answer(false);
      else if (lot.state() == State::planned)
        lot.open(time, lot.record().end);
      else
        lot.close(time);
      if (lot.state() == State::sold && has(context.level, Feature::site_outages)) lot.set_awaits_invoice(true);
    });
    if (before != State::planned || has_ended(book_->lot(index).state())) tell(context, index, events);
    opened = opened || before == State::planned;
  }
  if (opened) push_note(context, "opened", {}, events);
  rest_without_clerk(context, now, events);
}

void SaleService::rest_without_clerk(const Context& context, WallTime now, Events& events) {
  const auto& record = book_->record();
  const Duration patience = book_->terms().patience;
  if (!record.live || patience == Duration{} || book_->is_paused()) return;
  const LotIndex live = *record.live;
  if (book_->lot(live).state() != State::open || now < record.clerk + patience) return;
  book_->change(live, [&](Lot& lot) { lot.pause(record.clerk + patience); });
  tell(context, live, events,
       Note{context.slot, context.time, "paused", worded(released::kClerkAbsent, "the clerk is disconnected")});
}

std::optional<WallTime> SaleService::next_deadline() const {
  const auto& record = book_->record();
  const auto due = book_->next_due();
  auto first = due ? std::optional(due->first) : std::nullopt;
  const bool waits = record.live && !book_->is_paused() && book_->terms().patience != Duration{} &&
                     book_->lot(*record.live).state() == State::open;
  if (waits) {
    const WallTime rest = record.clerk + book_->terms().patience;
    first = first ? std::min(*first, rest) : rest;
  }
  if (const auto lapse = room_.next_lapse(); lapse && record.archived == WallTime{})
    first = first ? std::min(*first, *lapse) : *lapse;
  return first;
}

Bytes SaleService::deadline_command() const { return wire::encode_any(Command{Tick{}}); }

void SaleService::on_view(const Context& context, const GroupView& view, Events& events) {
  const WordingScope wording(context.level);
  digest_ = fold(digest_, context, view);
  book_->record().now = context.time;
  book_->set_level(context.level);
  room_.on_view(context, view, events);
  extend_after_outage(context, view.outage, true, events);
}

// ---- snapshots --------------------------------------------------------------------------------------------------

Rope SaleService::snapshot() const {
  RopeBuilder snapshot;
  append_record(snapshot.text(), wire::encode(SnapshotHead{digest_}));
  book_->append_to(snapshot);
  room_.append_to(snapshot.text());
  return std::move(snapshot).finish();
}

Result<SaleService> SaleService::read(BytesView snapshot) {
  RecordReader reader(snapshot);
  const auto head = reader.next_as<SnapshotHead>();
  if (!head) return tl::unexpected<Error>(head.error());
  auto book = SaleBook::read_from(reader);
  if (!book) return tl::unexpected<Error>(book.error());
  SaleService sale(*std::move(book));
  if (auto room = sale.room_.restore(reader); !room) return tl::unexpected<Error>(room.error());
  if (!reader.done()) return fail("the snapshot has unexpected data after its last record");
  sale.digest_ = head->digest;
  return sale;
}

Result<void> SaleService::restore(BytesView snapshot) {
  auto sale = read(snapshot);
  if (!sale) return tl::unexpected<Error>(sale.error());
  if (sale->book().terms().sale != book_->terms().sale) return fail("the snapshot belongs to another sale");
  *this = *std::move(sale);
  return {};
}

}  // namespace gavel::sale
