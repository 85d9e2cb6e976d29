// Clients that far exceed the rate limit and ignore all responses. Each has its own key pair. A background thread sends
// their ordered reads of an auction until the Flood is destroyed.
#pragma once

#include <cstddef>
#include <thread>

#include "tools/bench/load/crowd.hpp"

namespace gavel::bench {

class Flood {
 public:
  static constexpr std::size_t kClients = 100;
  static constexpr std::size_t kRate = 1000;  ///< Requests per second for each client.

  /// Connects to the gateways of `where`, using its credentials with a new key pair for each client.
  Flood(const CrowdOptions& where, GroupId auction);

 private:
  std::jthread thread_;
};

}  // namespace gavel::bench
