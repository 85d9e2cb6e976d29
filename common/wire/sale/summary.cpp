#include "common/wire/sale/summary.hpp"

#include <numeric>

namespace gavel::sale {

directory::SaleSummary summarize(GroupId group, SaleView view, const Lots& first) {
  Bytes cover = view.presentation.cover ? view.presentation.cover->hash : Bytes();
  if (!first.lots.empty()) {
    const LotEntry& lot = first.lots.front();
    if (cover.empty() && !lot.photos.empty()) cover = lot.photos.front().hash;
    // Release 1.0.0 does not report the sale's ends.
    if (view.first_end == WallTime{} && !has_ended(lot.view.state)) view.first_end = view.last_end = lot.view.end;
  }
  view.lots.resize(static_cast<std::size_t>(State::withdrawn) + 1);
  const auto count = [&view](State state) { return view.lots[static_cast<std::size_t>(state)]; };
  return {.sale = view.terms.sale,
          .group = group,
          .title = view.terms.title,
          .description = view.presentation.description,
          .cover = std::move(cover),
          .zone = view.terms.zone,
          .start = view.start,
          .first_end = view.first_end,
          .last_end = view.closed == WallTime{} ? view.last_end : view.closed,
          .archived = view.archived,
          .lots = std::accumulate(view.lots.begin(), view.lots.end(), 0U),
          .planned = count(State::planned),
          .open = count(State::open) + count(State::paused),
          .sold = count(State::sold),
          .live = !view.live.empty() || (view.start != WallTime{} && view.first_end == WallTime{}),
          .hammer = {view.hammer, view.terms.limit.currency},
          .paused = view.paused != WallTime{}};
}

}  // namespace gavel::sale
