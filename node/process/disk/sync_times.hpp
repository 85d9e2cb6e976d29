// Decides from the durations of a disk's syncs whether the disk is slow. A stall or a short burst does not count.
#pragma once

#include <algorithm>
#include <array>
#include <cstddef>

#include "common/base/time.hpp"

namespace gavel::node {

class SyncTimes {
 public:
  /// The disk is slow once the median of its latest syncs has been at least kSlow for kLasting. It has recovered when
  /// the median falls below kRecovered. The gap keeps a disk near the limit from flapping.
  static constexpr Duration kSlow = 150ms;
  static constexpr Duration kLasting = 5s;
  static constexpr Duration kRecovered = 100ms;

  void add(TimePoint now, Duration took) {
    latest_.at(count_++ % kWindow) = took;
    auto sorted = latest_;
    std::ranges::sort(sorted);
    median_ = sorted[kWindow / 2];
    above_since_ = median_ >= kSlow ? std::min(above_since_, now) : kNever;
    if (median_ < kRecovered) slow_ = false;
    // An idle disk has few syncs, so its median can stay high for seconds after a burst has ended.
    if (median_ >= kSlow && took >= kSlow && now - above_since_ >= kLasting) slow_ = true;
  }

  /// Returns the median sync time of a slow disk, and otherwise 0.
  Duration slow_sync_time() const { return slow_ ? median_ : Duration{}; }

 private:
  static constexpr std::size_t kWindow = 5;

  std::array<Duration, kWindow> latest_{};
  std::size_t count_ = 0;
  Duration median_{};
  TimePoint above_since_ = kNever;
  bool slow_ = false;
};

}  // namespace gavel::node
