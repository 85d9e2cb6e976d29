#include "client/remote/house/sale_board.hpp"

#include <algorithm>
#include <utility>

#include "common/bus/clock.hpp"
#include "common/house/sale/lot_number.hpp"

namespace gavel::cli {
namespace {

template <class Lots>
auto* entry_among(Lots& lots, const std::string& number) {
  const auto at = std::partition_point(lots.begin(), lots.end(), [&](const sale::LotEntry& lot) {
    return sale::compare_lot_numbers(lot.terms.number, number) < 0;
  });
  return at != lots.end() && sale::compare_lot_numbers(at->terms.number, number) == 0 ? &*at : nullptr;
}

}  // namespace

const sale::LotEntry* SaleBoard::find(const std::string& number) const { return entry_among(lots_, number); }

WallTime SaleBoard::now() const {
  return view_.paused != WallTime{} ? view_.paused : read_time_ + (bus::steady_now() - read_at_);
}

ClusterResult<void> SaleBoard::catch_up() {
  if (!std::exchange(stale_, false)) return {};
  meanwhile_.emplace();
  auto view = remote_.view();
  if (view && std::exchange(watched_, remote_.listed().group) != remote_.listed().group) {
    watch_ = cluster_.connection().watch(watched_, remote_.outcome().slot, client::kWholeSlot, {},
                                         {[this](const client::Event& event) { on_event(event); },
                                          [this](const client::Resync& /*resync*/) { stale_ = true; }});
    view = remote_.view();  // A command can follow the first read within its log entry, which the watch skips.
  }
  auto lots = view ? remote_.lots() : fail(view.error());
  const auto time = lots ? cluster_.now() : fail(lots.error());
  const auto meanwhile = *std::exchange(meanwhile_, std::nullopt);
  if (!time) {
    stale_ = true;
    return fail(time.error());
  }
  read_time_ = *time;
  read_at_ = bus::steady_now();
  view_ = *std::move(view);
  const auto before = std::exchange(lots_, *std::move(lots));
  for (const auto& told : meanwhile)
    if (auto* lot = entry_among(lots_, told.number)) lot->view = told;
  if (changes_++ == 0 || !on_lot) return {};
  for (const auto& lot : lots_)
    if (const auto* known = entry_among(before, lot.terms.number); !known || known->view != lot.view) on_lot(lot, {});
  return {};
}

void SaleBoard::on_event(const client::Event& event) {
  const wire::Decoded<sale::Event> decoded(event.body);
  if (!decoded) return;
  if (const auto* news = decoded.get_if<sale::SaleNews>()) {
    stale_ = true;
    if (on_sale) on_sale(news->note);
  }
  const auto* news = decoded.get_if<sale::LotNews>();
  if (!news) return;
  if (meanwhile_) meanwhile_->push_back(news->lot);
  auto* lot = entry_among(lots_, news->lot.number);
  if (!lot) return;
  lot->view = news->lot;
  ++changes_;
  if (on_lot) on_lot(*lot, news->note);
}

}  // namespace gavel::cli
