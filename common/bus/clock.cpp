#include "common/bus/clock.hpp"

#include <sys/random.h>

#include <cerrno>
#include <chrono>
#include <ctime>

#include "common/base/check.hpp"

namespace gavel::bus {

TimePoint steady_now() {
  return TimePoint(std::chrono::duration_cast<Duration>(std::chrono::steady_clock::now().time_since_epoch()));
}

WallTime wall_now() {
  return {std::chrono::duration_cast<Duration>(std::chrono::system_clock::now().time_since_epoch()).count()};
}

Duration time_asleep() {
  timespec since_boot{};
  clock_gettime(CLOCK_BOOTTIME, &since_boot);
  return std::chrono::seconds(since_boot.tv_sec) + Duration(since_boot.tv_nsec / 1000) -
         steady_now().time_since_epoch();
}

namespace {

void fill(void* bytes, std::size_t count) {
  ssize_t got = 0;
  do {
    got = getrandom(bytes, count, 0);
  } while (got < 0 && errno == EINTR);
  GAVEL_CHECK(got == static_cast<ssize_t>(count), "the kernel gives random numbers");
}

}  // namespace

std::uint64_t random_seed() {
  std::uint64_t seed = 0;
  fill(&seed, sizeof seed);
  return seed;
}

Bytes random_bytes(std::size_t count) {
  Bytes bytes(count, '\0');
  fill(bytes.data(), bytes.size());
  return bytes;
}

}  // namespace gavel::bus
