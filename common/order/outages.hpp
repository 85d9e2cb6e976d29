// Measures the time in which a group with deadlines serves no one (PROTOCOL.md §3.8).
//
// Core::served follows the log's time while the group is idle or commits. Once it has fallen behind by the shortest
// outage, it stays there until an entry declares the difference. No request is therefore ordered after an outage
// before the state machine knows of that outage.
#pragma once

#include "common/wire/order_messages.hpp"

namespace gavel::order {

struct Core;

/// An outage also lasts at least as long as Options::suspicion.
inline constexpr Duration kShortestOutage = 1s;

class Outages {
 public:
  explicit Outages(Core& core) : core_(core) {}

  /// If this is false, only a new leader declares an outage.
  bool enabled() const { return enabled_; }
  /// `paused` is how long the process may not have run before this step.
  void begin_step(Duration paused);
  void end_step();

  void on_commit();
  void on_append(const wire::Entry& entry);
  void on_leader_beat(const wire::Beat& beat);
  /// `served` is the latest time that the new leader's voters have reported.
  void on_elected(WallTime served);
  void set_followed(bool followed) { followed_ = followed; }
  void set_available(bool available);
  void retract(Duration time);
  /// Moves the time forward without an outage.
  void skip(Duration time);

  /// An outage has begun, and earlier entries are still uncommitted.
  bool stalled() const;
  /// The leader must append an entry even if no request is waiting.
  bool entry_due() const;
  /// Returns Entry::outage for an entry that this member is about to append.
  Duration declare(const wire::Entry& entry);

 private:
  Duration shortest() const;
  /// The time up to which the group has served, or has declared that it did not.
  WallTime start() const;
  void accounted_to(WallTime time);
  bool undeclared() const;
  bool idle() const;
  void advance();

  Core& core_;
  bool enabled_ = false;
  bool available_ = true;
  bool followed_ = false;
  bool was_idle_ = false;
  Now previous_{{}, {}, false};          ///< The log's time at the end of the previous step.
  Slot declared_in_;                     ///< The latest entry that declares an outage.
  WallTime declared_;                    ///< Replaces Core::served until that entry is committed.
  WallTime began_;                       ///< The start of an outage that continues after it was declared.
  TimePoint distrust_until_ = kLongAgo;  ///< Until then, the leader's heartbeats do not show that it serves.
  Duration retracted_{};
};

}  // namespace gavel::order
