// The key of a house. One secret is drawn, and everything else comes of it: the pair by which nodes prove to each other
// and to clients that they are the house's, the one that signs their beacons, and the pairs of operators, web servers
// and the payment service, who get no more than their own. What everybody may know of it is its open part.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>

#include "common/base/bytes.hpp"
#include "common/bus/lock.hpp"

namespace gavel::keys {

inline constexpr std::size_t kKeyBytes = 32;
inline constexpr std::size_t kSignatureBytes = 64;
/// Of two keys that a node takes at the same time, each has a door of its own.
inline constexpr std::uint32_t kDoors = 2;

struct OpenKey {
  Bytes nodes;             ///< Curve25519
  Bytes beacons;           ///< Ed25519
  std::uint32_t door = 1;  ///< at which door of a node it is asked for, 1 to kDoors

  bool operator==(const OpenKey&) const = default;
};

/// Who may do what with a key.
enum class Holder : std::uint8_t {
  everybody,  ///< the open part alone
  nodes,
  operators,
  payments,  ///< the payment service
  web        ///< the web servers
};

struct Key {
  Holder holder = Holder::everybody;
  OpenKey open;
  Bytes secret;  ///< the house's: that all others come of. Empty: everybody's
};

/// The house's key; `secret`: kKeyBytes that nobody can guess.
Key key_from(Bytes secret, std::uint32_t door = 1);
/// Of the house's key, what that holder gets.
Key share_of(const Key& house, Holder holder);

/// Stands for a key wherever people meet it: "5b1c-90fe-2277-d40a-e3a1".
std::string fingerprint(const OpenKey& key);
/// Its end, for messages that name two: "…e3a1".
std::string short_name(const std::string& fingerprint);

/// The door of a node that has the house's key.
bus::Lock lock_of(const Key& house);
/// How the holder gets in; whoever has the open part alone comes with a pair of their own.
bus::Pass pass_of(const Key& key, const bus::KeyPair& own = {});
/// To the payment service, whose ports are as it says, with the house's key.
bus::Pass pass_to_payments(const Key& house);
/// Of the payment service's own key: who may come to it.
bus::Lock lock_of_payments(const Key& payments);
/// A pair of one's own, from kKeyBytes that nobody can guess.
bus::KeyPair own_pair(Bytes secret);

/// By the house's key; kSignatureBytes.
Bytes sign(const Key& house, BytesView message);
bool is_signed_by(const OpenKey& key, BytesView message, BytesView signature);

}  // namespace gavel::keys
