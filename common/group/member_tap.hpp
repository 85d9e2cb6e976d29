// Shows sniffers what a member does not multicast: the members that it knows, and copies of its unicast messages, which
// carry all requests under the raft policy. It publishes nothing while no sniffer subscribes.
#pragma once

#include "common/bus/bus.hpp"
#include "common/group/seats.hpp"
#include "common/order/replica.hpp"
#include "common/wire/envelope.hpp"

namespace gavel::group {

class MemberTap {
 public:
  /// `self` has no group.
  explicit MemberTap(wire::Envelope self) : self_(std::move(self)) {}

  void on_subscribed(BytesView prefix, bool wanted);
  TimePoint next_deadline() const { return due_; }
  /// `replica` is null while the member has none.
  void tick(bus::Bus& bus, GroupId group, const Seats& seats, const order::Replica* replica);
  void sent(bus::Bus& bus, Uid to, BytesView frame);

 private:
  wire::Envelope self_;
  TimePoint due_ = kNever;  ///< kNever while no sniffer subscribes.
};

}  // namespace gavel::group
