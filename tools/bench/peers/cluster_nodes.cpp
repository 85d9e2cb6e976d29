#include "tools/bench/peers/cluster_nodes.hpp"

#include "client/print/failure.hpp"
#include "common/bus/processors.hpp"
#include "tools/bench/cluster/waiting.hpp"
#include "tools/bench/report/files.hpp"

namespace gavel::peers {

void ClusterNodes::start(std::vector<std::string> command, std::function<bool()> before) {
  if (const auto share = bus::share_of(bus::usable_processors(), children_.size(), kNodes); spread_ && !share.empty())
    before = [set = bus::set_of(share), then = std::move(before)] {
      return ::sched_setaffinity(0, sizeof set, &set) == 0 && (!then || then());
    };
  children_.emplace_back(bench::ProcessOptions{std::move(command), log_of(children_.size()), "", std::move(before)});
}

std::vector<pid_t> ClusterNodes::pids() {
  std::vector<pid_t> all;
  for (std::size_t i = 0; i < children_.size(); ++i) {
    if (!children_[i].alive())
      cli::fail_with(cli::Exit::internal,
                     name_ + ": node " + std::to_string(i + 1) + " ended" + bench::last_lines(log_of(i)));
    all.push_back(children_[i].pid());
  }
  return all;
}

void ClusterNodes::end(Duration grace, int signal) {
  for (bench::Process& child : children_) {
    child.ask_to_end(signal);
    child.kill(grace);
  }
  children_.clear();
}

void ClusterNodes::wait_until_ready(Duration most, const std::function<bool()>& serves) {
  const bool ready = bench::wait_until(most, [&] {
    pids();
    return serves();
  });
  if (!ready)
    cli::fail_with(cli::Exit::internal,
                   name_ + ": the three nodes did not become ready" + bench::last_lines(log_of(0)));
}

}  // namespace gavel::peers
