// What buyers have won or pledged, and is on no invoice yet.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/remote/cluster.hpp"

namespace gavel::staff {

struct UninvoicedSale {
  std::string sale = {};
  Money amount = {};         ///< With premium and tax. One buyer's pending credit does not lower what another owes.
  std::string problem = {};  ///< Why the amount is unknown.
  GAVEL_FIELDS(sale, amount, problem);
};

/// Lists the sales in which the next billing charges something, and those that cannot be read. `only` selects one sale.
/// An archived sale issues no more invoices, so it is never listed.
cli::ClusterResult<std::vector<UninvoicedSale>> uninvoiced_sales(cli::Cluster& cluster,
                                                                 const std::optional<std::string>& only);

}  // namespace gavel::staff
