// Keeps the index of lots equal to the published sales. It has its own thread and connection, reads as an anonymous
// visitor, and sends nothing while no visitor searches. Its reads are local, so they add nothing to a sale's log.
#pragma once

#include <condition_variable>

#include "client/remote/cluster.hpp"
#include "client/web/search/lot_index.hpp"
#include "common/threads/worker_pool.hpp"

namespace gavel::web {

/// Gives the calling thread a lower priority than the threads that handle bids.
void lower_thread_priority();

class Indexer {
 public:
  Indexer(LotIndex& index, cli::Settings settings) : index_(index), settings_(std::move(settings)) {}

  /// Starts an update, unless one is running or has just finished.
  void update();
  /// Waits briefly for the running update if the index may be outdated. Returns the number of sales that are missing or
  /// may be outdated, or nothing if the index has not been compared with the list of published sales.
  std::optional<std::size_t> pending_sales();
  /// Call this after the index has returned an error, because it may be empty now.
  void invalidate();

 private:
  using Versions = std::map<std::string, std::string>;
  /// What the index has of a sale that can still change.
  struct Seen {
    Bytes view = {};
    Slot slot = {};
  };

  void run(const std::stop_token& stop);
  /// Returns whether archived sales are left for another round.
  Result<bool> run_round();
  Result<std::vector<directory::Sale>> published_sales();
  /// Returns false after a failure. `thorough` also finds changes that the sale's totals do not show.
  bool try_sale(const directory::Sale& listed, Versions& versions, bool thorough);
  Result<void> index_sale(const directory::Sale& listed, std::string& version, bool thorough);
  Result<void> read_lots(GroupId group, SaleToIndex& sale);
  void report(std::size_t pending, bool is_checked);

  LotIndex& index_;
  const cli::Settings settings_;

  // Only the indexing thread uses these.
  std::unique_ptr<cli::Connection> connection_;
  std::map<std::string, Seen> seen_;
  std::map<std::string, TimePoint> retry_at_;
  std::string last_error_;

  std::mutex mutex_;
  std::condition_variable progressed_;
  bool is_running_ = false;
  TimePoint started_ = kLongAgo;
  TimePoint finished_ = kLongAgo;
  TimePoint checked_ = kLongAgo;  ///< When the last round ended.
  std::optional<std::size_t> pending_;

  WorkerPool thread_;
};

}  // namespace gavel::web
