// Gives bidders back the time that an outage or a wrong clock has taken from them.
#include <algorithm>
#include <string>
#include <utility>

#include "common/sale/mistakes.hpp"
#include "common/text/wording.hpp"
#include "node/auction/auctioneer.hpp"
#include "node/sale/sale_service.hpp"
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

/// The closing time without the extensions of the downtime that began then.
WallTime announced_end(const LotRecord& lot, WallTime began) {
  return broken(Mistake::postpones_extended_end) ? lot.end : lot.end + -lot.delay.added_by(began);
}

/// The fewest whole days that leave kTimeToReturn for every timed lot.
std::chrono::days days_to_postpone(const SaleBook& book, WallTime began, WallTime now) {
  Duration missing{};
  for (LotIndex i = 0; i < book.size(); ++i)
    if (const LotRecord& lot = book.lot(i).record(); is_timed_lot(lot))
      missing = std::max(missing, now + kTimeToReturn - announced_end(lot, began));
  return std::chrono::ceil<std::chrono::days>(missing);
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
  if (length <= Duration{} || length > kMaxSpan) return;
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
  const std::chrono::days days = days_to_postpone(*book_, began, context.time);
  if (days.count() == 0) return false;
  bool moves_start = true;
  for (LotIndex i = 0; i < book_->size(); ++i) {
    const LotRecord& lot = book_->lot(i).record();
    moves_start = moves_start && (opens_on_time(lot) || lot.state == State::withdrawn);
    if (lot.offered_to != 0) book_->change(i, [&](Lot& one) { one.shift(outage.recent); });
    if (!is_timed_lot(lot)) continue;
    const WallTime announced = announced_end(lot, began);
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
      by = std::max(by, outage.owed + grace_period(lot));
  }
  bool moved = false;
  for (LotIndex i = 0; i < book_->size(); ++i) {
    const auto& lot = book_->lot(i).record();
    Duration later = lot.offered_to != 0 || closes_on_time(lot) ? outage.recent : Duration{};
    if (closes_in_sequence(lot)) later = by;
    if (opens_on_time(lot) && lot.start < context.time) later = context.time - lot.start;
    const bool closing = is_closing(lot);
    if (later == Duration{} || !lot.short_outages.allows(outage)) continue;
    if (!closing && !lot.early_outages.allows(outage)) continue;
    // A lot that only moves with an earlier one keeps its extensions for its own closing.
    const bool counts = !closes_in_sequence(lot) || closing;
    book_->change(i, [&](Lot& one) {
      one.shift(later);
      if (counts) one.count(outage, later, closing);
      if (has(context.level, Feature::site_outages) && is_timed_lot(lot))
        one.set_delay({began, lot.delay.added_by(began) + later, lot.delay.postponed_from});
    });
    moved = true;
  }
  if (!moved) return;
  if (by > Duration{}) book_->record().outage.mark_compensated();
  std::string reason =
      by > Duration{} ? words_for_delay(outage.owed, by) : words_for_delay(outage.recent, outage.recent);
  // Staff cannot pause or end a sale whose notes are full, so lasting trouble leaves half of them free.
  if (has(context.level, Feature::stall_outages) && book_->record().notes.size() >= kMaxNotes / 2)
    events.push_back({wire::encode_any(Event{SaleNews{{context.slot, context.time, "put off", std::move(reason)}}})});
  else
    push_note(context, "put off", std::move(reason), events);
}

// Open Dutch lots, offers and paused lots have lost no time, because the assumed downtime does not count for them.
void SaleService::extend_after_clock_step(const Context& context, Duration step, Events& events) {
  if (step > kMaxSpan || book_->is_paused()) return;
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
