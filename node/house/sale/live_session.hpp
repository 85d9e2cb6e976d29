// Decides when the auctioneer has stopped selling, so that each bidder gets one e-mail about the whole session.
#pragma once

#include "node/house/sale/sale_book.hpp"

namespace gavel::sale {

/// A break of this length ends a session although lots remain, as on the first day of a two-day sale.
inline constexpr Duration kLongestSessionBreak = std::chrono::hours(1);

/// When the latest session ended, or when it ends unless another lot comes up. 0 if no lot was sold live.
WallTime end_of_live_session(const SaleBook& book);

}  // namespace gavel::sale
