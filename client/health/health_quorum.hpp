// Works out why a group has no quorum, and which action brings it back: starting nodes, recovering the group from a
// surviving replica, or restoring a backup.
#pragma once

#include <string>

#include "client/remote/cluster_view.hpp"

namespace gavel::cli {

/// The running node that took the place of this one after its data was lost. Null if there is none.
const NodeAnswer* successor_of(const Sight& sight, Uid uid);

/// Whether the node belongs to a metadata group that has none of this cluster's nodes.
bool is_foreign(const Sight& sight, const NodeAnswer& node);

struct QuorumDiagnosis {
  std::string code;
  std::string what;
};
/// For a group without a quorum.
QuorumDiagnosis diagnose_quorum(const Sight& sight, const GroupView& group);

}  // namespace gavel::cli
