#include "tools/bench/cluster/target.hpp"

#include <utility>

#include "client/remote/pass.hpp"
#include "common/bus/clock.hpp"
#include "tools/bench/cluster/build_warning.hpp"
#include "tools/bench/cluster/status.hpp"
#include "tools/bench/cluster/waiting.hpp"

namespace gavel::bench {
namespace {

cli::Settings prepared(cli::Settings settings) {
  settings.as = "gavel-bench";
  return settings;
}

/// A node learns of an auction a moment after the directory has it.
void wait_for_bids(cli::Cluster& cluster, const directory::Auction& auction) {
  const TimePoint give_up = bus::steady_now() + 10s;
  for (;;) {
    const auto shown = cluster.show(auction);
    if (shown) return;
    if (shown.error().kind == cli::ErrorKind::interrupted || bus::steady_now() >= give_up)
      cli::fail_with(shown.error());
  }
}

}  // namespace

Target::Target(const TargetOptions& options)
    : settings_(prepared(options.settings)), policy_(options.policy), pids_(options.pids) {
  if (!options.given) {
    auto own = options.own;
    own.key = settings_.key;
    own_ = std::make_unique<OwnCluster>(std::move(own));
    settings_ = own_->settings(settings_);
  }
  cluster_ = std::make_unique<cli::Cluster>(cli::need(cli::Cluster::at(settings_)));
  if (options.given)
    for (const auto& node : cli::need(cluster_->nodes_now()))
      if (node.life == directory::Life::up) warn_of_quick_build(node.version);
}

std::vector<pid_t> Target::pids() const { return own_ ? own_->pids() : pids_; }

std::vector<pid_t> Target::required_pids() const {
  if (pids().empty())
    cli::fail_with(cli::Exit::usage,
                   "cannot measure the nodes without their process IDs; pass --pid or use a temporary cluster");
  return pids();
}

std::vector<std::string> Target::gateways() {
  std::vector<std::string> all;
  for (const auto& node : cli::need(cluster_->nodes_now()))
    if (node.life == directory::Life::up) all.push_back(client_endpoint(node));
  if (all.empty()) cli::fail_with(cli::Exit::no_quorum, "all nodes are down; check `gavel health`");
  return all;
}

CrowdOptions Target::crowd(const std::string& name, std::size_t clients) {
  return {.cluster = settings_.cluster,
          .gateways = gateways(),
          .clients = clients,
          .timeout = settings_.timeout,
          .name = name,
          .pass = cli::pass_for(settings_)};
}

directory::NodeRecord Target::leader_of(GroupId group, const std::string& name) {
  const TimePoint give_up = bus::steady_now() + 10s;
  do {
    for (const auto& node : cli::need(cluster_->nodes_now()))
      if (node.life == directory::Life::up && leads(node, group)) return node;
    stop_if_interrupted();
  } while (bus::steady_now() < give_up);
  cli::fail_with(cli::Exit::no_quorum, name + " has no leader; check `gavel health`");
}

bool Target::leads(const directory::NodeRecord& node, GroupId group) const {
  cli::Settings brief = settings_;
  brief.timeout = 1s;
  cli::Connection connection(brief, client_endpoint(node));
  const auto report = status_of(connection);
  const auto* hosted = group_in(report, group);
  return hosted != nullptr && hosted->role == wire::Role::leader;
}

void Target::inject(const std::string& endpoint, const wire::SetFaults& faults) const {
  cli::Connection connection(settings_, endpoint);
  const auto operated = wire::decode<wire::Operated>(cli::need(cli::checked(connection.set_faults(faults))).body);
  if (!operated || !operated->done)
    cli::fail_with(cli::Exit::internal, "cannot inject a fault into the node at " + endpoint + ": " +
                                            (operated ? operated->message : operated.error().message));
}

std::string Target::client_endpoint(const directory::NodeRecord& node) const {
  const auto index = own_ ? own_->find(node.name) : std::nullopt;
  return index ? own_->endpoint(*index) : node.endpoints.client;
}

directory::AddItem measured_item() {
  directory::AddItem item;
  item.title = "measured by gavel-bench";
  item.seller = "gavel-bench-seller";
  item.start_price = {100, {}};
  item.increment = {1, {}};
  return item;
}

directory::Auction make_auction(cli::Cluster& cluster, Duration length, wire::Policy policy) {
  const directory::AddItem item = measured_item();
  directory::StartAuction start;
  start.item = cli::need(cluster.add(item)).id;
  start.duration = length;
  start.starter = item.seller;
  start.order = policy;
  auto auction = cli::need(cluster.start(start)).auction;
  wait_for_bids(cluster, auction);
  return auction;
}

std::vector<directory::Auction> make_auctions(cli::Cluster& cluster, std::size_t count, Duration length,
                                              wire::Policy policy) {
  std::vector<directory::Auction> all;
  for (std::size_t i = 0; i < count; ++i) all.push_back(make_auction(cluster, length, policy));
  return all;
}

}  // namespace gavel::bench
