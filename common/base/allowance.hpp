// So much a second, and what was not used of the last few seconds at once: a token bucket in one number.
#pragma once

#include <algorithm>
#include <cstdint>

#include "common/base/time.hpp"

namespace gavel {

class Allowance {
 public:
  static constexpr Duration kSaved = 5s;

  bool is_spent(TimePoint at) const { return paid_until_ >= at + kSaved; }
  /// As if it had never been used.
  bool is_whole(TimePoint at) const { return paid_until_ <= at; }
  /// A rate of 0 has no bound.
  void spend(TimePoint at, std::size_t amount, std::uint32_t rate) {
    if (rate != 0) paid_until_ = std::max(paid_until_, at) + Duration(1s) * static_cast<std::int64_t>(amount) / rate;
  }

 private:
  TimePoint paid_until_ = kLongAgo;
};

}  // namespace gavel
