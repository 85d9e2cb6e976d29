// Follows auctions and the directory for somebody who watches: first what was, then what comes, each once and in order;
// and around an auction what is said in its room and how it is liked. What it has to tell goes to one function; who
// calls decides where that prints.
#pragma once

#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "client/print/rows.hpp"
#include "client/remote/cluster.hpp"
#include "client/remote/room_and_likes.hpp"

namespace gavel::cli {

class Follower {
 public:
  /// `with_room_and_likes`: also tells what is said and liked, where that is wanted.
  Follower(Cluster& cluster, std::function<void(const Telling&)> tell, bool with_room_and_likes);
  Follower(const Follower&) = delete;
  Follower& operator=(const Follower&) = delete;

  /// `with_past`: tell the bids up to now first.
  ClusterResult<void> follow(const directory::Auction& auction, bool with_past, bool with_room_and_likes = true);
  /// A directory that does not answer is followed from whenever it does. `needs_gateway`: it is an error if no node has
  /// served this client within its time limit either.
  ClusterResult<void> follow_directory(bool needs_gateway = false);
  /// Only for what it says of names and of the likes: nothing is told.
  ClusterResult<void> follow_directory_silently();
  void unfollow(const std::string& auction);

  /// Goes on with auctions that were restored from a backup, alone or with the cluster, and reads anew what a gap in
  /// the pushed events may have hidden. Not to be called from within `tell`.
  ClusterResult<void> catch_up();
  /// False once the auction is closed, or if it is not followed.
  bool is_open(const std::string& auction) const;
  bool is_followed(const std::string& auction) const;
  /// The ids of those that are followed.
  std::set<std::string> auctions() const;

 private:
  struct Followed {
    directory::Auction auction;
    std::uint64_t last_bid = 0;
    Slot seen;  ///< every bid up to there is counted in last_bid
    bool closed = false;
    bool missed = false;               ///< The history has bids that are not printed yet.
    bool repairing = false;            ///< catch_up() is reading them.
    bool had_gap = false;              ///< Events that the history lacks may be lost too.
    std::vector<auction::Event> held;  ///< Other events wait here until the missed bids are printed.
    bool given_up = false;             ///< its group: the auction goes on in another one
    bool restored = false;             ///< with the cluster; what is pushed waits until it is told so
    bool recovered = false;            ///< It was recovered from a replica, and not restored from a backup.
    Subscription watch;
    bool with_room_and_likes = true;
    /// Hold a copy while you call it. It waits for responses, and the auction can close and reset it meanwhile.
    std::shared_ptr<RoomAndLikes> room_and_likes;
  };
  void watch(Followed& followed, const client::Outcome& read);
  void watch_directory(Slot slot, std::uint32_t index);
  ClusterResult<void> open_room_and_likes(Followed& followed);
  static ClusterResult<void> in_room_and_likes(Followed& followed,
                                               const std::function<ClusterResult<void>(RoomAndLikes&)>& act);
  ClusterResult<void> catch_up_rooms_and_likes();
  ClusterResult<void> catch_up_restored();
  ClusterResult<void> catch_up_missed(GroupId group);
  static void drop(Followed& followed);
  void on_directory_event(const client::Event& event);
  ClusterResult<void> go_on_restored(GroupId from);
  void end_lost(Followed& followed);
  ClusterResult<void> read_past(Followed& followed);
  void tell_bid(Followed& followed, const auction::BidRecord& bid);
  ClusterResult<bool> go_on_elsewhere(GroupId group);
  void on_auction_event(Followed& followed, const auction::Event& event);
  void on_closed(Followed& followed, const auction::Closed& closed);

  Cluster& cluster_;
  Names names_;
  std::function<void(const Telling&)> tell_;
  bool with_room_and_likes_;
  bool tells_directory_ = true;
  bool likes_opened_ = false;
  Subscription directory_watch_;
  std::map<GroupId, Followed> followed_;
};

}  // namespace gavel::cli
