// How a host adapts the program's options for its replica.
#pragma once

#include <cstdint>

#include "common/order/replica.hpp"

namespace gavel::group {

/// Raises `reply_window` to kSessionWindow. If `compact_entries` has its default, the replica does not count entries,
/// and the host must ask snapshot_due().
order::Options replica_options(order::Options options);

/// Whether the log has reached the default `compact_entries`, which grows with the last snapshot. With a fixed number,
/// a busy group would drop its log before a new member has loaded a large state, and that member would start again.
bool snapshot_due(const order::Options& options, const order::Replica& replica, Uid self, std::uint64_t snapshot_bytes);

}  // namespace gavel::group
