// The heartbeats of a group with many learners (PROTOCOL.md §2, "The pool"). A learner reports to the voters, and
// receives some of the leader's heartbeats, so its traffic does not depend on the size of the group. Safety does not
// depend on these rules, because they only leave out messages that the network could also lose.
#pragma once

#include <set>

#include "common/order/core.hpp"

namespace gavel::order {

class Pool {
 public:
  explicit Pool(Core& core) : core_(core) {}

  /// Call this before the other parts see the heartbeat, because it can extend the time for which that counts.
  void on_beat(Uid from, wire::Beat& beat);
  /// Handles a report that repeats the sender's previous one. Returns false for any other message.
  bool absorb(const Received& received, TimePoint now);
  /// Returns true if this member needs no heartbeat yet, and sets the time of the next one.
  bool postpone_beat();
  /// Sends this member's heartbeat to those that need it.
  void send(wire::Beat beat);
  /// On a quiet learner, fills in the other members' state from the leader's roster.
  void complete(wire::GroupStatus& status) const;

 private:
  bool report_due() const;
  Audience address_as_learner(wire::Beat& beat);
  Audience address_as_leader(wire::Beat& beat);
  std::vector<wire::RosterEntry> roster() const;

  Core& core_;
  wire::Beat shared_;  ///< A learner's last report, or a leader's last heartbeat to the learners.
  TimePoint shared_at_ = kLongAgo;
  std::set<Uid> asking_;  ///< The learners that get the next heartbeat by unicast.
};

}  // namespace gavel::order
