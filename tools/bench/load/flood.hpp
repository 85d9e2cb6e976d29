// Clients that send far more than they may and heed no answer, each with a key pair of its own: ordered reads of an
// auction, from a thread, for as long as this lives.
#pragma once

#include <cstddef>
#include <thread>

#include "tools/bench/load/crowd.hpp"

namespace gavel::bench {

class Flood {
 public:
  static constexpr std::size_t kClients = 100;
  static constexpr std::size_t kRate = 1000;  ///< calls a second, of each

  /// At the gateways of `where`, whose pass says which door it is.
  Flood(const CrowdOptions& where, GroupId auction);

 private:
  std::jthread thread_;
};

}  // namespace gavel::bench
