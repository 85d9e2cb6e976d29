// Records whose the sold lots without a seller were.
#pragma once

#include <string>
#include <vector>

#include "client/remote/house/remote_sale.hpp"

namespace gavel::staff {

/// Has either a seller, or the ownership `own` or `donated`.
struct OwnerAssignment {
  std::vector<std::string> lots = {};  ///< Empty: all sold lots that count as consigned and have no seller.
  std::string seller = {};
  sale::Ownership ownership = sale::Ownership::consigned;
  GAVEL_FIELDS(lots, seller, ownership);
};
struct AssignedLots {
  std::vector<std::string> lots = {};
  GAVEL_FIELDS(lots);
};

bool needs_seller(const sale::LotEntry& lot);
/// Never replaces an owner. After a failure, some lots may have the new one.
cli::ClusterResult<AssignedLots> assign_owner(cli::Cluster& cluster, cli::RemoteSale& sale,
                                              const OwnerAssignment& request,
                                              const cli::RemoteSale::Progress& progress = {});

}  // namespace gavel::staff
