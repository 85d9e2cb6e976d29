#include "tools/bench/runs/pool.hpp"

#include <thread>

#include "common/bus/clock.hpp"
#include "tools/bench/cluster/status.hpp"
#include "tools/bench/cluster/waiting.hpp"
#include "tools/bench/runs/idle.hpp"

namespace gavel::bench {
namespace {

struct PoolSample {
  TimePoint at;
  wire::StatusReport report;

  double counter(std::string_view name) const {
    const auto found = std::ranges::find(report.counters, name, &wire::Counter::name);
    return found == report.counters.end() ? 0 : static_cast<double>(found->value);
  }
  const wire::GroupStatus& metadata() const {
    const auto found = std::ranges::find(report.groups, kDirectoryGroup, &wire::GroupStatus::group);
    if (found == report.groups.end()) cli::fail_with(cli::Exit::internal, report.name + " has no metadata group");
    return *found;
  }
};

PoolSample sample_node(Target& target, std::size_t node) {
  cli::Connection connection(target.settings(), target.own()->endpoint(node));
  auto report = status_of(connection);
  stop_if_interrupted();
  if (!report)
    cli::fail_with(cli::Exit::no_quorum,
                   "cannot read the status of n" + std::to_string(node + 1) + ": " + report.error().message);
  return {bus::steady_now(), *std::move(report)};
}

void wait_until_following(Target& target, std::size_t node) {
  const TimePoint give_up = bus::steady_now() + 30s;
  while (bus::steady_now() < give_up) {
    std::this_thread::sleep_for(100ms);
    const auto sample = sample_node(target, node);
    if (sample.metadata().leader && sample.metadata().config.is_member(sample.report.node)) return;
  }
  cli::fail_with(
      cli::Exit::no_quorum,
      "n" + std::to_string(node + 1) + " did not join in time; if the machine is overloaded, choose smaller --sizes");
}

}  // namespace

void grow_pool(Target& target, std::size_t nodes) {
  while (target.own()->size() < nodes) {
    target.own()->add_node();
    wait_until_following(target, target.own()->size() - 1);
  }
}

PoolCost measure_pool(Target& target, Duration settle, Duration length) {
  measure_idle(target, {}, settle);
  std::vector<PoolSample> before;
  for (std::size_t node = 0; node < target.own()->size(); ++node) before.push_back(sample_node(target, node));
  const auto use = measure_idle(target, {}, length);
  PoolCost cost;
  for (std::size_t node = 0; node < before.size(); ++node) {
    const auto after = sample_node(target, node);
    const auto rate = [&](std::string_view name) {
      return (after.counter(name) - before[node].counter(name)) /
             std::chrono::duration<double>(after.at - before[node].at).count();
    };
    const auto add = [&](NodeCost& mean, std::size_t nodes) {
      const auto count = static_cast<double>(nodes);
      mean.cpu_ms += 10 * use[node].cpu_percent / count;
      mean.messages += rate("bus_received") / count;
      mean.beacons += rate("beacons") / count;
    };
    add(cost.all, 1);
    const auto& group = after.metadata();
    if (group.role == wire::Role::leader)
      add(cost.leader, 1);
    else if (group.config.is_voter(after.report.node))
      add(cost.voter, group.config.voters.size() - 1);
    else
      add(cost.learner, group.config.learners.size());
  }
  return cost;
}

Duration measure_metadata_failover(Target& target) {
  OwnCluster& own = *target.own();
  const auto leader = own.find(target.leader_of(kDirectoryGroup, "the metadata group").name);
  if (!leader) cli::fail_with(cli::Exit::internal, "the metadata leader is not a node of this cluster");
  cli::Connection connection(target.settings(), own.endpoint(own.size() - 1));
  const auto commit = [&] {
    if (const auto outcome = connection.mark(kDirectoryGroup); outcome.kind != client::OutcomeKind::ok)
      cli::fail_with(cli::Exit::no_quorum, "the metadata group did not commit an entry: " + outcome.message);
  };
  commit();
  std::this_thread::sleep_for(2s);  // All nodes finish writing that entry, and connecting to the previous victim.
  const TimePoint signalled = bus::steady_now();
  own.kill(*leader);
  commit();
  const Duration gap = bus::steady_now() - signalled;
  own.restart(*leader);
  wait_until_following(target, *leader);
  return gap;
}

}  // namespace gavel::bench
