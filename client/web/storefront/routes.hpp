// The routes that combine several queries into what one page needs.
#pragma once

#include "client/web/link.hpp"
#include "client/web/route.hpp"

namespace gavel::web {

/// A bidder's list counts as a board for the rate limit, and as one more request for each sale that it reads.
void charge_for_sales(Door& door, const Visit& visit, std::size_t sales);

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
