// A backup or a recovered log may lack the latest bids, so no lot may close before staff have checked the sale.
#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

#include "common/house/sale/mistakes.hpp"
#include "common/wire/people/notices.hpp"
#include "node/auction/auction_book.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

/// Lots that close at most this far apart are held together. The later ones would otherwise close first, and before
/// their bidders could replace the lost bids.
constexpr Duration kClosingRunGap = std::chrono::minutes(5);
constexpr const char* kHoldReason = "restored from a backup; later bids may be lost";
constexpr const char* kLaterHoldReason = "some bids may be lost, so the lot waits for the auction house";
/// A paused lot has at least this long after its release, unless it was scheduled for less.
constexpr Duration kTimeAfterRelease = std::chrono::minutes(15);
/// An offer has at least this long, because its bidder learns of the release only by e-mail.
constexpr Duration kOfferAfterRelease = std::chrono::hours(24);

/// When each timed lot or offer ends, earliest first.
std::vector<std::pair<WallTime, LotIndex>> coming_ends(const SaleBook& book) {
  std::vector<std::pair<WallTime, LotIndex>> ends;
  for (LotIndex index = 0; index < book.size(); ++index) {
    const Lot& lot = book.lot(index);
    if (const auto due = lot.due()) ends.emplace_back(lot.state() == State::planned ? lot.record().end : *due, index);
  }
  std::ranges::sort(ends);
  return ends;
}

}  // namespace

std::vector<LotIndex> SaleBook::held_lots() const {
  std::vector<LotIndex> held = record_.hold.lots;
  std::erase_if(held, [this](LotIndex index) {
    return index >= size() || lot(index).state() != State::paused ||
           (lot(index).record().paused >= record_.hold.restored && !lot(index).awaits_release());
  });
  return held;
}

bool SaleBook::was_unfinished_at(WallTime time) const {
  if (record_.archived != WallTime{}) return false;
  for (LotIndex index = 0; index < size(); ++index)
    if (!has_ended(lot(index).state()) || lot(index).record().closed > time) return true;
  return false;
}

void SaleService::note_backup(Slot slot, WallTime time) {
  Events unsent;
  if (book_->was_unfinished_at(time)) push_note({slot, time, {}, {}}, std::string(mail::kBackupNote), {}, unsent);
}

void SaleService::hold_overdue(Slot slot, WallTime now) {
  SaleRecord& record = book_->record();
  if (record.archived != WallTime{}) return;  // This sale has lost no bids.
  record.hold = {now, book_->held_lots()};
  const auto ends = coming_ends(*book_);
  if (book_->is_paused() || ends.empty() || ends.front().first > now) return;
  std::vector<LotIndex> run;
  WallTime last = now;
  for (const auto& [end, index] : ends) {
    if (end > last + kClosingRunGap) break;
    last = std::max(last, end);
    run.push_back(index);
  }
  const Context context{slot, now, {}, {}};
  Events unsent;
  // An offer, or a lot that has not opened, can only pause with its sale.
  const auto can_pause = [this](LotIndex index) {
    return book_->lot(index).state() == State::open && book_->lot(index).record().notes.size() + 1 < kMaxNotes;
  };
  if (run.size() == ends.size() || !std::ranges::all_of(run, can_pause)) {
    record.paused = record.now;
    push_note(context, "paused", kHoldReason, unsent);
    return;
  }
  for (const LotIndex index : run) {
    book_->change(index, [&record](Lot& lot) { lot.pause(record.now); });
    tell(context, index, unsent, Note{slot, now, "paused", kHoldReason});
    record.hold.lots.push_back(index);
  }
}

void SaleService::await_release(Slot slot, WallTime now) {
  SaleRecord& record = book_->record();
  record.hold.lots = book_->held_lots();
  Events unsent;
  for (LotIndex index = 0; index < book_->size(); ++index) {
    const Lot& lot = book_->lot(index);
    if (!lot.has_closing_time() && lot.record().offered_to == 0) continue;
    book_->change(index, [](Lot& one) { one.set_unreleased(true); });
    if (!book_->is_paused() && lot.state() == State::open && lot.record().end <= now)
      hold_lot({slot, now, {}, {}}, index, record.now, unsent);
  }
}

void SaleService::hold_lot(const Context& context, LotIndex index, WallTime at, Events& events) {
  book_->change(index, [at](Lot& lot) { lot.pause(at); });
  tell(context, index, events, Note{context.slot, context.time, "paused", kLaterHoldReason});
  book_->record().hold.lots.push_back(index);
}

std::vector<SaleService::Release> SaleService::released_by(const Intervene& intervene) const {
  // Resuming what staff have paused themselves says nothing about the lost bids.
  if (intervene.action != Action::resume || (book_->is_paused() && !book_->is_held())) return {};
  auto held = book_->held_lots();
  std::ranges::sort(held);
  const auto named = book_->find(intervene.lot);
  std::vector<Release> lots;
  for (LotIndex index = 0; index < book_->size(); ++index) {
    const LotRecord& lot = book_->lot(index).record();
    const bool is_held = std::ranges::binary_search(held, index);
    // Resuming a paused sale leaves the lots paused that were held one by one.
    const bool is_released = named ? index == *named && is_held : !(is_held && book_->is_paused());
    if (!is_released || !book_->lot(index).awaits_release()) continue;
    const Duration length = lot.end - lot.start;
    const bool took_bids = !is_held && !book_->is_paused();
    lots.push_back({lot.end, index, took_bids ? std::min(kGrace, length / 4) : std::min(kTimeAfterRelease, length)});
  }
  std::ranges::sort(lots);
  return lots;
}

void SaleService::release(const Context& context, const std::vector<Release>& lots, Events& events) {
  const Release* previous = nullptr;
  for (const Release& one : lots) {
    book_->change(one.index, [](Lot& lot) { lot.set_unreleased(false); });
    const LotRecord& lot = book_->lot(one.index).record();
    if (lot.state == State::paused || broken(Mistake::releases_without_time)) continue;
    if (lot.offered_to != 0) {
      const Duration missing = context.time + kOfferAfterRelease - lot.until;
      if (missing <= Duration{}) continue;
      book_->change(one.index, [missing](Lot& offered) { offered.shift(missing); });
      tell(context, one.index, events, Note{context.slot, context.time, "offer extended", {}});
      continue;
    }
    WallTime end = std::max(lot.end, context.time + one.least);
    // Lots that close one after another keep their order and their intervals.
    if (previous != nullptr && one.end <= previous->end + kClosingRunGap)
      end = std::max(end, book_->lot(previous->index).record().end + (one.end - previous->end));
    previous = &one;
    if (end == lot.end) continue;
    book_->change(one.index, [end](Lot& moved) { moved.set_end(end); });
    tell(context, one.index, events);
  }
}

}  // namespace gavel::sale
