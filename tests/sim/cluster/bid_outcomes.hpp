// Compares what a client reported for each bid with what the auction applied. The record is the checker's own. Each bid
// beats the one before, so the auction rejects one only if it applies it twice.
#pragma once

#include <cstdint>
#include <map>
#include <vector>

#include "client/core/effects.hpp"
#include "common/wire/services/auction.hpp"

namespace gavel::sim {

class BidOutcomes {
 public:
  /// The amount identifies the bid.
  void reported(std::int64_t amount, client::OutcomeKind outcome) { outcomes_[amount] = outcome; }
  /// Throws a Violation if the auction contradicts a report. Call it when no request is pending on any node.
  void check(const std::vector<auction::BidRecord>& accepted, std::uint64_t rejected) const;

 private:
  std::map<std::int64_t, client::OutcomeKind> outcomes_;
};

}  // namespace gavel::sim
