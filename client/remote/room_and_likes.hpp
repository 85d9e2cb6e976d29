// What goes on around an auction that somebody watches, without entering its room: what is said there, what the
// auctioneer calls, and how the auction is liked. Bids and the close are not told here: the auction's own events are.
// It is silent while a chat or `auction likes -f` prints the same events.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>

#include "client/remote/chat_gap.hpp"
#include "client/remote/chat_rows.hpp"
#include "client/remote/like_counts.hpp"

namespace gavel::cli {

class RoomAndLikes {
 public:
  /// Topics that it watches.
  static constexpr std::size_t kTopics = 2;

  RoomAndLikes(Cluster& cluster, directory::Auction auction, std::function<void(const Telling&)> tell);
  RoomAndLikes(const RoomAndLikes&) = delete;
  RoomAndLikes& operator=(const RoomAndLikes&) = delete;

  /// Begins with what comes from now on, and the present count. Not to be called from within `tell`.
  ClusterResult<void> open();
  /// The likes may be open now.
  ClusterResult<void> open_likes();
  /// Reads anew what a gap may have hidden. As open().
  ClusterResult<void> catch_up();
  /// The auction was restored from a backup, in this group: tells what was said there since. As open().
  ClusterResult<void> go_on_restored(directory::Auction auction);

 private:
  void on_line(const chat::Line& line);
  ClusterResult<void> read_room(bool tell_it);

  Cluster& cluster_;
  directory::Auction auction_;
  std::function<void(const Telling&)> tell_;
  CountWatch likes_;
  Subscription watch_;
  std::uint64_t last_ = 0;
  Slot seen_;    ///< lines up to there have been told, or were said before one listened
  Slot former_;  ///< of those before a restoration
  ChatGap gap_;
};

}  // namespace gavel::cli
