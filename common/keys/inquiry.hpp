// Finds out which key a node requires, after a connection has failed. The response is not authenticated, so the user
// must compare fingerprints.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "common/keys/key.hpp"

namespace gavel::keys {

struct Inquiry {
  std::string answered_at;   ///< The endpoint that responded, or empty if none did.
  std::optional<Key> key;    ///< The public key, or nothing if the node requires none.
  std::string refusal = {};  ///< The reason, if the response is a refusal. A library group shows no key, and refuses.
};

/// Tries the client endpoints in order, and returns the first response. Blocks for at most 400 ms.
Inquiry ask_for_key(const std::string& cluster, const std::vector<std::string>& gateways);
/// Like ask_for_key(), but extends the timeout by six round trips.
Inquiry ask_distant_nodes_for_key(const std::string& cluster, const std::vector<std::string>& gateways,
                                  Duration round_trip);

}  // namespace gavel::keys
