// What is said about keys in the open: by nodes in their beacons, and to clients that came without one.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/wire/discovery_messages.hpp"

namespace gavel::wire {

/// That who sends a beacon has a key: its signature of the whole datagram, in which every signature is zeros.
struct Proof {
  std::string key;  ///< its fingerprint
  Bytes signature;
  GAVEL_FIELDS(key, signature);
};

/// The Introduction in a datagram of a node with a key. Between nodes the connection proves it.
struct SignedIntroduction {
  Level level = kFirstLevel;
  ClusterId cluster;
  bool returning = false;
  std::vector<Proof> proofs;
  bool requires_key = false;  ///< it takes nobody without
  GAVEL_FIELDS(level, cluster, returning, proofs, requires_key);
};
Bytes encode_introduction(const SignedIntroduction& introduction);
/// Without proofs, if it has none that are understood.
SignedIntroduction signed_introduction_in(const Beacon& beacon);

/// From a node that requires a key, to a client without one that asks by a Probe.
struct KeyShown {
  static constexpr std::uint64_t kKind = 54;
  std::string key;  ///< the text of the public key
  GAVEL_FIELDS(key);
};

/// A counter in the status, 1 for a node that other machines reach and that requires no key; and what that means.
inline constexpr std::string_view kOpenCounter = "open_to_all";
inline constexpr std::string_view kOpenWords =
    "anyone who can reach it can read all traffic, bid as any user, join as a node and operate the cluster. Run gavel "
    "cluster keygen house.key, and start each node with --key house.key. In a running cluster, add --key-optional "
    "until every node has the key";

}  // namespace gavel::wire
