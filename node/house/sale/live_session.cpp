#include "node/house/sale/live_session.hpp"

#include <algorithm>

namespace gavel::sale {

WallTime end_of_live_session(const SaleBook& book) {
  if (book.record().clerk == WallTime{}) return {};
  WallTime last;
  bool has_more = false;
  for (LotIndex index = 0; index < book.size(); ++index) {
    const LotRecord& lot = book.lot(index).record();
    if (lot.live) last = std::max({last, lot.start, lot.closed});
    has_more = has_more || (!has_ended(lot.state) && lot.end == WallTime{});
  }
  return has_more && last != WallTime{} ? last + kLongestSessionBreak : last;
}

}  // namespace gavel::sale
