// Redirects clients to other nodes when this node drains, stops or has too many (balancer.hpp).
#include <algorithm>

#include "node/gateway/gateway.hpp"
#include "node/host/node_setup.hpp"

namespace gavel::gateway {

bool Gateway::leaving() const {
  const auto* directory = placement_.directory();
  if (!directory) return false;
  const auto it = directory->nodes().find(setup_.self.uid);
  return it != directory->nodes().end() && it->second.draining;
}

Balancer::Own Gateway::own() const {
  const auto most = static_cast<std::uint32_t>(Clients::kMost) - Balancer::kAside;
  return {clients(), std::min(setup_.room, most), leaving()};
}

std::vector<Neighbour> Gateway::neighbours(Now now) const {
  std::vector<Neighbour> out;
  const auto* directory = placement_.directory();
  const auto* hosted = replicas_.find(kDirectoryGroup);
  if (!directory || !hosted) return out;
  for (const auto& member : hosted->replica->status(now.at).members) {
    if (member.uid == setup_.self.uid || !member.heard || member.draining) continue;
    const auto it = directory->nodes().find(member.uid);
    if (it == directory->nodes().end() || !it->second.is_fit()) continue;
    out.push_back({member.uid, it->second.endpoints.client, member.load, it->second.room});
  }
  return out;
}

void Gateway::leave(Now now, host::NodeEffects& effects) {
  ends_ = true;
  send_away(now, Clients::kMost, effects);
}

void Gateway::send_away(Now now, std::size_t most, host::NodeEffects& effects) {
  std::optional<std::vector<Neighbour>> others;
  send_on(
      most,
      [&](const Client& client) {
        if (!others) others = neighbours(now);
        return balancer_.send_away(now.at, client.id, *others);
      },
      effects);
}

/// A client that was redirected several times stays, because it may be unable to reach the other nodes.
void Gateway::even_out(Now now, host::NodeEffects& effects) {
  if (!balancer_.may_even_out(now.at, clients())) return;
  const auto others = neighbours(now);
  auto here = own();
  send_on(
      balancer_.surplus(now.at, here, others),
      [&](const Client& client) { return balancer_.even_out(now.at, client.id, here.clients--, others); }, effects,
      Balancer::kMostRedirects);
}

void Gateway::send_on(std::size_t most, const std::function<std::optional<wire::Redirect>(const Client&)>& elsewhere,
                      host::NodeEffects& effects, std::uint32_t redirected_less) {
  for (auto& [routing_id, client] : front_.clients.all()) {
    if (most == 0) return;
    if (!client.stays || client.sent_on || client.redirected >= redirected_less) continue;
    const auto redirect = elsewhere(client);
    if (!redirect) return;
    --most;
    client.sent_on = true;
    ++counters_.clients_sent_on;
    send(routing_id, *redirect, effects);
  }
}

}  // namespace gavel::gateway
