// The search across all sales.
#pragma once

#include "client/web/route.hpp"

namespace gavel::web {

void add_lot_search_route(Routes& routes);
/// Updates the index in the background, so that the first visitor does not wait for it.
void prepare_lot_search(Services& services);

}  // namespace gavel::web
