// Gives bidders back the time that an outage or a wrong clock has taken from them.
#include <algorithm>
#include <string>
#include <utility>

#include "common/house/sale/mistakes.hpp"
#include "common/text/wording.hpp"
#include "node/auction/auctioneer.hpp"
#include "node/house/sale/sale_service.hpp"
#include "node/services/outages.hpp"
#include "node/services/serving.hpp"

namespace gavel::sale {
namespace {

constexpr Duration kLongOutage = 1h;
/// Bidders need this long to learn that a long outage has ended.
constexpr Duration kTimeToReturn = 1h;
/// Bidding has not really resumed if the next outage begins within this time.
constexpr Duration kDowntimeGap = 10s;

bool closes_on_time(const LotRecord& lot) { return lot.state == State::open && !lot.live; }
bool opens_on_time(const LotRecord& lot) { return lot.state == State::planned && lot.end != WallTime{}; }
bool closes_in_sequence(const LotRecord& lot) { return closes_on_time(lot) && lot.terms.kind != Kind::dutch; }
Duration grace_period(const LotRecord& lot) { return std::min(kGrace, (lot.end - lot.start) / 4); }
bool is_timed_lot(const LotRecord& lot) { return closes_on_time(lot) || opens_on_time(lot); }

/// Returns when the downtime began. Short outages do not prolong it, because slow disks cause one with each bid.
WallTime record_downtime(Downtime& downtime, const BiddingOutage& outage, WallTime now) {
  const WallTime began = outage.began <= downtime.until + kDowntimeGap ? downtime.began : outage.began;
  if (!outage.is_short) downtime = {began, now};
  return began;
}

/// When the downtime that began at `began` starts to count for this lot, and how far it has moved the lot so far.
OutageDelay delay_during(const LotRecord& lot, WallTime began, Level level) {
  OutageDelay delay{.outage = began, .added = lot.delay.added_by(began), .postponed_from = lot.delay.postponed_from};
  if (!has(level, Feature::late_openings) || broken(Mistake::counts_before_opening)) return delay;
  // Once this downtime has moved the lot, `start` may no longer be the announced opening.
  if (lot.delay.added > Duration{} && lot.delay.outage >= began) return lot.delay;
  delay.outage = std::max(began, lot.start);
  return delay;
}

/// The part of an outage of this length that follows the lot's opening.
Duration lost_by(const LotRecord& lot, Duration length, const Context& context) {
  if (!has(context.level, Feature::late_openings)) return length;
  return std::max(Duration{}, std::min(length, context.time - lot.start));
}

/// The closing time without the extensions of the present downtime.
WallTime announced_end(const LotRecord& lot, const OutageDelay& delay) {
  return broken(Mistake::postpones_extended_end) ? lot.end : lot.end + -delay.added;
}

/// The fewest whole days that leave kTimeToReturn for every timed lot that has had a long outage.
std::chrono::days days_to_postpone(const SaleBook& book, WallTime began, const Context& context) {
  Duration missing{};
  for (LotIndex i = 0; i < book.size(); ++i) {
    const LotRecord& lot = book.lot(i).record();
    const OutageDelay delay = delay_during(lot, began, context.level);
    if (is_timed_lot(lot) && context.time - delay.outage > kLongOutage)
      missing = std::max(missing, context.time + kTimeToReturn - announced_end(lot, delay));
  }
  return std::chrono::ceil<std::chrono::days>(missing);
}

bool opens_late(const LotRecord& lot, WallTime now) { return opens_on_time(lot) && lot.start < now; }

/// The first closing decides for all, so that they keep their order. Dutch lots always move, because they would
/// otherwise open at a fallen price.
bool late_lots_keep_closings(const SaleBook& book, const Context& context) {
  if (!has(context.level, Feature::late_openings) || broken(Mistake::moves_distant_closing)) return false;
  for (LotIndex i = 0; i < book.size(); ++i) {
    const LotRecord& lot = book.lot(i).record();
    if (opens_late(lot, context.time) && lot.terms.kind != Kind::dutch && lot.end < context.time + kTimeToReturn)
      return false;
  }
  return true;
}

}  // namespace

void SaleService::on_outage(const Context& context, Duration length, Events& events) {
  const WordingScope wording(context.level);
  book_->set_level(context.level);
  digest_ = fold(digest_, context, GroupView{{}, {}, length});
  book_->record().now = context.time;
  if (length < Duration{}) return extend_after_clock_step(context, -length, events);
  extend_after_outage(context, length, false, events);
}

void SaleService::extend_after_outage(const Context& context, Duration length, bool by_new_leader, Events& events) {
  if (!outage_counts(length, kMaxSpan, context.level)) return;
  const BiddingOutage outage = book_->record().outage.declare(context, length, by_new_leader);
  if (book_->is_paused()) return book_->record().outage.mark_compensated();
  const auto notices = book_->notices().last();
  advance(context, context.time + -outage.recent, events);
  const WallTime began = has(context.level, Feature::site_outages)
                             ? record_downtime(book_->record().downtime, outage, context.time)
                             : context.time;
  if (!broken(Mistake::outage_costs_time) && !postpone(context, outage, began, events))
    put_off(context, outage, began, events);
  announce_notices(context, notices, events);
}

bool SaleService::postpone(const Context& context, const BiddingOutage& outage, WallTime began, Events& events) {
  if (context.time - began <= kLongOutage) return false;
  const std::chrono::days days = days_to_postpone(*book_, began, context);
  if (days.count() == 0) return false;
  bool moves_start = true;
  for (LotIndex i = 0; i < book_->size(); ++i) {
    const LotRecord& lot = book_->lot(i).record();
    moves_start = moves_start && (opens_on_time(lot) || lot.state == State::withdrawn);
    if (lot.offered_to != 0) book_->change(i, [&](Lot& one) { one.shift(outage.recent); });
    if (!is_timed_lot(lot)) continue;
    const WallTime announced = announced_end(lot, delay_during(lot, began, context.level));
    book_->change(i, [&](Lot& one) {
      one.shift(std::max(Duration{}, announced + days - lot.end));
      one.set_delay({.postponed_from = lot.delay.postponed_from == WallTime{} ? announced : lot.delay.postponed_from});
    });
  }
  SaleRecord& record = book_->record();
  if (moves_start) record.start = record.start + days;
  record.outage.mark_compensated();
  record.schedule_mail = {context.time, 1};
  book_->mail().forget_announced();
  book_->billing().link().touch();
  push_note(
      context, "rescheduled",
      "bidding was unavailable for over an hour, so the timed lots close " + std::to_string(days / 1h) + " hours later",
      events);
  return true;
}

void SaleService::put_off(const Context& context, const BiddingOutage& outage, WallTime began, Events& events) {
  const auto is_closing = [&](const LotRecord& lot) {
    return lot.offered_to != 0 ? lot.until < context.time + kGrace : lot.end < context.time + grace_period(lot);
  };
  // These lots all move by the same time, so that they keep their order.
  Duration by{};
  for (LotIndex i = 0; i < book_->size(); ++i) {
    const auto& lot = book_->lot(i).record();
    if (closes_in_sequence(lot) && is_closing(lot) && lot.short_outages.allows(outage))
      by = std::max(by, lost_by(lot, outage.owed, context) + grace_period(lot));
  }
  const bool keeps_closings = late_lots_keep_closings(*book_, context);
  const auto extension_of = [&](const LotRecord& lot) {
    if (closes_in_sequence(lot)) return by;
    if (closes_on_time(lot)) return lost_by(lot, outage.recent, context);
    if (opens_late(lot, context.time) && (lot.terms.kind == Kind::dutch || !keeps_closings))
      return context.time - lot.start;
    return lot.offered_to != 0 ? outage.recent : Duration{};
  };
  bool moved = false;
  Duration longest{};
  for (LotIndex i = 0; i < book_->size(); ++i) {
    const auto& lot = book_->lot(i).record();
    const Duration later = extension_of(lot);
    const bool closing = is_closing(lot);
    if (later == Duration{} || !lot.short_outages.allows(outage)) continue;
    if (!closing && !lot.early_outages.allows(outage)) continue;
    // A lot that only moves with an earlier one keeps its extensions for its own closing.
    const bool counts = !closes_in_sequence(lot) || closing;
    OutageDelay delay = delay_during(lot, began, context.level);
    delay.added += later;
    book_->change(i, [&](Lot& one) {
      one.shift(later);
      if (counts) one.count(outage, later, closing);
      if (has(context.level, Feature::site_outages) && is_timed_lot(lot)) one.set_delay(delay);
    });
    longest = std::max(longest, later);
    moved = true;
  }
  if (!moved) return;
  if (by > Duration{}) book_->record().outage.mark_compensated();
  const Duration stated = has(context.level, Feature::late_openings) ? longest : outage.recent;
  std::string reason = by > Duration{} ? words_for_delay(outage.owed, by) : words_for_delay(outage.recent, stated);
  // Staff cannot pause or end a sale whose notes are full, so lasting trouble leaves half of them free.
  if (has(context.level, Feature::stall_outages) && book_->record().notes.size() >= kMaxNotes / 2)
    events.push_back({wire::encode_any(Event{SaleNews{{context.slot, context.time, "put off", std::move(reason)}}})});
  else
    push_note(context, "put off", std::move(reason), events);
}

// Open Dutch lots, offers and paused lots have lost no time, because the assumed downtime does not count for them.
void SaleService::extend_after_clock_step(const Context& context, Duration step, Events& events) {
  if (!outage_counts(step, kMaxSpan, context.level) || book_->is_paused()) return;
  bool moved = false;
  for (LotIndex i = 0; i < book_->size(); ++i) {
    const auto& lot = book_->lot(i).record();
    if (!closes_in_sequence(lot) && !opens_on_time(lot)) continue;
    book_->change(i, [step](Lot& one) { one.shift(step); });
    moved = true;
  }
  if (moved) push_note(context, "put off", words_for_clock_step(step), events);
}

}  // namespace gavel::sale
