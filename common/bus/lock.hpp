// The keys for encrypted connections (CURVE). A node listens on three consecutive unencrypted ports. For each cluster
// key that it accepts, it listens on three more, called a door. Addresses always name the unencrypted ports, and a peer
// with a key adds the door's offset. The handshake proves that the peer knows the node's public key, and that the node
// has the secret key. The sockets for nodes and listeners also check the peer's own key.
#pragma once

#include <cstdint>
#include <vector>

#include "common/base/bytes.hpp"

namespace gavel::bus {

/// A Curve25519 public key (`open`) and secret key, 32 bytes each.
struct KeyPair {
  Bytes open;
  Bytes secret;
};

/// What a client needs to connect to an encrypted port.
struct Pass {
  KeyPair own;             ///< The client's keys.
  Bytes there;             ///< The server's public key.
  std::uint16_t door = 0;  ///< The offset from the node's unencrypted ports.
};

/// What a node needs to accept encrypted connections, and to connect to its peers.
struct Lock {
  KeyPair nodes;                    ///< All nodes of a cluster share this pair. Clients never have its secret.
  std::uint16_t door = 0;           ///< See Pass.
  std::vector<Bytes> listeners;     ///< The public keys that may subscribe, in addition to the nodes' key.
  std::vector<Bytes> clients = {};  ///< The public keys that a group::Host serves as clients.
  /// Hashes a client's secret for a group::Host, which does not link libsodium itself. See keys::owner_of().
  Bytes (*owner_of)(BytesView key, BytesView secret) = nullptr;
};

}  // namespace gavel::bus
