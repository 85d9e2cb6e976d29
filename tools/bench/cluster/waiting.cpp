#include "tools/bench/cluster/waiting.hpp"

#include <algorithm>
#include <thread>

#include "client/print/failure.hpp"
#include "client/remote/interrupts.hpp"
#include "common/bus/clock.hpp"

namespace gavel::bench {

void stop_if_interrupted() {
  if (cli::interrupted()) cli::fail_with(cli::Exit::interrupted, "interrupted");
}

bool wait_until(Duration patience, const std::function<bool()>& condition, Duration interval) {
  const TimePoint deadline = bus::steady_now() + patience;
  while (!condition()) {
    stop_if_interrupted();
    const Duration left = deadline - bus::steady_now();
    if (left <= 0s) return false;
    std::this_thread::sleep_for(std::min(left, interval));
  }
  return true;
}

void wait_or_fail(const std::string& what, Duration patience, const std::function<bool()>& condition,
                  Duration interval) {
  if (!wait_until(patience, condition, interval))
    cli::fail_with(cli::Exit::no_quorum, "timed out waiting until " + what);
}

void pause_for(Duration length) {
  wait_until(
      length, [] { return false; }, 100ms);
}

}  // namespace gavel::bench
