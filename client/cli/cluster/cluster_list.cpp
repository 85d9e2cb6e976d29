#include "client/cli/cluster/cluster_list.hpp"

#include <iostream>
#include <utility>

#include "client/cli/cluster/narrow_output.hpp"
#include "client/print/failure.hpp"
#include "client/print/times.hpp"
#include "client/remote/beacon_search.hpp"
#include "client/remote/interrupts.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/endpoint.hpp"
#include "common/wire/any_cluster.hpp"
#include "common/wire/key_messages.hpp"

namespace gavel::cli {
namespace {

using ClustersByIdentity = std::map<std::pair<std::string, ClusterId>, ListedCluster>;

/// Anyone can send a beacon, so the list is bounded and its texts are checked.
void list_beacon(ClustersByIdentity& clusters, BytesView datagram) {
  constexpr std::size_t kMostListed = 256;
  const auto beacon = wire::beacon_of_any_cluster(datagram);
  if (!beacon || !beacon->node.member || !beacon->cluster_id || !wire::checked_cluster_name(beacon->cluster)) return;
  const auto address = bus::parse_endpoint(beacon->node.client);
  const std::pair identity(beacon->cluster, beacon->cluster_id);
  if (!address || (clusters.size() >= kMostListed && !clusters.contains(identity))) return;
  ListedCluster& listed = clusters[identity];
  listed.name = beacon->cluster;
  listed.id = beacon->cluster_id;
  const auto introduction = wire::signed_introduction_in(beacon->node);
  listed.requires_key = listed.requires_key || introduction.requires_key;
  for (const auto& proof : introduction.proofs)
    if (listed.fingerprints.size() < kMostListed) listed.fingerprints.insert(proof.key);
  if (listed.nodes.size() < kMostListed) listed.nodes[bus::to_text(*address)] = harmless(beacon->node.name);
}

std::string listed_nodes_cell(const Row& nodes) {
  std::vector<std::string> words;
  for (const Row& node : nodes) words.push_back(cell(node.at("node")) + " at " + cell(node.at("address")));
  return joined(words);
}

/// In a terminal, three nodes in one cell would wrap.
std::vector<Row> one_row_for_each_node(const std::vector<Row>& clusters) {
  std::vector<Row> rows;
  for (const Row& cluster : clusters)
    for (Row row = cluster; const Row& node : cluster.at("nodes")) {
      row["nodes"] = Row::array({node});
      rows.push_back(std::exchange(row, Row::object()));
    }
  return rows;
}

}  // namespace

std::vector<ListedCluster> listen_for_clusters(const Settings& settings, Duration duration) {
  BeaconSearch search(settings);
  if (!search.problem().empty()) fail_with(Exit::no_quorum, "cannot listen for beacons: " + search.problem());
  std::cerr << "gavel: listening for clusters for " << print(duration) << '\n';
  ClustersByIdentity found;
  for (const TimePoint until = bus::steady_now() + duration; bus::steady_now() < until;) {
    search.wait();
    if (interrupted()) fail_with(Exit::interrupted, "");
    search.receive([&found](BytesView datagram, const std::string& /*from*/) { list_beacon(found, datagram); });
  }
  if (found.empty())
    fail_with(Exit::no_quorum,
              "found no cluster at " + joined(search.addresses()) +
                  ". Check that a node is running, and that your firewall allows that UDP port. If your "
                  "network drops broadcasts, add --node HOST:7400");
  std::vector<ListedCluster> clusters;
  for (auto& entry : found) clusters.push_back(std::move(entry.second));
  return clusters;
}

void print_cluster_list(Output output, const std::vector<ListedCluster>& clusters) {
  Section section{"clusters",
                  {{"number", "#"},
                   {"cluster", "CLUSTER"},
                   {"id", "ID"},
                   {"requires_key", "KEY"},
                   {"nodes", "NODES", listed_nodes_cell}},
                  {},
                  ""};
  for (const ListedCluster& listed : clusters) {
    Row nodes = Row::array();
    for (const auto& [address, name] : listed.nodes) nodes.push_back({{"node", name}, {"address", address}});
    section.rows.push_back({{"number", section.rows.size() + 1},
                            {"cluster", listed.name},
                            {"id", hex(listed.id.value)},
                            {"requires_key", listed.requires_key},
                            {"nodes", nodes}});
  }
  if (output.for_people() && output_width() != 0) section.rows = one_row_for_each_node(section.rows);
  output.list(section);
}

}  // namespace gavel::cli
