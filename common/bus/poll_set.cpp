#include "common/bus/poll_set.hpp"

#include <poll.h>
#include <sys/syscall.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <cstdint>
#include <ctime>

#include "common/base/check.hpp"
#include "common/bus/clock.hpp"

namespace gavel::bus {
namespace {

/// Taken from the kernel at once; the rest of them comes with the next wait().
constexpr std::size_t kMostEvents = 64;

timespec until(TimePoint deadline) {
  if (deadline == kLongAgo) return {0, 0};
  const Duration left = std::clamp(deadline - steady_now(), Duration(0), Duration(std::chrono::hours(24)));
  const auto seconds = std::chrono::duration_cast<std::chrono::seconds>(left);
  return {static_cast<time_t>(seconds.count()), static_cast<long>(std::chrono::nanoseconds(left - seconds).count())};
}

/// Linux before 5.11 has no epoll_pwait2, and some containers refuse what they do not know. There ppoll, which counts
/// in nanoseconds too, sleeps on the epoll descriptor, for one more system call.
int wait_in_two_steps(int epoll, const timespec& timeout, std::span<epoll_event> room) {
  pollfd whole{epoll, POLLIN, 0};
  const int ready = ::ppoll(&whole, 1, &timeout, nullptr);
  return ready <= 0 ? ready : ::epoll_wait(epoll, room.data(), static_cast<int>(room.size()), 0);
}

int wait_for_events(int epoll, const timespec& timeout, std::span<epoll_event> room) {
#ifdef SYS_epoll_pwait2
  static std::atomic<bool> in_one_step{true};
  if (in_one_step.load(std::memory_order_relaxed)) {
    // glibc has a wrapper only from 2.35 on. The kernel expects two 64-bit numbers on every architecture.
    const std::array<std::int64_t, 2> time{timeout.tv_sec, timeout.tv_nsec};
    const long count = ::syscall(SYS_epoll_pwait2, epoll, room.data(), room.size(), time.data(), nullptr, 0UL);
    if (count >= 0 || (errno != ENOSYS && errno != EPERM)) return static_cast<int>(count);
    in_one_step = false;
  }
#endif
  return wait_in_two_steps(epoll, timeout, room);
}

}  // namespace

std::span<const epoll_event> wait_on(int epoll, TimePoint deadline, std::span<epoll_event> room) {
  const int count = wait_for_events(epoll, until(deadline), room);
  GAVEL_CHECK(count >= 0 || errno == EINTR, "an epoll descriptor can be waited on");
  return room.first(static_cast<std::size_t>(std::max(count, 0)));
}

PollSet::PollSet() : epoll_(::epoll_create1(EPOLL_CLOEXEC)), events_(kMostEvents) {
  GAVEL_CHECK(epoll_ >= 0, "the kernel gives an epoll descriptor");
}

PollSet::~PollSet() { ::close(epoll_); }

void PollSet::add(int fd) {
  epoll_event event{};
  event.events = EPOLLIN;
  event.data.fd = fd;
  if (::epoll_ctl(epoll_, EPOLL_CTL_ADD, fd, &event) == 0 || errno == EEXIST) return;
  GAVEL_CHECK(errno == EPERM, "a descriptor can be waited for, or is a file's");
  always_.insert(fd);
}

void PollSet::remove(int fd) {
  if (always_.erase(fd) == 0) ::epoll_ctl(epoll_, EPOLL_CTL_DEL, fd, nullptr);
}

void PollSet::wait(TimePoint deadline) {
  ready_.assign(always_.begin(), always_.end());
  for (const auto& event : wait_on(epoll_, ready_.empty() ? deadline : kLongAgo, events_))
    ready_.push_back(event.data.fd);
}

}  // namespace gavel::bus
