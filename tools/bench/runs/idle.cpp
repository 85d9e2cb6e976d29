#include "tools/bench/runs/idle.hpp"

#include "common/bus/clock.hpp"
#include "tools/bench/cluster/usage.hpp"
#include "tools/bench/cluster/waiting.hpp"

namespace gavel::bench {

std::vector<IdleNode> measure_idle(Target& target, Duration settle, Duration length) {
  const auto processes = target.required_pids();
  pause_for(settle);
  std::vector<std::chrono::nanoseconds> before;
  for (const pid_t process : processes) before.push_back(processor_time(process));
  const TimePoint begun = bus::steady_now();
  pause_for(length);
  const auto took = static_cast<double>((bus::steady_now() - begun).count()) * 1e3;
  std::vector<IdleNode> nodes;
  for (std::size_t i = 0; i < processes.size(); ++i) {
    const auto used = processor_time(processes[i]) - before[i];
    nodes.push_back(
        {100 * static_cast<double>(used.count()) / took, static_cast<double>(resident_bytes(processes[i])) / 1e6});
  }
  return nodes;
}

}  // namespace gavel::bench
