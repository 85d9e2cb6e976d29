// Warns a payout run of the open debits that may have paid its consignors already.
#pragma once

#include "client/remote/cluster.hpp"

namespace gavel::staff {

struct DebitWarning {
  std::vector<std::uint64_t> lines = {};
  std::string message = {};  ///< Empty if there is nothing to check.
  GAVEL_FIELDS(lines, message);
};

/// Debits of any age count, because an advance can be older than its sale.
/// A failure is also a warning, because open debits must not stop a run.
DebitWarning check_open_debits(cli::Cluster& cluster);

}  // namespace gavel::staff
