// Follows one request for the screen: first through the messages that were kept, and then through the new ones.
#pragma once

#include "tools/sniffer/screen/message_list.hpp"
#include "tools/sniffer/stories/request.hpp"

namespace gavel::sniffer {

/// A command to trace, and a message that carries it.
struct TraceStart {
  GroupId group;
  FollowRequest request;
  std::uint64_t message = 0;
  WallTime at;
};

/// The command of a client's call or its response. In a batch, it is the first command that matches the filter.
std::optional<TraceStart> command_in(const Seen& seen, const std::vector<SharedSeen>& kept, Filter& filter,
                                     const Names& names);

class Trace {
 public:
  /// Waits for the next bid.
  explicit Trace(const Names& names);
  Trace(const Names& names, const TraceStart& start, const std::vector<SharedSeen>& kept);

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
