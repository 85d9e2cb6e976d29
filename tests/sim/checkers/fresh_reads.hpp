// Invariant 8 for reads: a read sees every command that any replica had applied before the read was submitted, whether
// or not a client knew of that command. The checker keeps its own record of what was executed at each log index.
#pragma once

#include <cstdint>
#include <map>

#include "common/order/effects.hpp"

namespace gavel::sim {

class FreshReads {
 public:
  /// A replica is the first to apply this index, and has executed that many commands in it.
  void applied(Slot slot, std::uint64_t commands);
  void submitted(order::SubmitId id) { commands_before_[id] = totals_.rbegin()->second; }
  /// Ignores the answers to other requests. The body of a read's answer is the number of commands that it saw.
  void answered(Uid node, const order::Answered& answer);

 private:
  std::map<Slot, std::uint64_t> totals_{{Slot{}, 0}};  ///< The number of commands up to each index.
  std::map<order::SubmitId, std::uint64_t> commands_before_;
};

}  // namespace gavel::sim
