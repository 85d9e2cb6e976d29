// Failure domains and the number of replicas, as a client reads, changes and judges them.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "client/remote/cluster.hpp"
#include "common/wire/services/placement.hpp"

namespace gavel::cli {

/// Reads the gateway's own copy, which needs no quorum.
ClusterResult<directory::Placement> placement_near(Cluster& cluster);
/// Reads the current placement through the metadata group's leader.
ClusterResult<directory::Placement> placement_now(Cluster& cluster);

/// Parses "3", "5", "7" or "default", which is 0.
Result<std::uint32_t> parse_replicas(const std::string& text);
/// Chooses the number of replicas of one sale, or of the cluster if `sale` is empty.
ClusterResult<void> set_replicas(Cluster& cluster, const std::string& sale, std::uint32_t replicas);

/// A group would lose its quorum together with a failure domain.
struct DomainRisk {
  enum class Cause : std::uint8_t {
    too_few_domains,  ///< Fewer than three domains have a node that can host a replica.
    replicas_down,    ///< The placement is right, but some of the replicas are not up.
    not_moved,        ///< There are enough domains. The replicas are still moving, or the other nodes are full.
  };
  Cause cause = Cause::not_moved;
  std::vector<std::string> domains = {};  ///< Each of these takes the quorum with it.
  std::string what = {};                  ///< For example, "would lose its quorum if failure domain a failed".
  std::string why = {};                   ///< The cause in words, and what to do.
};

/// Judges a group by its voters. Returns nothing if the group survives the loss of any one domain, if no node has a
/// label, or if the group already lacks a quorum.
std::optional<DomainRisk> domain_risk(const directory::Placement& placement,
                                      const std::vector<directory::NodeRecord>& nodes, const std::vector<Uid>& voters);

/// Returns the names of the nodes that are up and have no label although other nodes have one.
std::vector<std::string> unlabelled_nodes(const directory::Placement& placement,
                                          const std::vector<directory::NodeRecord>& nodes);

}  // namespace gavel::cli
