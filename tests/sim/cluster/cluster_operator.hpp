// Who looks after the cluster, through a production client core: drains nodes and takes them back, strikes dead ones
// off the directory, has leads handed over. It remembers what it was told is done, and what must therefore be so at
// rest.
#pragma once

#include <map>
#include <optional>
#include <set>
#include <string>

#include "tests/sim/cluster/cluster_world.hpp"

namespace gavel::sim {

class ClusterOperator {
 public:
  ClusterOperator(ClusterWorld& world, Random random) : world_(world), random_(random) {}

  void set_draining(Uid uid, bool draining);
  void drain_somebody();
  void remove_somebody();
  void transfer_something();
  /// Chooses a number of replicas, or the default, for the cluster or for a sale.
  void choose_replicas();
  /// Takes back into the pool all that it drained, or all but one.
  void heal();
  /// What it asked for is not decided yet.
  bool waits() const { return !pending_.empty(); }
  /// An effect of its own client.
  void on_effect(const client::Effect& effect);
  /// What is not as it wants it; empty when everything is.
  std::string missing() const;

 private:
  struct Wish {
    Uid uid;                       ///< 0: the request is not about a node
    std::optional<bool> draining;  ///< nothing: it is to be removed
  };
  bool busy_with(Uid uid) const;
  void ask(const directory::Command& command, Wish wish);
  void on_reply(const Wish& wish, const directory::Reply& reply);

  ClusterWorld& world_;
  Random random_;
  std::map<client::CallId, Wish> pending_;
  std::set<Uid> drained_;
  std::set<Uid> removed_;
};

}  // namespace gavel::sim
