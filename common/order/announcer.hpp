// What a member says of itself: beats, at every heartbeat (a follower with nothing new to say: at every other one) and
// whenever it stops hearing its leader, and acks, whenever more of its log is durable (PROTOCOL.md §2, §4). Until a
// promise is on the disk it speaks as before it.
#pragma once

#include "common/order/core.hpp"
#include "common/order/pool.hpp"

namespace gavel::order {

class Announcer {
 public:
  explicit Announcer(Core& core) : core_(core) {}

  void on_time();
  /// Multicasts an ack if there is more to say than in the last one.
  void ack();
  Pool& pool() { return pool_; }

 private:
  void look_round();
  void beat();
  /// It says of a follower what the last one did, and the next comes within two heartbeats of that one. So losing one
  /// raises no suspicion.
  bool may_be_left_out(const wire::Beat& beat) const;
  /// The lowest follower below this one has just beaten, or is about to. Followers that leave out the same beats wake
  /// everybody for one burst.
  bool first_follower_speaks() const;
  /// The others commit without it: they have, or it is of a lone request that was answered here and they keep up.
  bool may_wait(const wire::Ack& ack) const;
  /// A majority has acked that slot, this member not counted.
  bool others_hold(Slot slot) const;

  Core& core_;
  Pool pool_{core_};
  bool heard_leader_ = false;
  wire::Beat spoken_;
  TimePoint spoken_at_ = kLongAgo;
  wire::Ack said_;
  Alarm waiting_{core_.alarms};  ///< an ack has waited long enough
};

}  // namespace gavel::order
