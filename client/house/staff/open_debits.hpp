// The debits that stop a payout run, or keep it from selecting a settlement.
#pragma once

#include <map>

#include "client/remote/cluster.hpp"
#include "common/wire/ledger/payouts.hpp"

namespace gavel::staff {

/// The open debits that fit nothing, or only an amount. Any of them can be an advance without a name.
struct DebitWarning {
  std::vector<std::uint64_t> lines = {};
  std::string message = {};  ///< Empty if there are none.
  GAVEL_FIELDS(lines, message);
};

/// Debits of any age count, because an advance can be older than its sale.
cli::ClusterResult<DebitWarning> check_open_debits(cli::Cluster& cluster);
/// Fails while there is such a debit. `action` is a phrase such as "create the run".
cli::ClusterResult<void> require_explained_debits(cli::Cluster& cluster, const std::string& action);

/// The dismissed debits that may have paid a due settlement, by its number.
cli::ClusterResult<std::map<std::string, std::vector<std::uint64_t>>> dismissed_debits_by_settlement(
    cli::Cluster& cluster);

}  // namespace gavel::staff
