// Drives purchases on whichever node leads the products' group: what is due by the groups' states (purchase_steps.hpp)
// goes to the payment service, and through this node's own replicas to the groups.
#pragma once

#include <string>

#include "node/directory/directory_service.hpp"
#include "node/host/node_setup.hpp"
#include "node/host/proposals.hpp"
#include "node/host/purchase_steps.hpp"

namespace gavel::host {

class Purchases {
 public:
  Purchases(const NodeSetup& setup, const Replicas& replicas, Proposals& proposals)
      : setup_(setup), replicas_(replicas), proposals_(proposals) {}

  /// Now and then.
  void run(Now now, const DirectoryService& directory, NodeEffects& effects);
  /// That group's state or its leader changed.
  void on_changed(Now now, GroupId group, NodeEffects& effects);
  /// A proposal was answered.
  void on_answer(Now now, const Proposals::Key& key, const order::Answered& answer, NodeEffects& effects);
  void on_payment(Now now, const PaymentCalls::Outcome& outcome, NodeEffects& effects);

  /// Why purchases wait; empty: they do not.
  std::string trouble() const;

 private:
  /// This node drives them now; if it does not, nothing is known of them any more.
  bool drives();
  PurchaseSteps::Shop shop() const;
  void carry_out(Now now, PurchaseSteps::Due due, NodeEffects& effects);

  static constexpr Duration kLook = 250ms;
  static constexpr Duration kSettle = 1s;

  const NodeSetup& setup_;
  const Replicas& replicas_;
  Proposals& proposals_;
  GroupId products_;   ///< 0: not opened yet
  GroupId customers_;  ///< the same
  PurchaseSteps steps_;
  TimePoint look_at_ = kLongAgo;
  TimePoint settle_at_ = kLongAgo;
};

}  // namespace gavel::host
