// Decides when a member of an idle group may slow its heartbeats (PROTOCOL.md §2, "Rest"). The member first announces
// the longer interval at the normal rate, so that no peer misses it. Safety does not depend on this.
#pragma once

#include <algorithm>

#include "common/order/options.hpp"
#include "common/wire/order_messages.hpp"

namespace gavel::order {

class Rest {
 public:
  explicit Rest(const Options& options) : options_(options) {}

  /// How long a heartbeat stays fresh. Three intervals allow for the loss of two heartbeats.
  static Duration credit(const wire::Beat& beat) { return 3 * std::clamp<Duration>(beat.rest, 0s, 10s); }

  void allow(Duration pace) { pace_ = pace > options_.heartbeat ? pace : Duration{}; }
  bool allowed() const { return pace_ > Duration{}; }
  /// Call this when the member has done work, or has work pending.
  void busy(TimePoint now) { busy_at_ = now; }
  /// Call this when another member is awake, and so expects heartbeats at the normal rate.
  void watched(TimePoint now) { watched_at_ = now; }

  /// The value for Beat::rest. It is 0 until the member has been idle for one resting interval.
  Duration announced(TimePoint now) const { return now - busy_at_ >= pace_ ? pace_ : Duration{}; }
  /// Call this for each heartbeat. Returns the time until the next one.
  Duration beat(TimePoint now) {
    resting_ = allowed() && now - std::max(busy_at_ + pace_, watched_at_) >= options_.suspicion;
    if (!resting_) return options_.heartbeat;
    // Align to a multiple of the interval, so that all groups of a node send their heartbeats together.
    return options_.heartbeat + pace_ - (now.time_since_epoch() + options_.heartbeat) % pace_;
  }
  /// Changes only in beat().
  bool resting() const { return resting_; }

 private:
  const Options& options_;
  Duration pace_{};
  TimePoint busy_at_ = kLongAgo;
  TimePoint watched_at_ = kLongAgo;
  bool resting_ = false;
};

}  // namespace gavel::order
