// Tells a wrong system clock from a wrong cluster time. If most clocks agree with each other, the cluster's time is the
// one that is off.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "client/remote/cluster_view.hpp"

namespace gavel::cli {

/// The system clocks of a majority of the metadata group's voters, which agree within a second.
struct ClockAgreement {
  Duration offset{};       ///< The clocks minus the cluster's time.
  std::vector<Uid> nodes;  ///< All nodes whose clocks agree, including those that do not vote.
  std::vector<std::string> names;

  bool differs_from_cluster() const;
  /// "the cluster's time is 300 s behind the system clocks of n1, n2, n3"
  std::string describe() const;
};
/// Nothing if no majority agrees, or if the nodes are too old to report their clocks.
std::optional<ClockAgreement> clock_agreement(const Sight& sight, const GroupView& metadata);

}  // namespace gavel::cli
