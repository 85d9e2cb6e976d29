#include "tools/bench/peers/service.hpp"

#include <sched.h>

#include <fstream>

#include "client/print/failure.hpp"
#include "common/bus/scheduling.hpp"
#include "common/group/client_policy.hpp"
#include "tools/bench/cluster/waiting.hpp"
#include "tools/bench/load/measure.hpp"

namespace gavel::peers {
namespace {

constexpr std::size_t kWindow = 32;  // As in the installed client, so 512 in flight need 16 connections.
/// The founder can hand its leadership over, three seconds after the others have joined.
constexpr Duration kUntilSettled = 4s;

class ServiceWrites final : public bench::Work {
 public:
  Request next(std::size_t /*client*/) override {
    Bytes command = "set " + std::to_string(sent_++ % kStoreKeys) + ' ';
    command.append(kValueSize, 'v');
    return {group::kServedGroup, std::move(command)};
  }

  bench::Judged judge(std::size_t /*client*/, const client::Outcome& outcome) override {
    if (outcome.body == "ok") return bench::Judged::accepted;
    failure = "a write to the example service failed: " + outcome.message + outcome.body;
    return bench::Judged::failed;
  }

  std::string failure;

 private:
  std::uint64_t sent_ = 0;
};

/// The address in the first member's last line about the leader, or an empty string.
std::string logged_leader(const ClusterNodes& members) {
  constexpr std::string_view kPrefix = ": the leader is ";
  std::ifstream log(members.log_of(0));
  std::string leader;
  for (std::string line; std::getline(log, line);) {
    if (const auto at = line.find(kPrefix); at != std::string::npos) leader = line.substr(at + kPrefix.size());
    if (line.ends_with(": this member has no leader")) leader.clear();
  }
  return leader;
}

bench::CrowdOptions start_members(ClusterNodes& members, const std::string& program, std::size_t in_flight) {
  auto addresses = bench::free_member_addresses();
  for (std::size_t i = 0; i < kNodes; ++i) {
    std::vector<std::string> command{
        program,     "run",        "--data",   members.folder().path() + "/" + std::to_string(i),
        "--address", addresses[i], "--members"};
    command.insert(command.end(), addresses.begin(), addresses.end());
    members.start(std::move(command));
  }
  const auto has_leader = [&members] { return !logged_leader(members).empty(); };
  members.wait_until_ready(1min, has_leader);
  bench::pause_for(kUntilSettled);
  members.wait_until_ready(1min, has_leader);
  if (in_flight == 1) addresses = {logged_leader(members)};  // As the node's single bids do.
  for (std::string& address : addresses) address.insert(0, "tcp://");
  return {.cluster = "group", .gateways = addresses, .clients = (in_flight + kWindow - 1) / kWindow, .window = kWindow};
}

}  // namespace

bench::Measured measure_service(const std::string& program, const Place& place, const Load& load) {
  bus::prefer_throughput();  // As gavel-bench does.
  ClusterNodes members("the example service", place);
  const bench::CrowdOptions crowd = start_members(members, program, load.in_flight);
  const bench::LoadOptions options{.in_flight = load.in_flight,
                                   .share = kWindow,
                                   .warm_up = load.warm_up,
                                   .length = load.measured,
                                   .connects_first = false};
  ServiceWrites writes;
  auto measured = bench::measure(crowd, options, writes, members.pids());
  const sched_param usual{};
  ::sched_setscheduler(0, SCHED_OTHER, &usual);  // A peer that starts later must not inherit Gavel's policy.
  members.pids();                                // This throws if a member has exited.
  if (!writes.failure.empty()) cli::fail_with(cli::Exit::internal, writes.failure);
  if (measured.load.latencies.empty()) cli::fail_with(cli::Exit::internal, "no request was answered in that time");
  return measured;
}

}  // namespace gavel::peers
