#include "tools/bench/peers/service.hpp"

#include <algorithm>
#include <deque>
#include <fstream>

#include "client/print/failure.hpp"
#include "common/bus/bus.hpp"
#include "common/bus/scheduling.hpp"
#include "common/group/client_policy.hpp"
#include "tools/bench/cluster/usage.hpp"
#include "tools/bench/load/crowd.hpp"
#include "tools/bench/peers/cluster_nodes.hpp"
#include "tools/bench/peers/waiting.hpp"

namespace gavel::peers {
namespace {

constexpr std::size_t kWindow = 32;  // As in the installed client, so 512 in flight need 16 connections.
constexpr std::uint64_t kServiceKeys = 10'000;
/// The founder can hand its leadership over, three seconds after the others have joined.
constexpr Duration kUntilSettled = 4s;

/// Each has three consecutive free ports.
std::vector<std::string> member_addresses() {
  std::vector<std::unique_ptr<bus::Bus>> taken;
  std::vector<std::string> addresses;
  for (std::size_t i = 0; i < kNodes; ++i) {
    bus::BusOptions options;
    options.self = {i + 1};
    options.incarnation = {1};
    options.beacon.enabled = false;
    auto opened = bus::Bus::open(options);
    if (!opened) cli::fail_with(cli::Exit::internal, opened.error().message);
    const std::string& endpoint = (*opened)->endpoints().client;
    addresses.push_back(endpoint.substr(endpoint.rfind('/') + 1));
    taken.push_back(*std::move(opened));
  }
  return addresses;
}

/// The address in the first member's last line about the leader, or an empty string.
std::string logged_leader(const ClusterNodes& members) {
  constexpr std::string_view kPrefix = "leader: ";
  std::ifstream log(members.log_of(0));
  std::string leader;
  for (std::string line; std::getline(log, line);)
    if (line.starts_with(kPrefix)) leader = line.substr(kPrefix.size());
  return leader == "none" ? "" : leader;
}

bench::CrowdOptions start_members(ClusterNodes& members, const std::string& program, std::size_t in_flight) {
  auto addresses = member_addresses();
  for (std::size_t i = 0; i < kNodes; ++i) {
    std::vector<std::string> command{program, "-", members.folder().path() + "/" + std::to_string(i), addresses[i]};
    command.insert(command.end(), addresses.begin(), addresses.end());
    members.start(std::move(command));
  }
  const auto has_leader = [&members] { return !logged_leader(members).empty(); };
  members.wait_until_ready(1min, has_leader);
  pause_for(kUntilSettled);
  members.wait_until_ready(1min, has_leader);
  if (in_flight == 1) addresses = {logged_leader(members)};  // As the node's single bids do.
  for (std::string& address : addresses) address.insert(0, "tcp://");
  return {.cluster = "group", .gateways = addresses, .clients = (in_flight + kWindow - 1) / kWindow, .window = kWindow};
}

}  // namespace

Measured measure_service(const std::string& program, const Place& place, const Load& load) {
  bus::prefer_throughput();  // As gavel-bench does.
  ClusterNodes members("the example service", place);
  const bench::CrowdOptions options = start_members(members, program, load.in_flight);

  Measured measured;
  bool is_measuring = false;
  std::string failure;
  std::uint64_t sent = 0;
  std::vector<std::deque<std::pair<client::CallId, TimePoint>>> pending(options.clients);
  std::optional<bench::Crowd> crowd;
  const auto write = [&](std::size_t client, TimePoint now) {
    Bytes command = "set " + std::to_string(sent++ % kServiceKeys) + ' ';
    command.resize(kValueSize, 'v');
    pending[client].emplace_back(crowd->command(now, client, group::kServedGroup, std::move(command)), now);
  };
  crowd.emplace(options, [&](std::size_t client, client::CallId call, const client::Outcome& outcome) {
    const TimePoint now = bus::steady_now();
    const auto begun = std::ranges::find(pending[client], call, [](const auto& each) { return each.first; });
    if (is_measuring) measured.latencies.record(now - begun->second);
    pending[client].erase(begun);
    if (outcome.body == "ok") return write(client, now);
    failure = "a write to the example service failed: " + outcome.message + outcome.body;
  });
  const auto run_for = [&](Duration length) {
    for (const TimePoint end = bus::steady_now() + length; bus::steady_now() < end && failure.empty();)
      crowd->turn(end);
    stop_if_interrupted();
    if (!failure.empty()) cli::fail_with(cli::Exit::internal, failure);
  };

  for (std::size_t i = 0; i < load.in_flight; ++i) write(i % options.clients, bus::steady_now());
  run_for(load.warm_up);
  const auto client_cpu = bench::own_processor_time();
  const auto members_cpu = bench::processor_time(members.pids());
  const TimePoint begin = bus::steady_now();
  is_measuring = true;
  run_for(load.measured);
  measured.writes = measured.latencies.count();
  if (measured.writes == 0) cli::fail_with(cli::Exit::internal, "no request was answered in that time");
  const auto for_each_write = [&](auto time) {
    return std::chrono::duration<double, std::micro>(time).count() / static_cast<double>(measured.writes);
  };
  measured.rate = 1e6 / for_each_write(bus::steady_now() - begin);
  measured.client_cpu = for_each_write(bench::own_processor_time() - client_cpu);
  measured.nodes_cpu = for_each_write(bench::processor_time(members.pids()) - members_cpu);
  return measured;
}

}  // namespace gavel::peers
