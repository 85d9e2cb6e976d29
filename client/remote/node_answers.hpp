// Asks every node of the cluster for itself: each over a connection of its own, all at the same time, so that one that
// is stopped costs no more than the timeout, and one that is known to be dead next to nothing.
#pragma once

#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "client/remote/cluster.hpp"

namespace gavel::cli {

/// A node as the directory has it, and what it said itself, if it did.
struct NodeAnswer {
  directory::NodeRecord node;
  std::optional<wire::StatusReport> report;
  /// Why there is no report.
  ClusterError silence;
  /// There is no report, but its port accepts connections: the process exists, and is stopped or blocked.
  bool hung = false;
  /// There is no report, because a node with another uid responded at its address.
  bool address_taken = false;
  /// Set if the node responded only at an endpoint other than the one that it advertises.
  std::string reached_at = {};
  /// There is no report, because the node runs without this client's key, as during a key rotation.
  bool lacks_key = false;
};

/// The node responded, and is not a member of the cluster.
bool is_joining(const NodeAnswer& one);

/// What the node at the other end says of itself.
ClusterResult<wire::StatusReport> report_of(Connection& connection);

/// All nodes that the directory lists, by name; all that the gateway knows while the directory lists none.
ClusterResult<std::vector<NodeAnswer>> ask_nodes(Cluster& cluster);
/// The same of these; of all that the gateway knows if there are none.
std::vector<NodeAnswer> ask_nodes(Cluster& cluster, std::vector<directory::NodeRecord> nodes);

/// Asks at the other endpoints that are known: those of --node, and those of nodes that wait to join. It completes
/// the entries of `nodes` that did not respond, and returns the responding nodes that are not among them.
std::vector<NodeAnswer> ask_elsewhere(Cluster& cluster, std::vector<NodeAnswer>& nodes);

/// Sets NodeAnswer::hung and NodeAnswer::lacks_key.
void find_hung_nodes(const Settings& settings, std::vector<NodeAnswer>& nodes);

/// Runs `ask` with each index from 0 to `count` - 1, at the same time.
void at_once(std::size_t count, const std::function<void(std::size_t)>& ask);

/// Calls that go to one node are not worth waiting for longer than this.
Settings settings_for_one_node(const Settings& settings);

}  // namespace gavel::cli
