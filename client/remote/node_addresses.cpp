#include "client/remote/node_addresses.hpp"

#include <atomic>
#include <iostream>
#include <optional>
#include <set>

namespace gavel::cli {
namespace {

/// Returns nothing for an IP address, and for a text that is not of the form "name:port".
std::optional<bus::HostAndPort> host_name_in(const std::string& node) {
  const auto parsed = bus::parse_host(node);
  if (!parsed || parsed->port == 0 || bus::parse_address(node)) return std::nullopt;
  return *parsed;
}

std::vector<bus::Address> at_port(const std::vector<std::string>& hosts, std::uint16_t port) {
  std::vector<bus::Address> addresses;
  for (const std::string& host : hosts) addresses.push_back({host, port});
  return addresses;
}

/// A program can have many connections, so only the first one warns.
void warn_of_unresolved(const std::string& problem) {
  static std::atomic<bool> has_warned = false;
  if (!has_warned.exchange(true)) std::cerr << "gavel: warning: --node " + problem + "; using the other nodes\n";
}

}  // namespace

Result<std::vector<bus::Address>> addresses_of_node(const std::string& node) {
  if (const auto name = host_name_in(node))
    return bus::addresses_of(name->host).map([&](const auto& hosts) { return at_port(hosts, name->port); });
  return bus::resolve(node).map([](const bus::Address& address) { return std::vector{address}; });
}

ClusterResult<NodeAddresses> NodeAddresses::resolve(const Settings& settings) {
  // A saved host name may be out of date, and discovery can still find the cluster.
  const bool is_saved = settings.chosen_id && settings.discovery != DiscoveryScope::none;
  NodeAddresses all;
  std::string problem;
  for (const std::string& node : settings.nodes) {
    const auto name = host_name_in(node);
    const auto addresses = addresses_of_node(node);
    if (!addresses && !is_saved) {
      problem = node + ": " + addresses.error().message;
      if (!name) return fail(ErrorKind::misused, problem, {Remedy::correct_node});
    }
    Node& added = all.nodes_.emplace_back(name ? Node{.name = name->host, .port = name->port} : Node{});
    if (addresses) added.addresses = *addresses;
  }
  if (problem.empty()) return all;
  // A container's name does not resolve while it is down, which must not keep a client from the others.
  if (all.endpoints().empty()) return fail(ErrorKind::misused, problem, {Remedy::correct_node});
  warn_of_unresolved(problem);
  return all;
}

std::vector<std::string> NodeAddresses::endpoints() const {
  std::vector<std::string> endpoints;
  for (const Node& node : nodes_)
    for (const bus::Address& address : node.addresses) endpoints.push_back(bus::to_endpoint(address));
  return endpoints;
}

bool NodeAddresses::follow() {
  constexpr bus::ResolverOptions kLookups{.first_retry = 250ms, .interval = 2s};
  std::set<std::string> names;
  for (const Node& node : nodes_)
    if (!node.name.empty()) names.insert(node.name);
  if (!names.empty()) resolver_ = std::make_unique<bus::Resolver>(std::vector(names.begin(), names.end()), kLookups);
  return !names.empty();
}

void NodeAddresses::update() {
  for (const bus::Resolver::News& news : resolver_->take())
    for (Node& node : nodes_)
      if (node.name == news.host && !news.addresses.empty()) node.addresses = at_port(news.addresses, node.port);
}

}  // namespace gavel::cli
