// Lists the clusters whose beacons reach this machine. It only listens, so it sends no packet.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "client/print/output.hpp"

namespace gavel::cli {

struct ListedCluster {
  std::string name;
  ClusterId id;
  bool requires_key = false;
  std::set<std::string> fingerprints;        ///< Of the keys that its beacons claim.
  std::map<std::string, std::string> nodes;  ///< The members' names, by "host:port".
};

/// Sorted by name and ID. Throws Failure if there is none.
std::vector<ListedCluster> listen_for_clusters(const Settings& settings, Duration duration);
/// The clusters are numbered from 1.
void print_cluster_list(Output output, const std::vector<ListedCluster>& clusters);

}  // namespace gavel::cli
