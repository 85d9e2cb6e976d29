// What a gateway puts into the messages of sales: whose they are, as attribution.hpp does for the other services, and
// the secret of a new sale, which no client is to know.
#pragma once

#include <functional>
#include <string>

#include "node/access/permissions.hpp"

namespace gavel::access {

/// A bidder speaks in the own name alone, and the house in everybody's. `log_in` is null where names are free. Returns
/// why the message is refused; empty if it is not, or if it is none to a sale.
std::string attribute_in_sale(Bytes& body, const customers::SessionNow* log_in, const directory::HouseRules& rules);

/// Rewrites a directory::AddSale. `sign`: with the house key; empty if there is none.
void give_secret(Bytes& body, const Bytes& secret, const std::function<Bytes(BytesView)>& sign);

}  // namespace gavel::access
