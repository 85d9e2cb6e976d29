// Where accounts are required, a node that cannot read them cannot accept a bid. This class reports that time to the
// node's sales and auctions, which count it as an outage.
#pragma once

#include "node/gateway/passing.hpp"
#include "node/gateway/request_ids.hpp"

namespace gavel::gateway {

class AccountsWatch {
 public:
  AccountsWatch(host::Replicas& replicas, const host::Placement& placement, Passing& passing)
      : replicas_(replicas), placement_(placement), passing_(passing) {}

  /// The time in which bidders cannot reach the web site is an outage too (site_reports.hpp).
  struct Sites {
    bool all_down = false;
    bool has_web_server = false;
  };
  void run(Now now, Sites sites, host::NodeEffects& effects);
  void on_answer(order::SubmitId id, const wire::Answer& answer);

 private:
  /// `closes_soon`: a deadline is close enough to be worth a read from a peer.
  bool can_read(TimePoint now, bool closes_soon);
  bool keeps_up(TimePoint now, const order::Replica& accounts);
  bool can_read_from_peer(TimePoint now, GroupId accounts);

  host::Replicas& replicas_;
  const host::Placement& placement_;
  Passing& passing_;
  RequestIds<Requester::accounts_watch> ids_;
  Slot commit_;  ///< Of the local replica.
  TimePoint waiting_since_ = kNever;
  order::SubmitId pending_;
  TimePoint asked_at_ = kLongAgo;
  bool failed_ = false;
};

}  // namespace gavel::gateway
