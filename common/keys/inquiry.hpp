// Asking nodes which key they require, for who does not get in. Nothing proves the answer: people compare fingerprints.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "common/keys/key.hpp"

namespace gavel::keys {

struct Inquiry {
  std::string answered_at;  ///< empty: no node did
  std::optional<Key> key;   ///< its public part; nothing: that node requires none
};

/// Of the first of these client endpoints that answers. Takes 400 ms at most.
Inquiry ask_for_key(const std::string& cluster, const std::vector<std::string>& gateways);
/// The same for nodes at a measured distance. Takes six round trips longer at most.
Inquiry ask_distant_nodes_for_key(const std::string& cluster, const std::vector<std::string>& gateways,
                                  Duration round_trip);

}  // namespace gavel::keys
