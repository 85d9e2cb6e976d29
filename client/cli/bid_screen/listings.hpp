// Keeps the list of running auctions and lots up to date.
#pragma once

#include <map>

#include "client/cli/bid_screen/state.hpp"
#include "client/remote/follower.hpp"
#include "client/remote/sale_board.hpp"

namespace gavel::cli::bid_screen {

struct WatchedSale {
  WatchedSale(Cluster& cluster, const directory::Sale& listed) : remote(cluster, listed), board(cluster, remote) {}

  Listing listing_of(const sale::LotEntry& lot) const;

  RemoteSale remote;
  SaleBoard board;
  TimePoint retry_at = kLongAgo;
};

class ListingWatch {
 public:
  explicit ListingWatch(Cluster& cluster);

  /// Reads what has changed. After an error it can be called again.
  ClusterResult<void> catch_up(const std::string& selected);
  /// Includes `selected` even after it has ended.
  Listings listings(const std::string& selected) const;
  /// These return null for an unknown ID.
  const directory::Auction* find_auction(const std::string& id) const;
  std::shared_ptr<WatchedSale> find_sale(const std::string& id) const;

 private:
  ClusterResult<void> read_auctions(const std::string& selected);
  ClusterResult<void> read_sales(const std::string& selected_sale);

  Cluster& cluster_;
  TimePoint read_at_ = kLongAgo;
  Follower directory_;
  std::vector<directory::Auction> auctions_;
  std::map<std::string, std::shared_ptr<WatchedSale>> sales_;
};

}  // namespace gavel::cli::bid_screen
