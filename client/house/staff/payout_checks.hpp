// The checks before money leaves the house, for single payouts and for the file of a payout run.
#pragma once

#include <set>

#include "client/house/staff/progress.hpp"
#include "client/remote/cluster.hpp"
#include "common/requests/payouts.hpp"

namespace gavel::staff {

/// Waits until the ledger has the latest results of these sales, on which holds depend. It skips archived sales.
cli::ClusterResult<void> pass_results(cli::Cluster& cluster, const std::set<std::string>& sales);

/// Returns the checks in the order of issue.
cli::ClusterResult<std::vector<payouts::PayoutCheck>> check_settlements(cli::Cluster& cluster,
                                                                        std::vector<std::string> numbers,
                                                                        const payouts::PayoutRun& run = {},
                                                                        const Progress& progress = {});

/// Fails during an upgrade, because a ledger of the previous release raises no doubts about a payout.
cli::ClusterResult<payouts::PayoutCheck> check_single_payout(cli::Cluster& cluster, const std::string& settlement);

/// The address in this run's SEPA file, or for 0, in that of new runs.
cli::ClusterResult<payouts::PayerAddress> payer_address(cli::Cluster& cluster, std::uint64_t run = 0);
bool needs_payer_address(const payouts::HouseAccount& house, const people::BankAccount& payee);

struct RunFinding {
  /// One of unchecked, account_changed, house_account_changed, balance_changed, held, lots, invalid_iban, past_date,
  /// no_payer_address, house_outside_sepa and open_debits.
  std::string problem = {};
  bool stops = false;          ///< The file leaves only if staff override this. They cannot override open_debits.
  std::uint32_t transfer = 0;  ///< Counted from 1. 0: the whole run.
  std::string message = {};
  std::optional<payouts::LotWarning> warning = {};  ///< Set if the problem is `lots`.
  std::vector<std::uint64_t> lines = {};            ///< Set if the problem is `open_debits`.
  GAVEL_FIELDS(problem, stops, transfer, message, warning, lines);
};
using RunFindings = std::vector<RunFinding>;

/// Why a bank might reject the run's file.
cli::ClusterResult<RunFindings> check_payout_file(cli::Cluster& cluster, const payouts::PayoutRun& run);
/// Also compares the run with today's books. Empty unless it is open. With `latest`, it first waits for the sales'
/// latest results.
cli::ClusterResult<RunFindings> check_payout_run(cli::Cluster& cluster, const payouts::PayoutRun& run, bool latest);

}  // namespace gavel::staff
