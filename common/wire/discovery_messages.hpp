// What nodes tell each other, and whoever looks for them, about themselves: where they are, what their programs can do,
// what time it is. Of no group.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/time.hpp"
#include "common/wire/fields.hpp"
#include "common/wire/return_messages.hpp"

namespace gavel::wire {

/// A node tells where it is: by UDP to its LAN, and by unicast to those it was told of (`--join`).
struct Beacon {
  static constexpr std::uint64_t kKind = 50;
  Uid uid;
  Incarnation incarnation;
  std::string name;
  std::string pub;            ///< endpoint of its PUB socket, "tcp://127.0.0.1:40001"
  std::string peer;           ///< endpoint of its ROUTER for nodes
  std::string client;         ///< endpoint of its ROUTER for clients
  bool member = false;        ///< it has joined a cluster (or founded it)
  std::uint32_t clients = 0;  ///< that it serves now
  Bytes authenticator;        ///< an Introduction; empty from a node of the first release
  GAVEL_FIELDS(uid, incarnation, name, pub, peer, client, member, clients, authenticator);
};
/// What a node says of itself that the first release's Beacon has no field for. It goes to programs of any level: what
/// a later one adds at its end is passed over.
struct Introduction {
  Level level = kFirstLevel;  ///< what its program can do
  ClusterId cluster;          ///< 0: it has not learned of any yet
  bool returning = false;     ///< it started again, and does not take part before others let it (Returning)
  GAVEL_FIELDS(level, cluster, returning);
};
Bytes encode_introduction(const Introduction& introduction);
/// Of the first release, if it says nothing that is understood.
Introduction introduction_in(const Beacon& beacon);

/// By UDP: whoever is out there, say so now.
struct Probe {
  static constexpr std::uint64_t kKind = 51;
  GAVEL_FIELDS();
};

/// Between nodes: what time is it? Each tells its own steady clock, which the answer repeats.
struct AskTime {
  static constexpr std::uint64_t kKind = 52;
  static constexpr Level kSince = 2;
  Duration asked{};
  GAVEL_FIELDS(asked);
};
struct TellTime {
  static constexpr std::uint64_t kKind = 53;
  static constexpr Level kSince = 2;
  Duration asked{};
  WallTime machine;  ///< what the clock of the sender's machine says
  WallTime house;    ///< the time of its cluster; 0: it does not know it
  GAVEL_FIELDS(asked, machine, house);
};

/// What a UDP datagram may hold, and what nodes tell each other about themselves by unicast.
using Discovery = std::variant<Beacon, Probe, AskTime, TellTime, Returning, Remembered>;

}  // namespace gavel::wire
