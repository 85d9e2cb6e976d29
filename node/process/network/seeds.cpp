#include "node/process/network/seeds.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

namespace gavel::node {
namespace {

/// Tells a node of the life before from an endpoint that a single message is for.
constexpr std::string_view kFormer = "former ";

}  // namespace

Seeds::Seeds(const std::vector<std::string>& typed, std::vector<std::string> former) : former_(std::move(former)) {
  for (const auto& each : typed)
    if (const auto place = bus::parse_host(each)) insert(each, *place);
  if (!typed_by_host_.empty()) start_resolver();
}

bool Seeds::insert(const std::string& typed, const bus::HostAndPort& place) {
  const auto [seed, is_new] = seeds_.emplace(typed, Seed{place.port, {}});
  if (!is_new) return false;
  if (bus::parse_address(typed)) {  // a number means itself
    seed->second.addresses = {place.host};
    return false;
  }
  auto& same_host = typed_by_host_[place.host];
  // The resolver reports only changes, so it would not repeat the addresses of a known name.
  if (!same_host.empty()) seed->second.addresses = seeds_.at(same_host.front()).addresses;
  same_host.push_back(typed);
  return same_host.size() == 1;
}

void Seeds::start_resolver() {
  std::vector<std::string> hosts;
  for (const auto& [host, typed] : typed_by_host_) hosts.push_back(host);
  resolver_.emplace(hosts);
}

Result<void> Seeds::add(const std::string& typed, bus::Bus& bus) {
  const auto place = bus::parse_host(typed);
  if (!place) return fail(place.error().message);
  if (place->port == 0) return fail("'" + typed + "' should be HOST:PORT, such as 10.0.0.5:7400");
  if (bus::is_any(place->host)) return fail("'" + typed + "' is not an address that a node can connect to");
  const auto at = bus::endpoints_at({place->host, place->port});
  if (!at) return fail(at.error().message);
  if (at->client == bus.endpoints().client) return fail(typed + " is this node's own address; name another node");
  if (seeds_.size() >= kMostSeeds && !seeds_.contains(typed))
    return fail("this node already has " + std::to_string(seeds_.size()) +
                " addresses to join; restart it with --join and the ones that you need");
  if (!insert(typed, *place)) return {};
  if (resolver_) bus.unwatch_fd(resolver_->fd());
  start_resolver();
  bus.watch_fd(resolver_->fd());
  return {};
}

std::vector<std::string> Seeds::names() const {
  std::vector<std::string> out;
  for (const auto& endpoint : former_) out.push_back(std::string(kFormer) + endpoint);
  for (const auto& [typed, seed] : seeds_) out.push_back(typed);
  return out;
}

std::vector<std::string> Seeds::gateways(const std::string& but) const {
  std::vector<std::string> out;
  for (const auto& [typed, seed] : seeds_)
    for (const auto& address : seed.addresses) out.push_back(bus::to_endpoint({address, seed.port}));
  std::erase(out, but);
  return out;
}

void Seeds::forget_former(bus::Bus& bus) {
  if (!std::exchange(former_wanted_, false)) return;
  for (const auto& endpoint : former_) bus.forget_seed(endpoint);
}

/// A node's socket for nodes, by its first port.
std::string Seeds::endpoint(const std::string& address, std::uint16_t port) {
  const auto at = bus::endpoints_at({address, port});
  return at ? at->peer : std::string();
}

void Seeds::take_news(bus::Bus& bus, Log& log) {
  for (auto& news : resolver_->take()) {
    const auto typed = typed_by_host_.find(news.host);
    if (typed == typed_by_host_.end()) continue;
    if (news.addresses.empty()) {
      log.warn("--join " + typed->second.front() + ": " + news.trouble + "; retrying until the name resolves");
      continue;
    }
    std::string all;
    for (const auto& address : news.addresses) all += (all.empty() ? "" : ", ") + address;
    log.info(news.host + " resolves to " + all);
    for (const auto& each : typed->second) {
      Seed& seed = seeds_.at(each);
      for (const auto& former : seed.addresses)
        if (std::find(news.addresses.begin(), news.addresses.end(), former) == news.addresses.end())
          bus.forget_seed(endpoint(former, seed.port));
      seed.addresses = news.addresses;
    }
  }
}

void Seeds::send(bus::Bus& bus, const std::string& seed, BytesView frame) const {
  if (seed.starts_with(kFormer)) {
    if (former_wanted_) bus.send_seed(seed.substr(kFormer.size()), frame);
    return;
  }
  const auto found = seeds_.find(seed);
  if (found == seeds_.end()) {
    bus.send_seed(seed, frame);
    return;
  }
  for (const auto& address : found->second.addresses) bus.send_seed(endpoint(address, found->second.port), frame);
}

}  // namespace gavel::node
