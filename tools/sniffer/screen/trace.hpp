// Follows one request for the screen: first through the messages that were kept, and then through the new ones.
#pragma once

#include "tools/sniffer/screen/message_list.hpp"
#include "tools/sniffer/stories/request.hpp"

namespace gavel::sniffer {

/// Whether this is a client's bid. Below feature level 4 the tap names no request, so any command counts.
bool is_bid_call(const Seen& seen);
/// The command of a client's call, or the first one in a batch.
std::optional<FollowRequest> command_in(const Seen& seen);

class Trace {
 public:
  /// Waits for the next bid.
  explicit Trace(const Names& names);
  /// Follows the command in `start`, which must have one.
  Trace(const Names& names, const Seen& start, const std::vector<SharedSeen>& kept);

  void take(const SharedSeen& seen);
  void tick(WallTime now);
  /// Returns false if there was nothing to do.
  bool work();
  const RequestWay& way() const { return way_; }

 private:
  /// Returns the message's weight.
  std::size_t read_one();

  RequestWay way_;
  std::deque<SharedSeen> unread_;
};

}  // namespace gavel::sniffer
