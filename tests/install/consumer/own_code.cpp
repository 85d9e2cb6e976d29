// What a service's own code may do with Gavel's headers and build settings.
#include <chrono>
#include <condition_variable>
#include <mutex>
#include <shared_mutex>

#include "common/base/result.hpp"

/// Uses the names that the examples of 2.0.0 use.
gavel::Result<int> doubled(const gavel::Result<int>& number) {
  if (!number) return tl::unexpected<gavel::Error>(number.error());
  return number.map([](int value) { return 2 * value; });
}

/// This file is compiled with errors for unused results.
void drop_a_result() { doubled(1); }

/// install_and_consume.cmake checks that these waits use the steady clock.
bool wait_briefly(std::condition_variable& changed, std::unique_lock<std::mutex>& lock, std::timed_mutex& exclusive,
                  std::shared_timed_mutex& shared) {
  const std::chrono::milliseconds limit(1);
  return changed.wait_for(lock, limit) == std::cv_status::timeout && exclusive.try_lock_for(limit) &&
         shared.try_lock_shared_for(limit);
}
