// Puts the lots of a draft into another order.
#pragma once

#include <string>
#include <vector>

#include "client/remote/house/remote_sale.hpp"

namespace gavel::staff {

/// Places `lots` before the lot `before`, or at the end if that is empty, and numbers the whole catalogue from 1.
/// Lots that have bids or have ended keep their numbers. Returns the numbers that changed.
cli::ClusterResult<std::vector<sale::NewLotNumber>> reorder_lots(cli::RemoteSale& draft,
                                                                 const std::vector<std::string>& lots,
                                                                 const std::string& before,
                                                                 std::optional<std::uint64_t> edition = {});

}  // namespace gavel::staff
