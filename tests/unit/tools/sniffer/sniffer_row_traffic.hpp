// The messages of a client's request, for the tests of rows.
#pragma once

#include "common/wire/family.hpp"
#include "common/wire/services/auction.hpp"
#include "tests/unit/tools/sniffer/sniffer_bus.hpp"

namespace gavel::sniffer {

/// The call as a tap of feature level 4 or later reports it.
inline Seen named_call(Seen call, std::uint64_t request, GroupId group = kLot) {
  auto& frame = std::get<wire::TappedClient>(call.body);
  frame.request = request;
  call.group = frame.group = group;
  return call;
}

inline Bytes encoded_bid(const std::string& bidder, std::int64_t euros) {
  return wire::encode_as<auction::Command>(auction::Bid{bidder, Money{100 * euros, Currency::parse("EUR").value()}});
}

/// The commands of session 21, numbered from `first`.
inline wire::Batch batch_of_commands(std::uint64_t first, const std::vector<Bytes>& commands) {
  wire::RequestList list;
  for (const Bytes& command : commands)
    list.requests.push_back(
        {wire::RequestKind::command, SessionId{21}, RequestNumber{first + list.requests.size()}, command});
  return {MadeBus::ref(1, first), share(wire::encode(list))};
}

inline wire::Token token_of_three(const wire::Term& candidate) {
  wire::Token token;
  token.term = candidate;
  token.ring = {Uid{1}, Uid{2}, Uid{3}};
  return token;
}

}  // namespace gavel::sniffer
