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
  /// The part of `amount` that its buyers have already paid, as on an invoice that was credited for a reissue.
  std::int64_t prepaid = 0;
  GAVEL_FIELDS(sale, amount, problem, prepaid);
};

/// Lists the sales in which the next billing charges something, and those that cannot be read. `only` selects one sale.
/// An archived sale issues no more invoices, so it is never listed.
cli::ClusterResult<std::vector<UninvoicedSale>> uninvoiced_sales(cli::Cluster& cluster,
                                                                 const std::optional<std::string>& only);

}  // namespace gavel::staff
