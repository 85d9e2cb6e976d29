// A sale and its lots as they stand, kept up to date by what the sale tells those who watch.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "client/remote/remote_sale.hpp"

namespace gavel::cli {

class SaleBoard {
 public:
  SaleBoard(Cluster& cluster, RemoteSale& remote) : cluster_(cluster), remote_(remote) {}
  ~SaleBoard();
  SaleBoard(const SaleBoard&) = delete;
  SaleBoard& operator=(const SaleBoard&) = delete;

  /// Called with each change after the first reading, from within whatever waits; may be empty.
  std::function<void(const sale::LotEntry&, const std::optional<sale::Note>&)> on_lot;
  std::function<void(const sale::Note&)> on_sale;

  /// Reads it all for the first time, and again when what is told does not do. After an error it can be called again.
  ClusterResult<void> catch_up();

  const sale::SaleView& view() const { return view_; }
  /// In the order of their numbers.
  const std::vector<sale::LotEntry>& lots() const { return lots_; }
  /// Null if there is none.
  const sale::LotEntry* find(const std::string& number) const;
  /// By the cluster's clock; it stands still while the sale is paused.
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
  std::optional<std::uint64_t> watch_;
  GroupId watched_;
  /// What is told while the lots are read: a page may be older.
  std::optional<std::vector<sale::LotView>> meanwhile_;
  bool stale_ = true;
  std::uint64_t changes_ = 0;
};

}  // namespace gavel::cli
