#include "client/remote/placement.hpp"

#include <algorithm>
#include <map>
#include <set>

namespace gavel::cli {
namespace {

Bytes placement_query() { return wire::encode_as<directory::Question>(directory::AskPlacement{}); }

ClusterResult<directory::Placement> placement_in(const client::Outcome& outcome) {
  auto now = expect<directory::PlacementNow, directory::Answer>(outcome);
  if (!now) return fail(now.error());
  return std::move(now->placement);
}

/// Counts the domains that have a node that can host replicas. A node without a label is a domain of its own.
std::size_t domains_in_service(const directory::Placement& placement, const std::vector<directory::NodeRecord>& nodes) {
  std::set<std::string_view> labels;
  std::size_t unlabelled = 0;
  for (const auto& node : nodes) {
    if (!node.is_fit()) continue;
    if (const auto label = placement.domain_of(node.uid); label.empty())
      ++unlabelled;
    else
      labels.insert(label);
  }
  return labels.size() + unlabelled;
}

}  // namespace

ClusterResult<directory::Placement> placement_near(Cluster& cluster) {
  return placement_in(cluster.connection().local(kDirectoryGroup, placement_query()));
}

ClusterResult<directory::Placement> placement_now(Cluster& cluster) {
  return placement_in(cluster.connection().query(kDirectoryGroup, placement_query()));
}

Result<std::uint32_t> parse_replicas(const std::string& text) {
  if (text == "default") return 0U;
  if (text == "3" || text == "5" || text == "7") return static_cast<std::uint32_t>(text[0] - '0');
  return fail("invalid number of replicas; use 3, 5, 7 or default");
}

ClusterResult<void> set_replicas(Cluster& cluster, const std::string& sale, std::uint32_t replicas) {
  const Bytes command = sale.empty() ? wire::encode_as<directory::Command>(directory::SetReplicas{replicas})
                                     : wire::encode_as<directory::Command>(directory::SetSaleReplicas{sale, replicas});
  const auto outcome = cluster.connection().command(kDirectoryGroup, command);
  const auto done = expect<directory::Done, directory::Reply>(outcome, {Remedy::see_house});
  if (!done) return fail(done.error());
  return {};
}

std::optional<DomainRisk> domain_risk(const directory::Placement& placement,
                                      const std::vector<directory::NodeRecord>& nodes, const std::vector<Uid>& voters) {
  std::map<std::string_view, std::size_t> up_in;
  std::size_t up = 0;
  std::vector<std::string> down;
  for (const auto& node : nodes) {
    if (std::ranges::find(voters, node.uid) == voters.end()) continue;
    if (node.life != directory::Life::up) {
      down.push_back(node.name);
      continue;
    }
    ++up;
    if (const auto label = placement.domain_of(node.uid); !label.empty()) ++up_in[label];
  }
  const std::size_t quorum = voters.size() / 2 + 1;
  if (up < quorum) return std::nullopt;
  DomainRisk risk;
  for (const auto& [label, replicas] : up_in)
    if (up - replicas < quorum) risk.domains.emplace_back(label);
  if (risk.domains.empty()) return std::nullopt;

  risk.what = "would lose its quorum if failure domain " + joined(risk.domains, " or ") + " failed";
  if (const std::size_t domains = domains_in_service(placement, nodes); domains < 3) {
    risk.cause = DomainRisk::Cause::too_few_domains;
    risk.why = "the nodes in service cover " + plural(domains, "failure domain") +
               ", and 3 are needed; start, undrain or add a node in another failure domain";
  } else if (!down.empty()) {
    risk.cause = DomainRisk::Cause::replicas_down;
    risk.why = "it has a replica that is down; start " + joined(down) + ", or wait until Gavel moves the replica";
  } else {
    risk.cause = DomainRisk::Cause::not_moved;
    risk.why =
        "its replicas have not moved yet; if this persists, the nodes in the other failure domains are full, so raise "
        "their --slots or add a node";
  }
  return risk;
}

std::vector<std::string> unlabelled_nodes(const directory::Placement& placement,
                                          const std::vector<directory::NodeRecord>& nodes) {
  std::vector<std::string> names;
  if (placement.domains.empty()) return names;
  for (const auto& node : nodes)
    if (node.life == directory::Life::up && placement.domain_of(node.uid).empty()) names.push_back(node.name);
  return names;
}

}  // namespace gavel::cli
