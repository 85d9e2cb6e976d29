// Keeps the list of running auctions and lots up to date.
#pragma once

#include <map>

#include "client/cli/bid_screen/auction_prices.hpp"
#include "client/cli/house/sale/own_lots.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/follower.hpp"
#include "client/remote/house/sale_board.hpp"

namespace gavel::cli::bid_screen {

struct WatchedSale {
  WatchedSale(Cluster& cluster, const directory::Sale& listed);

  Listing listing_of(const sale::LotEntry& lot) const;
  bool own_lots_are_due(bool is_selected) const;

  RemoteSale remote;
  SaleBoard board;
  OwnLots own;
  TimePoint own_read_at = kLongAgo;
  std::uint64_t own_read_changes = 0;  ///< The board's changes at that time.
  TimePoint retry_at = kLongAgo;
  ClusterResult<void> last_read;
};

class ListingWatch {
 public:
  explicit ListingWatch(Cluster& cluster);

  /// Reads what has changed. After an error it can be called again.
  ClusterResult<void> catch_up(const std::string& selected, const OwnNames& user);
  /// The user may have bid on this lot.
  void reread_own_lots(const std::string& id);
  /// Differs after a price or a standing has changed.
  std::uint64_t changes() const;
  AuctionPrices& prices() { return prices_; }
  /// Includes `selected` and the user's lots even after they have ended.
  Listings listings(const std::string& selected) const;
  /// These return null for an unknown ID.
  const directory::Auction* find_auction(const std::string& id) const;
  std::shared_ptr<WatchedSale> find_sale(const std::string& id) const;

 private:
  ClusterResult<void> read_auctions(const std::string& selected);
  ClusterResult<void> read_sales(const std::string& selected_sale);

  Cluster& cluster_;
  TimePoint read_at_ = kLongAgo;
  TimePoint listed_at_ = kLongAgo;
  Follower directory_;
  AuctionPrices prices_;
  std::string user_;
  std::uint64_t reads_ = 0;
  ClusterResult<void> listed_;
  std::vector<directory::Auction> auctions_;
  std::map<std::string, std::shared_ptr<WatchedSale>> sales_;
};

}  // namespace gavel::cli::bid_screen
