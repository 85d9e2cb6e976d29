// Uses the cluster key outside encrypted connections. It signs this node's beacons, verifies those of other nodes, and
// shows clients which key they need. A node without a key rejects only the beacons of nodes that require one.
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
  /// Messages to users name the first of `keys`. If `required` is set, peers without a key are rejected.
  Proofs(std::vector<keys::Key> keys, bool required, std::string cluster);

  std::vector<bus::Lock> locks() const;
  bool required() const { return required_; }

  /// Signs this node's encoded beacon with each key.
  Bytes sign(Bytes datagram) const;
  /// Why a datagram must be ignored, and which node sent it.
  struct Objection {
    std::string node;
    std::string why;  ///< Empty if the datagram is acceptable.
  };
  Objection objection(BytesView datagram) const;
  /// Checks whether the seed nodes use another key, for a node that receives no beacons. It does not block: each call
  /// returns the result of the previous inquiry, if that has finished.
  Objection ask_seeds(std::vector<std::string> gateways);

  /// The response to any frame from a client without a key.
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
