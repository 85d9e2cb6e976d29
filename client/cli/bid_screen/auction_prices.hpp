// The prices of single auctions, and the user's standing in them. A client has too few watches for all auctions, so
// this polls them, with reads that add no log entry and that hold up nothing else.
#pragma once

#include <map>

#include "client/cli/bid_screen/state.hpp"
#include "client/remote/cluster.hpp"

namespace gavel::cli::bid_screen {

class AuctionPrices {
 public:
  explicit AuctionPrices(Connection& connection) : connection_(connection) {}
  ~AuctionPrices();
  AuctionPrices(const AuctionPrices&) = delete;
  AuctionPrices& operator=(const AuctionPrices&) = delete;

  /// Starts the reads that are due. The selection has its own watch, which calls record().
  void poll(const std::vector<directory::Auction>& auctions, const std::string& selected, const std::string& bidder);
  void record(GroupId group, const auction::Summary& summary, bool has_bid);
  Listing listing_of(const directory::Auction& listed) const;
  /// Whether the user has bid in the auction, and its latest read succeeded.
  bool knows_standing(GroupId group) const;
  /// Grows with every change.
  std::uint64_t changes() const { return changes_; }

 private:
  struct Known {
    std::optional<auction::Summary> summary;
    bool has_bid = false;
    TimePoint read_at = kLongAgo;
    client::CallId call;
  };
  bool is_high_bidder(const auction::Summary& summary) const;

  Connection& connection_;
  std::string bidder_;
  std::map<GroupId, Known> known_;  ///< A restored auction has a new group, and may have fewer bids.
  std::uint64_t changes_ = 0;
};

}  // namespace gavel::cli::bid_screen
