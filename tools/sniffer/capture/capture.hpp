// One frame as it arrived at the sniffer, undecoded: what is recorded, and what everything else is made from, live or
// from a file alike.
#pragma once

#include <cstdint>

#include "common/base/bytes.hpp"
#include "common/base/time.hpp"
#include "common/wire/fields.hpp"

namespace gavel::sniffer {

enum class Channel : std::uint8_t {
  published = 1,  ///< by a node's PUB, the tap lane included
  datagram = 2,   ///< UDP
  names = 3  ///< made by the sniffer itself: what nodes and groups are called (message/names.hpp), and what the topic
             ///< says; older programs pass over what they do not know of it
};
constexpr bool is_known(Channel channel) { return channel >= Channel::published && channel <= Channel::names; }

/// Topics of `names`. Without one: what nodes and groups are called.
inline constexpr BytesView kVotersTopic = "voters";     ///< whose acks count in each group
inline constexpr BytesView kLeftOutTopic = "left out";  ///< LeftOut, before what was not recorded would have come
inline constexpr BytesView kBehindTopic = "behind";     ///< The sniffer is reading late. It has no payload.
/// Another cluster has sent a beacon. The payload is its name and address, as text.
inline constexpr BytesView kNeighbourTopic = "neighbour";

struct Capture {
  WallTime at;  ///< by the sniffer's clock
  Channel channel = Channel::published;
  Bytes topic;  ///< `published` only
  Bytes payload;
  GAVEL_FIELDS(at, channel, topic, payload);
};

}  // namespace gavel::sniffer
