// The counters of a StatusReport from which `gavel health` finds a slow leader. Older nodes send none of them.
#pragma once

#include <string>

#include "common/base/ids.hpp"
#include "common/base/print.hpp"

namespace gavel::wire {

/// The median of the latest round trips to another voter, in milliseconds.
inline std::string round_trip_counter(Uid peer) { return "round_trip_ms:" + hex(peer.value); }

/// The share of the recent time in which the node's main thread was kept from responding.
inline constexpr const char* kPausedPercentCounter = "paused_percent";

}  // namespace gavel::wire
