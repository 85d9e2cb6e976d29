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

/// The name under which a speaker appears in a sale's room: the alias, else the paddle, else a name for a guest. Only
/// staff, and speakers without accounts or paddles, keep their own names. `paddle` is 0 if the speaker has none.
std::string name_in_sale(const chat::Speaker& who, const customers::SessionNow* log_in, std::uint32_t paddle,
                         BytesView sale_terms);

/// Fills in the fields that a sale of level 3 expects from the gateway. `client` is the sender's feature level.
void complete_for_level_3(Bytes& body, Level client, const directory::HouseRules& rules);

/// Rewrites a directory::AddSale. `sign`: with the house key; empty if there is none.
void give_secret(Bytes& body, const Bytes& secret, const std::function<Bytes(BytesView)>& sign);

/// Both are for a sale at feature level 4. The first marks a Bid or a Desk call as a clerk's.
void mark_as_clerks(Bytes& body);
/// For an Import from a web server of level 3, which gives a reason unless it is copying a sale.
void mark_if_copy(Bytes& body);

}  // namespace gavel::access
