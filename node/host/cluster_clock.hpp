// The majority clock on a node. Its voters are those of the metadata group, whose leader keeps the time.
#pragma once

#include <string>

#include "common/hosting/majority_clock.hpp"
#include "node/host/mesh.hpp"

namespace gavel::host {

struct NodeSetup;

class ClusterClock : public hosting::MajorityClock {
 public:
  ClusterClock(const NodeSetup& setup, const Mesh& mesh, Now machine, Approval approves = {});

  Now tell(Now machine);
  void run(TimePoint now, const Keepers& keepers, NodeEffects& effects);
  using MajorityClock::on;
  void on(TimePoint now, Uid from, const wire::AskTime& ask, NodeEffects& effects) const;
  /// What to do about a system clock that is more than a second off. Otherwise it is empty.
  std::string trouble() const;

 private:
  const Mesh& mesh_;
};

}  // namespace gavel::host
