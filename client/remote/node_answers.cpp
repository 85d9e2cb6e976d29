#include "client/remote/node_answers.hpp"

#include <algorithm>
#include <thread>

namespace gavel::cli {
namespace {

/// It may have come back a moment ago.
constexpr Duration kToTheDead = 150ms;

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
    if (report && all[i].node.uid && report->node != all[i].node.uid)
      report = fail(ErrorKind::unavailable, "a different node now uses its address");
    if (report)
      all[i].report = *std::move(report);
    else
      all[i].silence = std::move(report.error());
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

}  // namespace gavel::cli
