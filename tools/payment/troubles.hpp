// The faults that are injected now, and when they end.
#pragma once

#include "common/base/time.hpp"
#include "common/wire/payment.hpp"

namespace gavel::payment {

/// The upper limit for both a fault's delay and its duration.
inline constexpr Duration kLongestFault = std::chrono::hours(24);

class Troubles {
 public:
  void set(const SetFaults& faults, TimePoint now) {
    faults_ = faults;
    end_ = faults.length > Duration{} ? now + faults.length : kNever;
  }
  Duration delay(TimePoint now) const { return now < end_ ? faults_.delay : Duration{}; }
  Outage outage(TimePoint now) const { return now < end_ ? faults_.outage : Outage::none; }

 private:
  SetFaults faults_;
  TimePoint end_ = kNever;
};

}  // namespace gavel::payment
