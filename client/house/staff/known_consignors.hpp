// Tells consignors from guests. A consignor's login shows settlements and receives notices about payouts, so an
// invitation never gives access to their record. For admins.
#pragma once

#include <set>
#include <vector>

#include "client/remote/house/remote_sale.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::staff {

/// The IDs of those people who consign a lot to a sale that is not archived, or have had a settlement. A donor gets no
/// settlement, and so does not count.
cli::ClusterResult<std::set<people::PersonId>> consignors_among(cli::Cluster& cluster,
                                                                const std::vector<const people::Person*>& people);

}  // namespace gavel::staff
