// Part of invariant 9: without faults, a request does not wait behind a series of membership changes.
#pragma once

#include <algorithm>
#include <string>
#include <vector>

#include "common/base/ids.hpp"
#include "tests/sim/checkers/violation.hpp"

namespace gavel::sim {

/// Follows one request from its submission.
class Overtaking {
 public:
  void change_appended(Slot slot) { changes_.push_back(slot); }

  /// One change can begin while the request travels to the leader.
  void answered(Slot slot) const {
    const auto ahead = std::ranges::count_if(changes_, [slot](Slot change) { return change < slot; });
    if (ahead > 1)
      throw Violation(Invariant::liveness, std::to_string(ahead) + " membership changes have overtaken a request");
  }

 private:
  std::vector<Slot> changes_;
};

}  // namespace gavel::sim
