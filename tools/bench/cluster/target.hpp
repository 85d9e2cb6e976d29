// The cluster that is measured: one that was named, or one of this program's own, made for the measurement and gone
// after it. Here are its gateways and processes, and things to put load on.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "client/print/advice.hpp"
#include "client/remote/cluster.hpp"
#include "tools/bench/cluster/own_cluster.hpp"
#include "tools/bench/load/crowd.hpp"

namespace gavel::bench {

struct TargetOptions {
  cli::Settings settings;
  /// Not one of its own, but that of `settings`.
  bool given = false;
  OwnClusterOptions own;
  /// How the auctions are ordered that are made for the measurement.
  wire::Policy policy = wire::Policy::sequencer;
  /// Processes of a given cluster's nodes, as far as they run on this machine and their user named them.
  std::vector<pid_t> pids;
};

class Target {
 public:
  explicit Target(const TargetOptions& options);

  const cli::Settings& settings() const { return settings_; }
  cli::Cluster& cluster() { return *cluster_; }
  wire::Policy policy() const { return policy_; }
  /// Null if the cluster is not this program's own.
  OwnCluster* own() { return own_.get(); }
  /// Of its nodes, as far as they are known.
  std::vector<pid_t> pids() const;
  /// The same, but throws cli::Failure{usage} if none is known.
  std::vector<pid_t> required_pids() const;
  /// Client endpoints of all nodes that are up.
  std::vector<std::string> gateways();
  /// Clients that are spread over those gateways. Call it for each load, because a restarted node has a new address.
  CrowdOptions crowd(const std::string& name, std::size_t clients);
  /// The node that says that it leads the group: what the directory has may be what it expected. Throws cli::Failure
  /// if there is none for ten seconds; `name` is for people.
  directory::NodeRecord leader_of(GroupId group, const std::string& name);
  /// Of an own cluster as the node itself has it: it takes other ports when it is started again, and the directory
  /// learns of them a moment later.
  std::string client_endpoint(const directory::NodeRecord& node) const;
  bool leads(const directory::NodeRecord& node, GroupId group) const;
  /// Replaces the injected faults of a node that runs with --allow-faults.
  void inject(const std::string& endpoint, const wire::SetFaults& faults) const;

 private:
  cli::Settings settings_;
  wire::Policy policy_;
  std::vector<pid_t> pids_;
  std::unique_ptr<OwnCluster> own_;
  std::unique_ptr<cli::Cluster> cluster_;
};

directory::AddItem measured_item();
/// A new item, and an auction of it that runs so long; returns when it takes bids.
directory::Auction make_auction(cli::Cluster& cluster, Duration length, wire::Policy policy);
std::vector<directory::Auction> make_auctions(cli::Cluster& cluster, std::size_t count, Duration length,
                                              wire::Policy policy);

}  // namespace gavel::bench
