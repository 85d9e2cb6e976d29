#include "client/remote/node_answers.hpp"

#include <netdb.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <set>
#include <thread>

#include "client/remote/pass.hpp"
#include "common/bus/endpoint.hpp"

namespace gavel::cli {
namespace {

/// It may have come back a moment ago.
constexpr Duration kToTheDead = 150ms;
/// A report comes from another machine, so the number of endpoints that it can add is bounded.
constexpr std::size_t kMostOtherEndpoints = 32;

/// The kernel accepts connections for a process that is stopped or blocked, but not for one that has exited.
bool accepts_connections(const std::string& endpoint, int port_offset = 0) {
  const auto address = bus::parse_endpoint(endpoint);
  if (!address) return false;
  addrinfo wanted{};
  wanted.ai_flags = AI_NUMERICHOST | AI_NUMERICSERV;
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(address->host.c_str(), std::to_string(address->port + port_offset).c_str(), &wanted, &found) != 0)
    return false;
  pollfd socket{::socket(found->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0), POLLOUT, 0};
  const bool begun =
      socket.fd >= 0 && (::connect(socket.fd, found->ai_addr, found->ai_addrlen) == 0 || errno == EINPROGRESS);
  ::freeaddrinfo(found);
  const auto patience = static_cast<int>((kToTheDead + measured_round_trip()) / 1ms);
  bool accepted = begun && ::poll(&socket, 1, patience) == 1 && socket.revents == POLLOUT;
  // A proxy in front of a process that has exited accepts the connection, and then closes it.
  socket.events = POLLRDHUP;
  accepted = accepted && ::poll(&socket, 1, patience) == 0;
  if (socket.fd >= 0) ::close(socket.fd);
  return accepted;
}

}  // namespace

void at_once(std::size_t count, const std::function<void(std::size_t)>& ask) {
  constexpr std::size_t kThreads = 16;
  for (std::size_t first = 0; first < count; first += kThreads) {
    std::vector<std::thread> threads;
    for (std::size_t i = first; i < std::min(count, first + kThreads); ++i) threads.emplace_back(ask, i);
    for (std::thread& thread : threads) thread.join();
  }
}

Settings settings_for_one_node(const Settings& settings) {
  Settings patient = settings;
  patient.timeout = std::min<Duration>(settings.timeout, 1s);
  return patient;
}

ClusterResult<wire::StatusReport> report_of(Connection& connection) {
  const auto outcome = connection.status();
  if (auto error = error_in(outcome)) return fail(*error);
  auto report = wire::decode<wire::StatusReport>(outcome.body);
  if (!report) return fail(ErrorKind::internal, std::move(report.error().message));
  return *std::move(report);
}

ClusterResult<std::vector<NodeAnswer>> ask_nodes(Cluster& cluster) {
  return cluster.nodes().map([&](auto nodes) { return ask_nodes(cluster, std::move(nodes)); });
}

std::vector<NodeAnswer> ask_nodes(Cluster& cluster, std::vector<directory::NodeRecord> nodes) {
  std::vector<NodeAnswer> all;
  for (auto& node : nodes) all.push_back({std::move(node), {}, {}});
  if (all.empty()) {
    for (const std::string& endpoint : cluster.connection().client().known_gateways()) {
      NodeAnswer unlisted;
      unlisted.node.endpoints.client = endpoint;
      all.push_back(std::move(unlisted));
    }
  }
  at_once(all.size(), [&](std::size_t i) {
    Settings settings = settings_for_one_node(cluster.settings());
    if (all[i].node.life != directory::Life::up) settings.timeout = std::min<Duration>(settings.timeout, kToTheDead);
    Connection connection(settings, all[i].node.endpoints.client);
    auto report = report_of(connection);
    const bool responded = static_cast<bool>(report);
    if (report && all[i].node.uid && report->node != all[i].node.uid)
      report = fail(ErrorKind::unavailable, "a different node now uses its address");
    if (report)
      all[i].report = *std::move(report);
    else
      all[i].silence = std::move(report.error());
    all[i].address_taken = responded && !all[i].report;
  });
  for (NodeAnswer& one : all) {
    if (!one.node.name.empty() || !one.report) continue;
    one.node.name = one.report->name;
    one.node.uid = one.report->node;
  }
  std::sort(all.begin(), all.end(), [](const NodeAnswer& a, const NodeAnswer& b) {
    return std::pair(a.node.name, a.node.uid) < std::pair(b.node.name, b.node.uid);
  });
  return all;
}

bool is_joining(const NodeAnswer& one) {
  return one.report && std::ranges::none_of(one.report->groups, [&](const wire::GroupStatus& status) {
           return status.group == kDirectoryGroup && status.config.is_member(one.report->node);
         });
}

std::vector<NodeAnswer> ask_elsewhere(Cluster& cluster, std::vector<NodeAnswer>& nodes) {
  std::set<std::string> endpoints;
  for (const std::string& typed : cluster.settings().nodes)
    if (const auto addresses = addresses_of_node(typed))
      for (const bus::Address& address : *addresses) endpoints.insert(bus::to_endpoint(address));
  for (const NodeAnswer& one : nodes)
    if (one.report)
      for (const std::string& endpoint : one.report->joining)
        if (endpoints.size() < kMostOtherEndpoints && bus::parse_endpoint(endpoint)) endpoints.insert(endpoint);
  for (const NodeAnswer& one : nodes) endpoints.erase(one.node.endpoints.client);
  for (const NodeAnswer& one : nodes)
    if (one.address_taken) endpoints.insert(one.node.endpoints.client);
  if (endpoints.empty()) return {};

  std::vector<directory::NodeRecord> records;
  for (const std::string& endpoint : endpoints) records.emplace_back().endpoints.client = endpoint;
  std::vector<NodeAnswer> others;
  for (NodeAnswer& other : ask_nodes(cluster, std::move(records))) {
    const auto same = [&](const NodeAnswer& one) { return one.node.uid == other.node.uid; };
    if (!other.report || std::ranges::any_of(others, same)) continue;
    const auto listed = std::ranges::find_if(nodes, same);
    if (listed == nodes.end()) {
      others.push_back(std::move(other));
    } else if (!listed->report) {
      listed->report = std::move(other.report);
      listed->reached_at = other.node.endpoints.client;
    }
  }
  return others;
}

void find_hung_nodes(const Settings& settings, std::vector<NodeAnswer>& nodes) {
  const auto pass = pass_for(settings);
  at_once(nodes.size(), [&](std::size_t i) {
    NodeAnswer& one = nodes[i];
    one.hung = !one.report && !one.address_taken && one.silence.kind == ErrorKind::unavailable &&
               accepts_connections(one.node.endpoints.client);
    // Each key has its own port, on which only a node with that key listens.
    one.lacks_key = one.hung && pass && !accepts_connections(one.node.endpoints.client, pass->door);
    if (one.lacks_key) one.hung = false;
  });
}

}  // namespace gavel::cli
