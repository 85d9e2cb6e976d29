// Lists and settles what the shop has sold for consignors and other sellers.
#pragma once

#include <string>
#include <vector>

#include "client/remote/house/remote_sale.hpp"
#include "common/wire/ledger/consigned.hpp"

namespace gavel::staff {

using ShopProceeds = std::vector<consigned::ShopProceeds>;

/// Empty fields select everything.
struct ProceedsFilter {
  std::string sale = {};   ///< The sale that the lots came from.
  std::string owner = {};  ///< The seller's name, or a person's ID.
  bool unsettled = true;
};

cli::ClusterResult<ShopProceeds> shop_proceeds(cli::Cluster& cluster, const ProceedsFilter& filter);
/// Adds the names and VAT numbers of the owners who are people.
cli::ClusterResult<void> name_owners(cli::Cluster& cluster, ShopProceeds& proceeds);

/// The settlements that issue_shop_settlements() would issue.
cli::ClusterResult<std::vector<ledger::Statement>> preview_shop(cli::Cluster& cluster, const ProceedsFilter& filter);
/// Issues the settlements that are due, and returns them. settle_shop() first raises their doubts.
cli::ClusterResult<std::vector<ledger::Statement>> issue_shop_settlements(
    cli::Cluster& cluster, const ProceedsFilter& filter, const cli::RemoteSale::Progress& progress = {});

}  // namespace gavel::staff
