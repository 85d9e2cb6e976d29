// Chooses the nodes of one group in a cluster whose nodes have failure domains.
#pragma once

#include <cstddef>
#include <cstdint>
#include <vector>

#include "common/base/ids.hpp"

namespace gavel {

/// A node that is a member of the group, or that could become one.
struct Candidate {
  /// From best to worst. A node that is down may return at any moment, so it still counts as usable.
  enum class Condition : std::uint8_t { up, down, leaving, lost, removed };

  Uid uid;
  /// Nodes with the same number fail together.
  std::size_t domain = 0;
  /// A node that is not a member must be up.
  Condition condition = Condition::up;
  bool member = false;

  bool is_usable() const { return condition <= Condition::down; }
};

/// Returns the nodes that the group should have, in ascending order. `candidates` lists the preferred nodes first.
/// `chosen` is the number of replicas, or 0 for the default.
///
/// If the usable candidates span three domains, every domain gets fewer than half of the replicas, so that any one
/// domain can fail. The size is the first that allows this: `chosen` or the next lower one, or by default 4, 5 or 3.
/// With fewer domains, the replicas are spread evenly, and an unusable member stays if nothing can replace it.
///
/// Members stay wherever these rules allow it. A member that goes down therefore moves nothing, and the result is a
/// fixed point.
std::vector<Uid> spread(const std::vector<Candidate>& candidates, std::size_t chosen);

}  // namespace gavel
