// What this node makes of keys, apart from its connections: it signs its beacons, judges those of others, and tells a
// client that came without a key which one it needs. Without a key of its own it passes everything on as it is, but for
// beacons of nodes that would never listen to it.
#pragma once

#include <future>
#include <string>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/bus/lock.hpp"
#include "common/keys/inquiry.hpp"
#include "common/keys/key.hpp"

namespace gavel::node {

class Proofs {
 public:
  /// `keys`: what the node has, the one that it shows people first. `required`: nobody is heard without.
  Proofs(std::vector<keys::Key> keys, bool required, std::string cluster);

  std::vector<bus::Lock> locks() const;
  bool required() const { return required_; }

  /// An encoded beacon of this node, signed by each key.
  Bytes sign(Bytes datagram) const;
  /// Why a datagram is not to be heeded, with the name of who sent it.
  struct Objection {
    std::string node;
    std::string why;  ///< empty: there is none
  };
  Objection objection(BytesView datagram) const;
  /// For a node that hears nobody, not even beacons: asks which key the nodes have that it is to join. It does not
  /// wait: what it returns comes of the call before.
  Objection ask_seeds(std::vector<std::string> gateways);

  /// The answer to whatever a client said that came without a key.
  Bytes refusal(BytesView frame) const;

 private:
  std::string own() const;
  std::string wrong_key(const std::string& theirs, const std::string& node) const;

  const std::vector<keys::Key> keys_;
  const bool required_;
  const std::string cluster_;
  std::future<keys::Inquiry> inquiry_;
};

}  // namespace gavel::node
