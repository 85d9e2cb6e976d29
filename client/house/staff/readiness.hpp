// What a house should change before it handles real money. `gavel health --production` and the office list it.
#pragma once

#include "client/remote/node_answers.hpp"

namespace gavel::staff {

struct ProductionGap {
  std::string code = {};  ///< From common/wire/finding_codes.hpp.
  std::string message = {};
  GAVEL_FIELDS(code, message);
};

/// Needs the operator key or an admin's login.
cli::ClusterResult<std::vector<ProductionGap>> production_gaps(cli::Cluster& cluster,
                                                               const std::vector<cli::NodeAnswer>& nodes);
/// Safeguards that no machine of gavel serve has. They fail no check, because an operator may provide them otherwise.
std::vector<ProductionGap> production_advice(const std::vector<cli::NodeAnswer>& nodes);
/// A key without required accounts looks secure and is not, so plain `gavel health` mentions this gap too.
std::optional<ProductionGap> open_despite_key(cli::Cluster& cluster);

}  // namespace gavel::staff
