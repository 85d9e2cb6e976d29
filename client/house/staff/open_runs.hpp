// Finds the settlements that open payout runs are paying, so that staff do not pay them by hand.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "client/remote/cluster.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::staff {

/// The number of an open run for each settlement's number.
struct OpenRuns {
  std::map<std::string, std::uint64_t> paying = {};
  /// As in the ledger, a run blocks the consignor's other open settlements in that sale, because a correction moves
  /// the same proceeds to a new one. It does not pay them.
  std::map<std::string, std::uint64_t> blocking = {};
};

cli::ClusterResult<OpenRuns> open_runs_of(cli::Cluster& cluster, const std::vector<ledger::Statement>& statements);

}  // namespace gavel::staff
