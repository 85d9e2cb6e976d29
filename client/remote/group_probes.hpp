// Whether a bid would get through: a question that is ordered as a bid is, put to every group through each of its
// voters that answers. What it costs is an entry a voter; it changes nothing.
#pragma once

#include "client/remote/cluster_view.hpp"

namespace gavel::cli {

/// All are asked at the same time. An answer that takes longer than two seconds, or than the settings' timeout, is
/// none. The time on the network is not counted.
GroupProbes probe_groups(const Settings& settings, const Sight& sight);

}  // namespace gavel::cli
