// The steps around an import of lots: finding those that are in another sale, and removing replaced pictures.
#pragma once

#include <string>

#include "client/house/office/import/catalogue.hpp"
#include "client/remote/house/remote_sale.hpp"

namespace gavel::staff {

/// Adds remarks to the preview of an import into `sale_id`. A sale that cannot be searched becomes a remark too.
void remark_on_known_lots(cli::Cluster& cluster, const std::string& sale_id, office::Comparison& plan);

/// Removes the picture in a lot's terms, unless another user has changed it and it is no longer `seen`.
cli::ClusterResult<sale::Done> remove_picture(cli::RemoteSale& sale, const std::string& lot, const std::string& seen,
                                              const std::string& reason);

}  // namespace gavel::staff
