// When a member of an idle group may beat seldom (PROTOCOL.md §2, "Rest"). It is awake; then says that it will rest, at
// the usual pace, so that nobody misses it; then rests. Nothing that is safe depends on this.
#pragma once

#include <algorithm>

#include "common/order/options.hpp"
#include "common/wire/order_messages.hpp"

namespace gavel::order {

class Rest {
 public:
  explicit Rest(const Options& options) : options_(options) {}

  /// How long after it came a beat counts as just heard: two more may be lost.
  static Duration credit(const wire::Beat& beat) { return 3 * std::clamp<Duration>(beat.rest, 0s, 10s); }

  void allow(Duration pace) { pace_ = pace > options_.heartbeat ? pace : Duration{}; }
  bool allowed() const { return pace_ > Duration{}; }
  /// Something happened to this member, or waits.
  void busy(TimePoint now) { busy_at_ = now; }
  /// Another member is awake, and wants to hear this one.
  void watched(TimePoint now) { watched_at_ = now; }

  /// For Beat::rest.
  Duration announced(TimePoint now) const { return now - busy_at_ >= pace_ ? pace_ : Duration{}; }
  /// A beat is due: the time until the next.
  Duration beat(TimePoint now) {
    resting_ = allowed() && now - std::max(busy_at_ + pace_, watched_at_) >= options_.suspicion;
    if (!resting_) return options_.heartbeat;
    // At a multiple of the pace, so that all groups of a node beat together.
    return options_.heartbeat + pace_ - (now.time_since_epoch() + options_.heartbeat) % pace_;
  }
  /// As of its last beat.
  bool resting() const { return resting_; }

 private:
  const Options& options_;
  Duration pace_{};
  TimePoint busy_at_ = kLongAgo;
  TimePoint watched_at_ = kLongAgo;
  bool resting_ = false;
};

}  // namespace gavel::order
