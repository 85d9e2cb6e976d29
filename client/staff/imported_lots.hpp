// Shows staff which new lots of an import are already in another sale.
#pragma once

#include <string>

#include "client/office/import/catalogue.hpp"
#include "client/remote/remote_sale.hpp"

namespace gavel::staff {

/// Adds remarks to the preview of an import into `sale_id`. A sale that cannot be searched becomes a remark too.
void remark_on_known_lots(cli::Cluster& cluster, const std::string& sale_id, office::Comparison& plan);

}  // namespace gavel::staff
