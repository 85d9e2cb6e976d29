// Measures how long the machine was suspended, which the steady clock does not count.
#pragma once

#include <algorithm>
#include <utility>

#include "common/bus/clock.hpp"

namespace gavel::bus {

class SleepMeter {
 public:
  /// The time asleep since the last result above zero.
  Duration take() {
    const Duration total = time_asleep();
    return total - counted_ > 100ms ? total - std::exchange(counted_, total) : Duration{};
  }

 private:
  Duration counted_ = std::max(time_asleep(), time_asleep());  // One of the readings may be delayed.
};

}  // namespace gavel::bus
