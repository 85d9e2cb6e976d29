// A lot's public bid history, for its route and for the live feed.
#pragma once

#include "client/web/reader.hpp"

namespace gavel::web {

/// Passes the newest `limit` rows as JSON. `counted` is a log index at which the lot had `bids` bids.
void read_bid_history(const Reader& reader, const std::string& lot, std::uint64_t bids, Slot counted,
                      std::uint64_t limit, const Link::Found<std::string>& found);

}  // namespace gavel::web
