// Takes what groups want to have charged (ServiceMachine::charges_due) to the payment service, on whichever node leads
// them, and the answers back. Nothing here has to outlive a leader: the next one asks again under the same keys.
#pragma once

#include <map>
#include <string>

#include "node/host/node_setup.hpp"
#include "node/host/proposals.hpp"

namespace gavel::host {

class Charges {
 public:
  Charges(const NodeSetup& setup, const Replicas& replicas, Proposals& proposals)
      : setup_(setup), replicas_(replicas), proposals_(proposals) {}

  /// Now and then.
  void run(Now now, NodeEffects& effects);
  void on_payment(Now now, const payment::Outcome& outcome, NodeEffects& effects);
  /// Why charges wait; empty: they do not.
  std::string trouble() const;

 private:
  static constexpr Duration kAskAgain = 2s;

  struct Asked {
    GroupId group;
    TimePoint again = kLongAgo;
  };
  const NodeSetup& setup_;
  const Replicas& replicas_;
  Proposals& proposals_;
  std::map<std::string, Asked> asked_;  ///< by key
};

}  // namespace gavel::host
