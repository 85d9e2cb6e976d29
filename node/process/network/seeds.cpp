#include "node/process/network/seeds.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

#include "common/bus/endpoint.hpp"

namespace gavel::node {
namespace {

/// Tells a node of the life before from an endpoint that a single message is for.
constexpr std::string_view kFormer = "former ";

}  // namespace

Seeds::Seeds(const std::vector<std::string>& typed, std::vector<std::string> former) : former_(std::move(former)) {
  std::vector<std::string> hosts;
  for (const auto& each : typed) {
    const auto place = bus::parse_host(each);
    if (!place) continue;
    const auto [seed, is_new] = seeds_.emplace(each, Seed{place->port, {}});
    if (!is_new) continue;
    if (bus::parse_address(each)) {  // a number means itself
      seed->second.addresses = {place->host};
      continue;
    }
    auto& same_host = typed_by_host_[place->host];
    if (same_host.empty()) hosts.push_back(place->host);
    same_host.push_back(each);
  }
  if (!hosts.empty()) resolver_.emplace(hosts);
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
