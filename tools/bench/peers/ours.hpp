// Gavel under the same load as a peer: by `gavel-bench bids`, a process of its own with three nodes of its own, so that
// a peer's figure and ours are never taken with each other's threads, memory or caches.
#pragma once

#include <string>

#include "client/print/output.hpp"
#include "tools/bench/peers/load.hpp"

namespace gavel::peers {

/// The row of what it measured. `program` is gavel-bench; its data and what it says go below `place`. Throws
/// cli::Failure.
cli::Row measure_ours(const std::string& program, const Place& place, const Load& load, bool durable);

/// The same of purchases, durable, by `gavel-bench shop`: a closed load of so many buyers.
cli::Row measure_our_purchases(const std::string& program, const Place& place, const Load& load);

/// A duration as a command line has it.
std::string milliseconds(Duration time);

}  // namespace gavel::peers
