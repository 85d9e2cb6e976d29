// A node that restarts without a quorum cannot apply the log entries that list its peers. Its status then includes the
// names that it remembers, so that `gavel health` can say which nodes to start.
#pragma once

#include <string_view>

namespace gavel::wire {

/// Each name is a counter in the StatusReport: this prefix and the peer's name, with the peer's uid as the value.
inline constexpr std::string_view kPeerUidCounter = "peer_uid:";

}  // namespace gavel::wire
