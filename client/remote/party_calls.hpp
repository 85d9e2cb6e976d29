// Reads who a sale's bidders and sellers are.
#pragma once

#include <vector>

#include "client/remote/sale_calls.hpp"

namespace gavel::cli {

/// For admins. Empty if the cluster is below feature level 4.
ClusterResult<std::vector<SaleParty>> parties_in(Cluster& cluster, SaleCalls& sale);

}  // namespace gavel::cli
