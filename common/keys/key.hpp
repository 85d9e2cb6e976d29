// The cluster key. All key pairs derive from one random secret: the pair that authenticates nodes, the pair that signs
// beacons, and one each for operators, web servers, the payment service and the clients of a library group. Those four
// get only their own secret. OpenKey is the public part.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "common/base/bytes.hpp"
#include "common/bus/lock.hpp"

namespace gavel::keys {

inline constexpr std::size_t kKeyBytes = 32;
inline constexpr std::size_t kSignatureBytes = 64;
/// A node can accept two keys at the same time, each on its own port range (door).
inline constexpr std::uint32_t kDoors = 2;

struct OpenKey {
  Bytes nodes;             ///< Curve25519
  Bytes beacons;           ///< Ed25519
  std::uint32_t door = 1;  ///< The port range on which nodes accept this key, from 1 to kDoors.

  bool operator==(const OpenKey&) const = default;
};

/// Who a key is for, which determines its rights.
enum class Holder : std::uint8_t {
  everybody,  ///< Has only the public part.
  nodes,
  operators,
  payments,  ///< The payment service.
  web,       ///< The web servers.
  clients    ///< The clients of a group::Host. They can neither join the group nor subscribe to it.
};

struct Key {
  Holder holder = Holder::everybody;
  OpenKey open;
  Bytes secret;  ///< The root secret for nodes, a derived secret for other holders, and empty for a public key.
  bool has_join_code = false;  ///< The cluster key derives from a JoinCode, so a client can ask its user for that.
};

/// Builds a cluster key. `secret` must be kKeyBytes from a secure random source.
Key key_from(Bytes secret, std::uint32_t door = 1);
/// Derives the holder's key from the cluster key.
Key share_of(const Key& house, Holder holder);

/// Identifies a key to users, as in "5b1c-90fe-2277-d40a-e3a1".
std::string fingerprint(const OpenKey& key);
/// The end of a fingerprint, such as "…e3a1", for messages that compare two keys.
std::string short_name(const std::string& fingerprint);

/// A node's server credentials. They also allow operators to subscribe, and name the client key.
bus::Lock lock_of(const Key& house);
/// The holder's client credentials. A cluster key connects as an operator. `own` is used only with a public key.
bus::Pass pass_of(const Key& key, const bus::KeyPair& own = {});
/// A node's credentials for the payment service, whose port has no offset.
bus::Pass pass_to_payments(const Key& house);
/// The payment service's server credentials, which admit the cluster's nodes.
bus::Lock lock_of_payments(const Key& payments);
/// Computes the key pair for `secret`, which must be kKeyBytes from a secure random source.
bus::KeyPair own_pair(Bytes secret);

/// Signs with the cluster key. The signature has kSignatureBytes.
Bytes sign(const Key& house, BytesView message);
bool is_signed_by(const OpenKey& key, BytesView message, BytesView signature);

}  // namespace gavel::keys
