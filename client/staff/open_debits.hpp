// Warns a payout run of the open debits that may have paid its consignors already.
#pragma once

#include <set>

#include "client/remote/cluster.hpp"

namespace gavel::staff {

struct DebitWarning {
  std::vector<std::uint64_t> lines = {};
  std::string message = {};  ///< Empty if there is nothing to check.
  GAVEL_FIELDS(lines, message);
};

/// A failure is also a warning, because open debits must not stop a run.
DebitWarning check_open_debits(cli::Cluster& cluster, const std::set<std::string>& sales);

}  // namespace gavel::staff
