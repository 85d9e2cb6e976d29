#include "tests/sim/cluster/bid_outcomes.hpp"

#include <algorithm>
#include <string>

#include "tests/sim/checkers/violation.hpp"

namespace gavel::sim {

void BidOutcomes::check(const std::vector<auction::BidRecord>& accepted, std::uint64_t rejected) const {
  for (const auto& [amount, outcome] : outcomes_) {
    const auto times = std::ranges::count(accepted, amount, [](const auto& bid) { return bid.amount.minor; });
    const std::string bid = "the bid of " + std::to_string(amount);
    if (outcome == client::OutcomeKind::ok && times == 0)
      throw Violation(Invariant::durability, bid + " was acknowledged, but the auction lacks it");
    if (outcome != client::OutcomeKind::ok && outcome != client::OutcomeKind::unknown && times > 0)
      throw Violation(Invariant::linearizability, bid +
                                                      " was applied, although its client reported that nothing "
                                                      "happened (" +
                                                      std::string(client::print(outcome)) + ")");
  }
  if (rejected > 0) throw Violation(Invariant::exactly_once, "the auction rejected a bid, so it applied one twice");
}

}  // namespace gavel::sim
