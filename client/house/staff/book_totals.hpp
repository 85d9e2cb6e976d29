// The totals and open balances of the whole ledger. Reads a sale's documents again only after they have changed.
#pragma once

#include <map>
#include <mutex>

#include "client/remote/cluster.hpp"
#include "common/house/ledger/journal.hpp"
#include "common/wire/ledger/changes.hpp"

namespace gavel::staff {

/// Threads may share it. Each call queries the ledger, which checks the caller's role.
class BookTotalsCache {
 public:
  /// One for each currency.
  cli::ClusterResult<std::vector<ledger::Summary>> totals(cli::Cluster& cluster);
  /// The invoices and settlements that have a balance, in the order of issue. Their parties have no keys, because a
  /// merge changes a key without changing the sale.
  cli::ClusterResult<std::vector<ledger::Statement>> open_documents(cli::Cluster& cluster);

 private:
  struct OfSale {
    std::map<Currency, ledger::Summary> totals = {};
    std::vector<ledger::Statement> open = {};
  };

  cli::ClusterResult<void> update(cli::Cluster& cluster);
  /// Reads all sales if none is given.
  cli::ClusterResult<void> read(cli::Cluster& cluster, const std::optional<std::string>& sale);

  std::mutex mutex_;
  ledger::HistoryMark mark_;
  Slot slot_;  ///< The ledger's log index at the mark.
  std::map<std::string, OfSale> sales_;
};

}  // namespace gavel::staff
