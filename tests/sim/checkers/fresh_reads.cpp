#include "tests/sim/checkers/fresh_reads.hpp"

#include <iterator>
#include <string>

#include "tests/sim/checkers/violation.hpp"
#include "tests/sim/print.hpp"

namespace gavel::sim {

void FreshReads::applied(Slot slot, std::uint64_t commands) {
  totals_.emplace(slot, totals_.rbegin()->second + commands);
}

void FreshReads::answered(Uid node, const order::Answered& answer) {
  const auto before = commands_before_.extract(answer.id);
  if (before.empty() || answer.status != wire::AnswerStatus::ok) return;
  const std::uint64_t seen = answer.body.empty() ? 0 : std::stoull(answer.body);
  const auto violation = [&](const std::string& why) {
    return Violation(Invariant::linearizability,
                     "a read at " + show(node) + " saw " + std::to_string(seen) + " commands, but " + why);
  };
  if (seen < before.mapped()) throw violation(std::to_string(before.mapped()) + " were applied before it began");
  const auto total = totals_.find(answer.slot);
  if (total == totals_.end()) return;  // An observer has compacted that entry before the checkers saw it.
  // Clients watch for events from this index. A read in the log can precede the commands of its entry.
  if (total == totals_.begin() || seen < std::prev(total)->second || seen > total->second)
    throw violation("that was not the state at its log index " + print(answer.slot));
}

}  // namespace gavel::sim
