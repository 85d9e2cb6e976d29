// Measures linearizable reads of one lot, and the disk syncs that they cause.
#pragma once

#include "tools/bench/load/bids_run.hpp"

namespace gavel::bench {

struct MeasuredReads {
  Measured measured;
  /// Both counts include the warm-up, because reading the nodes' counters would interrupt the load.
  std::uint64_t reads = 0;
  std::uint64_t syncs = 0;  ///< The log syncs of all nodes, whatever caused them.
};

/// Creates a sale with one open lot, and reads that lot. A `sync_delay` requires nodes with --allow-faults.
MeasuredReads measure_reads(Target& target, BidsOptions options, Duration sync_delay);

}  // namespace gavel::bench
