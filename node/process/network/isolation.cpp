#include "node/process/network/isolation.hpp"

#include <charconv>

namespace gavel::node {
namespace {

bool is_on_loopback(const std::string& address) { return address.starts_with("127.") || address.starts_with("[::1]"); }

bool only_this_machine(const Reach& reach) { return is_on_loopback(reach.clients); }

/// "7401 and 7402", of "10.0.0.5:7400".
std::string ports_for_nodes(const std::string& clients, int door) {
  const auto colon = clients.rfind(':') + 1;
  int port = 0;
  std::from_chars(clients.data() + colon, clients.data() + clients.size(), port);
  return std::to_string(port + door + 1) + " and " + std::to_string(port + door + 2);
}

std::string other_clusters_text(const Reach& reach) {
  constexpr std::size_t kMostNamed = 12;
  std::string text;
  for (std::size_t count = 0; const std::string& cluster : reach.other_clusters) {
    if (count++ == kMostNamed) return text + " and more";
    text += (text.empty() ? "" : ", ") + cluster;
  }
  return text;
}

std::string sought(const Reach& reach) {
  std::string out = reach.beacons.empty() ? "beacons are off (--no-beacon, or a network without broadcast)"
                                          : "no beacon received on UDP " + reach.beacons;
  if (!reach.other_clusters.empty())
    out = "it receives beacons of other clusters (" + other_clusters_text(reach) + ") on UDP " + reach.beacons;
  for (const auto& seed : reach.seeds) out += ", no response from --join " + seed;
  return out;
}

}  // namespace

std::string isolation(const host::Company& company, const Reach& reach) {
  if (company.spoken > 0 || (company.member && company.heard > 0) || (company.member && company.known == 0)) return {};
  if (company.heard > 0)
    return "receives beacons from " + company.unreached +
           ", but cannot connect to it. Open these TCP ports in the firewall, in both directions: " +
           ports_for_nodes(reach.clients, reach.door) + " on this node, and " +
           (reach.door == 0 ? "the two ports after the client port"
                            : "the ports at the same offsets from the client port") +
           " on the other node. If that address is wrong, restart the other node with --advertise HOST:PORT";
  const std::string alone = "cannot reach " +
                            std::string(company.known > 0 ? "any of the other nodes" : "any other node") +
                            " of cluster " + reach.cluster;
  const std::string to_join =
      company.member || reach.other_clusters.empty()
          ? ""
          : ". To join one of those clusters, start a node with --cluster NAME (make node CLUSTER=NAME)";
  // A member on loopback has joined nodes on this machine, so another address would not help.
  if (only_this_machine(reach) && company.member)
    return alone + ": start the nodes that are stopped. This node listens at " + reach.clients +
           ", so only nodes on this machine can reach it";
  if (only_this_machine(reach))
    return alone + ": it listens at " + reach.clients +
           ", which other machines cannot reach. Set a reachable address with --listen ADDRESS (" + sought(reach) +
           ")" + to_join;
  return alone + ": " + sought(reach) + to_join +
         ". If beacons cannot cross your network, name a running node with --join HOST:PORT, and open the three "
         "consecutive TCP ports of both nodes. Other nodes respond to this node at " +
         reach.clients + "; if they cannot reach that address, as with a container or NAT, set --advertise HOST:PORT";
}

std::string unreachable_caller(const host::Company::Caller& caller, const Reach& reach) {
  if (caller.address == reach.clients)
    return "cannot respond to node " + caller.name + ", because both nodes advertise the address " + reach.clients +
           ". Restart each node with --advertise HOST:PORT, set to an address at which the other nodes can reach it";
  if (is_on_loopback(caller.address) && !only_this_machine(reach))
    return "cannot respond to node " + caller.name + ", because it advertises the loopback address " + caller.address +
           ". Restart it with --listen, set to its network interface or address";
  return "receives messages from node " + caller.name + ", but cannot connect to the address that it advertises" +
         (caller.address.empty() ? "" : ", " + caller.address) +
         ". If its machine has a new address, restart it with that address in --listen. If " + caller.name +
         " runs in a container or behind NAT, restart it with --advertise HOST:PORT. Otherwise open its TCP ports in "
         "the firewall";
}

std::string invitation(const Reach& reach) {
  const std::string alone = "no other node has joined yet: ";
  if (only_this_machine(reach))
    return alone + "this node listens at " + reach.clients +
           ", which other machines cannot reach; to let them join, restart it with --listen ADDRESS";
  return alone +
         (reach.beacons.empty() ? ""
                                : "new nodes discover this one through its beacons on UDP " + reach.beacons + ", or ") +
         "start them with --join " + reach.clients;
}

}  // namespace gavel::node
