#include "common/order/invariants.hpp"

namespace gavel::order {

const char* broken_invariant(const Progress& before, const Progress& after) {
  if (after.promised < before.promised) return "I1: the promised term never decreases";
  if (after.snapshot > after.commit) return "I3: a snapshot contains only committed entries";
  if (after.commit > after.match) return "I3: a replica commits only entries that match the leader's log";
  if (after.match > after.last) return "I2: the match index is within the log";
  if (!before.diverged) {
    if (after.commit < before.commit) return "I4: the commit index never decreases";
    if (after.level < before.level) return "I4: the feature level never decreases";
  }
  if (after.leads && after.promised.uid != after.self) return "I1: a replica leads only its own term";
  if (after.leads && !after.takes_orders && !before.takes_orders) {
    if (after.promised == before.promised && before.leads && after.last < before.last)
      return "I3: a leader never removes entries from its log";
    if (after.view != after.promised) return "I3: a leader's log contains the view of its term";
    if (after.match != after.last) return "I2: a leader's whole log matches itself";
  }
  return nullptr;
}

}  // namespace gavel::order
