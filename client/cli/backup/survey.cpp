#include "client/cli/backup/survey.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "client/cli/backup/group_copy.hpp"
#include "client/print/advice.hpp"
#include "client/print/failure.hpp"
#include "client/remote/auction_ids.hpp"

namespace gavel::cli {
namespace {

bool hears_metadata_leader(const wire::StatusReport& report) {
  return std::ranges::any_of(report.groups,
                             [](const auto& status) { return status.group == kDirectoryGroup && status.leader; });
}

}  // namespace

std::vector<NodeAnswer> survey_nodes(Cluster& cluster) {
  if (hears_metadata_leader(need(report_of(cluster.connection())))) return need(ask_nodes(cluster));

  // A node that restarts without a quorum applies none of its log, so its own list of nodes may be outdated or empty.
  auto nodes = ask_nodes(cluster, {});
  std::erase_if(nodes, [](const NodeAnswer& one) { return !one.report; });
  std::set<Uid> seen;
  std::erase_if(nodes, [&](const NodeAnswer& one) { return !seen.insert(one.node.uid).second; });
  std::vector<directory::NodeRecord> others;
  for (auto& record : newest_metadata(cluster.settings(), nodes).nodes) {
    const auto known = std::ranges::find_if(nodes, [&](const NodeAnswer& one) { return one.node.uid == record.uid; });
    if (known == nodes.end()) {
      others.push_back(std::move(record));
      continue;
    }
    record.endpoints.client = known->node.endpoints.client;
    record.life = directory::Life::up;
    known->node = std::move(record);
  }
  if (!others.empty())
    for (NodeAnswer& one : ask_nodes(cluster, std::move(others))) nodes.push_back(std::move(one));
  return nodes;
}

survivor::UnpackedDirectory newest_metadata(const Settings& settings, const std::vector<NodeAnswer>& nodes) {
  std::string refusals;
  for (const LiveReplica& replica : live_replicas(nodes, kDirectoryGroup)) {
    try {
      const auto copy =
          copy_whole_log(settings, *replica.node, {kDirectoryGroup, "directory"}, replica.status->applied);
      auto parts = survivor::take_apart(copy.state);
      if (!parts) fail_with(Exit::internal, parts.error().message);
      if (auto& metadata = parts->directory) return *std::move(metadata);
    } catch (const Failure& failure) {
      if (failure.code == Exit::interrupted || failure.code == Exit::not_authorised) throw;
      refusals += "\n" + harmless(replica.node->node.name) + ": " + failure.message;
    }
  }
  fail_with(Exit::no_quorum,
            "no running node provided the cluster's metadata; start a node that has its data, or restore a backup" +
                refusals);
}

std::vector<KnownGroup> groups_in(const survivor::UnpackedDirectory& metadata) {
  std::vector<KnownGroup> groups{{kDirectoryGroup, "directory", metadata.voters, true}};
  for (const auto& open : metadata.standing) groups.push_back({open.group, open.name, metadata.voters, true});
  for (const auto& auction : metadata.auctions)
    if (!auction.outcome) groups.push_back({auction.group, auction.id, auction.members});
  for (const auto& sale : metadata.sales)
    if (!sale.archived) groups.push_back({sale.group, sale.id, sale.members});
  return groups;
}

KnownGroup group_called(const survivor::UnpackedDirectory& metadata, const std::string& typed) {
  std::set<std::string> auctions;
  for (const auto& auction : metadata.auctions) auctions.insert(auction.id);
  const std::string title = auction_meant(typed, auctions).value_or(typed);
  for (KnownGroup& group : groups_in(metadata))
    if (group.title == title) return std::move(group);
  if (auctions.contains(title)) fail_with(Exit::rejected, "auction " + title + " has closed, and its result is final");
  if (std::ranges::any_of(metadata.sales, [&](const auto& sale) { return sale.id == title; }))
    fail_with(Exit::rejected, "sale " + title + " is archived, which is final");
  fail_with(Exit::not_found, "there is no sale, auction or built-in group '" + harmless(typed.substr(0, 64)) +
                                 "'; to list the groups, run: gavel status");
}

Names names_of(const std::vector<NodeAnswer>& nodes) {
  Names names;
  for (const NodeAnswer& one : nodes) names.learn(one.node.uid, harmless(one.node.name));
  return names;
}

}  // namespace gavel::cli
