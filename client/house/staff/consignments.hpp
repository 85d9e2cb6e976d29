// Finds the lots and the addresses for consignors' receipts.
#pragma once

#include <string>
#include <vector>

#include "client/house/office/books/consignor_receipts.hpp"
#include "client/remote/house/remote_sale.hpp"

namespace gavel::staff {

struct ConsignmentFilter {
  bool is_return = false;
  std::string seller = {};  ///< The name in the catalogue, or a person's ID. Empty selects all.
  /// Lot numbers, separated by commas. Empty selects all lots, or for a return those that are unsold or withdrawn.
  std::string lots = {};
};

/// Fails if a lot that the filter names cannot be on such a receipt. `cluster` is null for a backup.
cli::ClusterResult<std::vector<sale::LotEntry>> consigned_lots(cli::Cluster* cluster, cli::RemoteSale& sale,
                                                               const ConsignmentFilter& filter);
/// Only a consignor who is linked to a person's record gets an address.
cli::ClusterResult<std::vector<office::Consignment>> by_consignor(cli::Cluster* cluster,
                                                                  const std::vector<sale::LotEntry>& lots,
                                                                  const ledger::Party& house);

}  // namespace gavel::staff
