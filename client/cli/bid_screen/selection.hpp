// Keeps the details of the selected auction or lot up to date. An event only marks them as stale, and catch_up() reads
// the latest bids. The work and the memory therefore stay small at any rate of bidding.
#pragma once

#include "client/cli/bid_screen/listings.hpp"
#include "client/remote/account_queries.hpp"
#include "client/remote/like_counts.hpp"
#include "client/remote/rooms.hpp"

namespace gavel::cli::bid_screen {

class SelectionWatch {
 public:
  SelectionWatch(Cluster& cluster, OwnNames user, const std::string& id);
  SelectionWatch(const SelectionWatch&) = delete;
  SelectionWatch& operator=(const SelectionWatch&) = delete;

  /// Reads what has changed. After an error it can be called again.
  ClusterResult<void> catch_up(ListingWatch& listings);

  const std::string& id() const { return id_; }
  /// Its listing has no ID until the first successful read.
  const Details& details() const { return details_; }
  /// The node that leads the auction's group.
  Uid leader() const { return leader_; }

 private:
  /// Notes that a topic has had events.
  struct Trigger {
    bool stale = true;
    GroupId group = {};
    Subscription watch = {};
  };
  void arm(Trigger& trigger, GroupId group, Slot after, const Bytes& topic);

  ClusterResult<void> read_auction(const directory::Auction& listed, AuctionPrices& prices);
  ClusterResult<void> read_lot(WatchedSale& watched, const sale::LotEntry& lot);
  ClusterResult<void> read_chat(const RoomPlace& place);
  void poll_leader(const RoomPlace& place);
  void read_likes();

  Cluster& cluster_;
  OwnNames user_;
  std::string id_;
  Details details_;
  Uid leader_;
  TimePoint poll_leader_at_ = kLongAgo;
  Trigger bids_;
  Trigger chat_;
  CountWatch likes_;
  TimePoint read_likes_at_ = kLongAgo;
  std::optional<sale::LotView> shown_lot_;
  sale::Paddle shown_paddle_ = 0;
};

}  // namespace gavel::cli::bid_screen
