// A token bucket, stored as one timestamp. It refills at a rate per second, and holds at most kSaved of unused time.
#pragma once

#include <algorithm>
#include <cstdint>

#include "common/base/time.hpp"

namespace gavel {

class Allowance {
 public:
  static constexpr Duration kSaved = 5s;

  bool is_spent(TimePoint at) const { return paid_until_ >= at + kSaved; }
  /// Whether the bucket is full.
  bool is_whole(TimePoint at) const { return paid_until_ <= at; }
  /// A rate of 0 means unlimited.
  void spend(TimePoint at, std::size_t amount, std::uint32_t rate) {
    if (rate != 0) paid_until_ = std::max(paid_until_, at) + Duration(1s) * static_cast<std::int64_t>(amount) / rate;
  }

 private:
  TimePoint paid_until_ = kLongAgo;
};

}  // namespace gavel
