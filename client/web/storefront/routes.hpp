// The routes that combine several queries into what one page needs.
#pragma once

#include "client/web/link.hpp"
#include "client/web/route.hpp"

namespace gavel::web {

/// The weight of a request that reads several sales for one bidder.
inline constexpr std::size_t kWeightOfAccount = 4 * kWeightOfBoard;

/// The list of sales.
void add_sale_list_route(Routes& routes);
/// A lot's bid history.
void add_lot_routes(Routes& routes);
void add_search_route(Routes& routes);
/// A bidder's bids and watchlist, across all sales.
void add_account_routes(Routes& routes);
/// Part of add_account_routes().
void add_own_bids_route(Routes& routes);
/// sitemap.xml and robots.txt.
void add_crawler_routes(Routes& routes);

}  // namespace gavel::web
