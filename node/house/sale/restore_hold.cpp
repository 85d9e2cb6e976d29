// A backup lacks the latest bids, so a restored sale must not close overdue lots before staff have checked them.
#include <algorithm>
#include <chrono>
#include <utility>
#include <vector>

#include "common/wire/people/notices.hpp"
#include "node/house/sale/sale_service.hpp"

namespace gavel::sale {
namespace {

/// Lots that close at most this far apart are held together. The later ones would otherwise close first, and before
/// their bidders could replace the lost bids.
constexpr Duration kClosingRunGap = std::chrono::minutes(5);
constexpr const char* kHoldReason = "restored from a backup; later bids may be lost";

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
           lot(index).record().paused >= record_.hold.restored;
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

}  // namespace gavel::sale
