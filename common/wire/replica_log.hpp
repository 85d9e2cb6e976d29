// What a node exports for a BackupQuery with `tail`: everything that one replica holds of its group.
#pragma once

#include <vector>

#include "common/wire/order_messages.hpp"

namespace gavel::wire {

struct ReplicaLog {
  SnapshotRecord applied;
  /// The entries that follow. The replica does not know whether they were committed, but the cluster may have
  /// acknowledged them.
  std::vector<FullEntry> tail;
  GAVEL_FIELDS(applied, tail);
};

}  // namespace gavel::wire
