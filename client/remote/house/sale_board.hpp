// A local copy of a sale and its lots, which the sale's events keep up to date.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "client/remote/house/remote_sale.hpp"

namespace gavel::cli {

class SaleBoard {
 public:
  SaleBoard(Cluster& cluster, RemoteSale& remote) : cluster_(cluster), remote_(remote) {}
  SaleBoard(const SaleBoard&) = delete;
  SaleBoard& operator=(const SaleBoard&) = delete;

  /// Optional callbacks for each change after the first read. They can run during any call that waits for the cluster.
  std::function<void(const sale::LotEntry&, const std::optional<sale::Note>&)> on_lot;
  std::function<void(const sale::Note&)> on_sale;

  /// Reads the whole sale at first, and again whenever events cannot update the copy. It can be retried after an error.
  ClusterResult<void> catch_up();

  const sale::SaleView& view() const { return view_; }
  /// Sorted by lot number.
  const std::vector<sale::LotEntry>& lots() const { return lots_; }
  /// Null if there is none.
  const sale::LotEntry* find(const std::string& number) const;
  /// The cluster's time. It stops while the sale is paused.
  WallTime now() const;
  /// Grows with every change.
  std::uint64_t changes() const { return changes_; }

 private:
  void on_event(const client::Event& event);

  Cluster& cluster_;
  RemoteSale& remote_;
  sale::SaleView view_;
  std::vector<sale::LotEntry> lots_;
  WallTime read_time_;
  TimePoint read_at_;
  Subscription watch_;
  GroupId watched_;
  /// The updates that arrive while the lots are being read, which may be newer than the pages.
  std::optional<std::vector<sale::LotView>> meanwhile_;
  bool stale_ = true;
  std::uint64_t changes_ = 0;
};

}  // namespace gavel::cli
