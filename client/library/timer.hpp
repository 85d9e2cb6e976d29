// A descriptor that becomes readable at a given time, so that an event loop wakes for a client's timeouts.
#pragma once

#include <sys/timerfd.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <chrono>
#include <system_error>
#include <utility>

#include "common/bus/clock.hpp"

namespace gavel::group {

class Timer {
 public:
  Timer() {
    if (fd_ < 0) throw std::system_error(errno, std::generic_category(), "cannot create the client's timer");
  }
  ~Timer() { ::close(fd_); }
  Timer(const Timer&) = delete;
  Timer& operator=(const Timer&) = delete;

  int fd() const { return fd_; }

  /// The descriptor is readable from `at` until another time is set.
  void set(TimePoint at) {
    if (std::exchange(at_, at) == at) return;
    itimerspec due{};  // Zero disarms the timer.
    if (at != kNever) {
      const TimePoint now = bus::steady_now();
      const auto wait = std::chrono::nanoseconds(std::max(at, now) - now).count() + 1;
      due.it_value = {.tv_sec = wait / std::nano::den, .tv_nsec = wait % std::nano::den};
    }
    ::timerfd_settime(fd_, 0, &due, nullptr);
  }

 private:
  const int fd_ = ::timerfd_create(CLOCK_MONOTONIC, TFD_CLOEXEC | TFD_NONBLOCK);
  TimePoint at_ = kNever;
};

}  // namespace gavel::group
