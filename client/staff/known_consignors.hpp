// Tells consignors from guests. A consignor's login shows settlements and receives notices about payouts, so an
// invitation never gives access to their record. For admins.
#pragma once

#include <set>

#include "client/remote/remote_sale.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::staff {

/// A donor gets no settlement, and so does not count.
cli::ClusterResult<std::set<people::PersonId>> consignors_of_current_sales(cli::Cluster& cluster);

/// Whether the person is among the `current` consignors, or has had a settlement.
cli::ClusterResult<bool> is_known_consignor(cli::Cluster& cluster, const people::Person& person,
                                            const std::set<people::PersonId>& current);

}  // namespace gavel::staff
