// Who uses the cluster, through production client cores: those who trade, those who talk, those who like things and
// those who go to the market.
// What they are told goes to the checkers. Here it is only handed to those whom it concerns.
#pragma once

#include <string>

#include "tests/sim/cluster/cluster_likes.hpp"
#include "tests/sim/cluster/cluster_market.hpp"
#include "tests/sim/cluster/cluster_operator.hpp"
#include "tests/sim/cluster/cluster_talk.hpp"
#include "tests/sim/cluster/cluster_trade.hpp"

namespace gavel::sim {

class ClusterUsers {
 public:
  ClusterUsers(ClusterWorld& world, ClusterOperator& wishes, Random random);

  void begin();
  ClusterCalls& calls() { return calls_; }
  /// From now on there is a shop.
  void open_market(PurchaseChecks& checks) { market_.begin(checks); }
  /// A few more requests, and then no new ones.
  void heal();
  /// What they still wait for; empty when nothing.
  std::string missing() const;

 private:
  void on_effect(ClusterClient& client, const client::Effect& effect);
  void on_event(ClusterClient& client, const client::Event& event);

  ClusterWorld& world_;
  ClusterCalls calls_;
  ClusterWatches watches_;
  ClusterStanding standing_;
  ClusterTrade trade_;
  ClusterTalk talk_;
  ClusterLikes likes_;
  ClusterMarket market_;
};

}  // namespace gavel::sim
