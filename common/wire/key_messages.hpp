// Unencrypted messages about keys: the signatures in beacons, and the response to a client without a key.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/wire/discovery_messages.hpp"

namespace gavel::wire {

/// Proves that a beacon's sender has a key. The signature covers the whole datagram, with all signatures set to zeros.
struct Proof {
  std::string key;  ///< The key's fingerprint.
  Bytes signature;
  GAVEL_FIELDS(key, signature);
};

/// The Introduction in a datagram from a node with a key. On a connection, the handshake proves the key instead.
struct SignedIntroduction {
  Level level = kFirstLevel;
  ClusterId cluster;
  bool returning = false;
  std::vector<Proof> proofs;
  bool requires_key = false;  ///< The node rejects peers without a key.
  GAVEL_FIELDS(level, cluster, returning, proofs, requires_key);
};
Bytes encode_introduction(const SignedIntroduction& introduction);
/// The result has no proofs if the beacon has none that can be decoded.
SignedIntroduction signed_introduction_in(const Beacon& beacon);

/// The response to an unencrypted Probe, from a node that requires a key.
struct KeyShown {
  static constexpr std::uint64_t kKind = 54;
  std::string key;  ///< The public key, in the format of a key file.
  GAVEL_FIELDS(key);
};

/// A status counter that is 1 if other machines can reach the node without a key, and the warning for that case.
inline constexpr std::string_view kOpenCounter = "open_to_all";
inline constexpr std::string_view kOpenWords =
    "anyone who can reach it can read all traffic, bid as any user, join as a node and operate the cluster. Run gavel "
    "cluster keygen house.key, and start each node with --key house.key. In a running cluster, add --key-optional "
    "until every node has the key";

}  // namespace gavel::wire
