// Counts the bids that gateways acknowledge, as the sniffer sees them. A bid is doubled if it is acknowledged at two
// log indexes. This class does no I/O, and remembers the last kRemembered to 2 × kRemembered requests.
#pragma once

#include <map>
#include <tuple>

#include "tools/sniffer/message/seen.hpp"

namespace gavel::web {

class BidAccount {
 public:
  /// If the message is a response to a bid, returns the bid's group. Otherwise, returns 0.
  GroupId take(const sniffer::Seen& seen);
  bool is_bid(GroupId group, SessionId session, RequestNumber number) {
    return slot_of({group, session, number}) != nullptr;
  }

  std::uint64_t acknowledged() const { return acknowledged_; }
  std::uint64_t doubled() const { return doubled_; }

 private:
  static constexpr std::size_t kRemembered = 65536;
  using Name = std::tuple<GroupId, SessionId, RequestNumber>;

  void note(GroupId group, const std::vector<wire::Request>& requests);
  /// Returns null if the request is not a known bid.
  Slot* slot_of(const Name& name);

  std::map<Name, Slot> bids_;
  std::map<Name, Slot> older_;
  std::map<std::tuple<Uid, ClientId, std::uint64_t>, Name> calls_;
  std::uint64_t acknowledged_ = 0;
  std::uint64_t doubled_ = 0;
};

}  // namespace gavel::web
