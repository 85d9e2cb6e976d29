// Measures how long a state machine's digest takes, so that a replica can call a slow one less often and tolerate the
// pause (PROTOCOL.md §8, "Slow digests").
#pragma once

#include <algorithm>
#include <bit>
#include <cstdint>
#include <functional>
#include <utility>

#include "common/order/options.hpp"

namespace gavel::order {

/// Reads the host's steady clock in the middle of a step.
using Stopwatch = std::function<TimePoint()>;

class DigestTimer {
 public:
  /// Without a stopwatch, every digest counts as free.
  DigestTimer(const Options& options, Stopwatch stopwatch) : options_(options), stopwatch_(std::move(stopwatch)) {}

  bool enabled() const { return stopwatch_ != nullptr; }

  template <class Compute>
  auto measure(Compute compute) {
    if (!enabled()) return compute();
    const TimePoint start = stopwatch_();
    const auto digest = compute();
    const Duration time = stopwatch_() - start;
    spent_ += time;
    cost_ = std::min(time, kLongestCost);
    return digest;
  }

  /// The time between two digests. It is `digest_period` times a power of two, so members that measure different costs
  /// still share the log indexes of the slowest one.
  Duration period() const {
    if (!is_slow()) return options_.digest_period;
    const auto periods = static_cast<std::uint64_t>(kCostsPerPeriod * cost_ / options_.digest_period);
    return options_.digest_period * static_cast<std::int64_t>(std::bit_ceil(periods + 1));
  }
  bool is_slow() const {
    return options_.digest_period > Duration{} && kCostsPerPeriod * cost_ > options_.digest_period;
  }
  /// How long the next digest will delay a heartbeat. It is 0 if that is too short to matter.
  Duration pause() const { return if_noticeable(cost_); }
  /// The same for all digests since the last call.
  Duration take_pause() { return if_noticeable(std::exchange(spent_, {})); }

 private:
  /// Digests take at most 2% of a busy member's time.
  static constexpr int kCostsPerPeriod = 50;
  /// A process that was suspended during a digest must not stop comparing for days.
  static constexpr Duration kLongestCost = 10s;

  Duration if_noticeable(Duration time) const { return 2 * time > options_.heartbeat ? time : Duration{}; }

  const Options& options_;
  Stopwatch stopwatch_;
  Duration cost_{};
  Duration spent_{};
};

}  // namespace gavel::order
