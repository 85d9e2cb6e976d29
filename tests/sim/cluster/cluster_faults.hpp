// Faults in a cluster, at random times: processes, disks, links, weather, nodes that come and go, and the operator's
// own doings.
#pragma once

#include <functional>

#include "tests/sim/cluster/cluster_operator.hpp"
#include "tests/sim/cluster/cluster_world.hpp"

namespace gavel::sim {

class ClusterFaults {
 public:
  ClusterFaults(ClusterWorld& world, ClusterOperator& wishes, const FaultSet& allowed);

  /// From now on, for so long.
  void begin(Duration duration);

 private:
  void inject(Fault fault);
  void mislead(ClusterNode& node);
  void kill(ClusterNode& node);
  void kill_all();
  void kill_for_good(ClusterNode& node);
  void lose_domain(const ClusterNode& one);
  void split();
  void cut();
  void change_weather();
  void fill_disk(ClusterNode& node);
  void lose_disk(ClusterNode& node);
  void join();
  void roll(Index next);
  void wait_for_return(ClusterNode& node, std::uint64_t starts);
  bool all_settled() const;
  bool may_be_lost(const ClusterNode& node);
  ClusterNode& someone();
  bool allows(Fault fault) const { return allowed_.test(static_cast<std::size_t>(fault)); }
  bool chance(double p) { return world_.random.chance(p); }
  void later(Duration least, Duration most, std::function<void()> action);
  void restart_later(ClusterNode& node, Duration most);

  ClusterWorld& world_;
  ClusterOperator& operator_;
  FaultSet allowed_;
  bool rolling_ = false;
};

}  // namespace gavel::sim
