// Connects the names that a spreadsheet has for consignors with the people whom staff have linked to them.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "client/remote/house/remote_sale.hpp"

namespace gavel::staff {

/// For each seller of these lots who is a person, such as "person:17": the names that this sale has linked to them, and
/// their own name, company and customer number.
cli::ClusterResult<std::multimap<std::string, std::string>> names_of_linked_sellers(
    cli::Cluster& cluster, cli::RemoteSale& sale, const std::vector<sale::LotEntry>& lots);

/// The catalogue, in which a typed name that staff have linked to a person is replaced by that person. A lot has such a
/// name if it was entered after the link.
cli::ClusterResult<std::vector<sale::LotEntry>> catalogue_with_linked_sellers(cli::RemoteSale& sale);

}  // namespace gavel::staff
