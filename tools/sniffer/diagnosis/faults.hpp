// Names the faults that a cluster's state shows, each in one clause.
#pragma once

#include <string>
#include <vector>

#include "tools/sniffer/diagnosis/cluster_state.hpp"

namespace gavel::sniffer {

struct ClusterFault {
  std::string code = {};  ///< Stable, for scripts.
  std::string text = {};
  NameSet nodes = {};
  NameSet peers = {};  ///< The other side of a partition, or the senders that `nodes` do not receive from.
  NameSet groups = {};
};

/// Causes come before their effects.
std::vector<ClusterFault> faults_in(const ClusterState& state);
/// A node that loses messages also seems slow or cut off at times. Those symptoms are not reported separately.
bool is_symptom_of_loss(const ClusterFault& fault, const ClusterState& state);

/// "0.4ms", "120ms" or "2.5s".
std::string shown_delay(Duration delay);

}  // namespace gavel::sniffer
