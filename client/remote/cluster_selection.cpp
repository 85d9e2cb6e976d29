#include "client/remote/cluster_selection.hpp"

#include <arpa/inet.h>

#include <algorithm>
#include <cstdlib>
#include <fstream>
#include <iostream>
#include <map>

#include "client/print/output.hpp"
#include "client/remote/beacon_search.hpp"
#include "client/remote/checkout_cluster.hpp"
#include "client/remote/pass.hpp"
#include "client/remote/saved_cluster.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/machine_beacons.hpp"
#include "common/wire/any_cluster.hpp"
#include "common/wire/key_messages.hpp"

namespace gavel::cli {
namespace {

/// Without a listener on this machine, there is no response to wait for.
bool may_have_udp_listener(const char* address, std::uint16_t port) {
  std::ifstream sockets("/proc/net/udp");
  if (!sockets) return true;
  for (std::string number, local, rest; sockets >> number >> local && std::getline(sockets, rest);)
    if (std::strtoul(local.c_str(), nullptr, 16) == ::inet_addr(address) &&
        std::strtoul(local.substr(local.find(':') + 1).c_str(), nullptr, 16) == port)
      return true;
  return false;
}

/// The clusters that respond at this loopback address: each name, with its key's fingerprint if it has a key. It
/// returns as soon as `settings.cluster` does.
std::map<std::string, std::string> clusters_responding_at(const char* address, Settings settings) {
  constexpr Duration kWaitForBeacon = 1s;
  constexpr Duration kWaitForOthers = 200ms;
  std::map<std::string, std::string> names;
  if (!may_have_udp_listener(address, settings.beacon_port)) return names;
  settings.beacon_address = address;
  BeaconSearch search(settings);
  search.probe(wire::seal(wire::Envelope{settings.cluster, {}, {}, {}}, wire::Probe{}));
  TimePoint until = bus::steady_now() + kWaitForBeacon;
  while (!names.contains(settings.cluster) && bus::steady_now() < until) {
    search.wait();
    search.receive([&names](BytesView datagram, const std::string& /*from*/) {
      const auto beacon = wire::beacon_of_any_cluster(datagram);
      if (!beacon || !wire::checked_cluster_name(beacon->cluster)) return;
      const auto proofs = wire::signed_introduction_in(beacon->node).proofs;
      names.emplace(beacon->cluster, proofs.empty() ? "" : proofs.front().key);
    });
    // Network nodes respond to a probe of any name, so their responses arrive together.
    if (!names.empty() && settings.beacon_address == bus::kMachineBeaconGroup)
      until = std::min(until, bus::steady_now() + kWaitForOthers);
  }
  return names;
}

std::string places_searched(const Settings& settings) {
  const std::string network = settings.discovery == DiscoveryScope::networks       ? "the local networks"
                              : settings.beacon_interface == bus::kLoopbackAddress ? "this machine"
                                                                                   : settings.beacon_interface;
  return harmless("looked for cluster '" + settings.cluster + "' " +
                  (settings.nodes.empty() ? "" : "at " + joined(settings.nodes) + " and ") + "on " + network +
                  " (UDP port " + std::to_string(settings.beacon_port) + ")");
}

ClusterResult<void> select_saved_cluster(Settings& settings, const SavedCluster& choice, std::string_view program) {
  choice.apply_to(settings);
  std::cerr << program << ": using the saved cluster " << choice.label() << '\n';
  settings.search_note = places_searched(settings) +
                         ", because it is your saved choice. A cluster with another ID is ignored, even if it was "
                         "restored from a backup of yours. " +
                         kHowToChooseAgain;
  if (const auto usable = check_key(settings); !usable && settings.key == choice.key)
    return fail(usable.error().kind, usable.error().message + ". " + kHowToChooseAgain);
  return {};
}

void select_on_this_machine(Settings& settings, const ClusterOptions& options, std::string_view program) {
  const auto checkout = options.empty() ? find_checkout_cluster() : std::nullopt;
  const bool has_alternative = checkout || may_have_udp_listener(bus::kMachineBeaconGroup, settings.beacon_port);
  if (has_alternative ? clusters_responding_at(bus::kLoopbackBroadcast, settings).contains(settings.cluster)
                      : may_have_udp_listener(bus::kLoopbackBroadcast, settings.beacon_port))
    return;
  if (checkout) {
    settings.cluster = checkout->name;
    settings.beacon_port = checkout->beacon_port;
    settings.search_note = places_searched(settings) + ", because it runs in " + checkout->directory.string() +
                           ". Check it with `make status`";
    std::cerr << program << ": using the local cluster in " << checkout->directory.string() << '\n';
    return;
  }
  const auto names = clusters_responding_at(bus::kMachineBeaconGroup, settings);
  if (names.size() == 1 && !options.contains("--cluster")) settings.cluster = names.begin()->first;
  if (names.contains(settings.cluster)) {
    settings.beacon_address = bus::kMachineBeaconGroup;
    if (settings.key.empty()) settings.key = saved_join_key(names.at(settings.cluster));
    settings.search_note = places_searched(settings) + ", because one of its nodes runs here. Check that node's log";
    std::cerr << program << ": using this machine's node of cluster '" << settings.cluster << "'\n";
    return;
  }
  settings.discovery = DiscoveryScope::machine;  // A node of either kind may still be starting.
  std::vector<std::string> others;
  others.reserve(names.size());
  for (const auto& entry : names) others.push_back(entry.first);
  if (!others.empty())
    settings.search_note += ". With --cluster, you can use this machine's nodes of: " + joined(others);
}

}  // namespace

std::string which_are_set(const ClusterOptions& options) {
  std::vector<std::string> sources;
  for (const auto& entry : options) sources.push_back(entry.second);
  if (sources.size() < 2) return joined(sources) + " is set";
  return joined({sources.begin(), sources.end() - 1}) + " and " + sources.back() + " are set";
}

ClusterResult<void> select_cluster(Settings& settings, const ClusterOptions& options, std::string_view program) {
  ClusterOptions naming = options;
  naming.erase("--key");  // A key says who you are, and not where the cluster is.
  if (naming.empty()) {
    const auto saved = load_saved_cluster();
    if (!saved) return fail(saved.error());
    if (const auto& choice = *saved) return select_saved_cluster(settings, *choice, program);
  }
  settings.search_note =
      places_searched(settings) + ", because " +
      (naming.empty() ? "you have not chosen a cluster. To find one on your network, run `gavel cluster use`"
                      : which_are_set(naming));
  if (!options.contains("--node") && !options.contains("--beacon-address") && !options.contains("--beacon-interface"))
    select_on_this_machine(settings, options, program);
  return {};
}

}  // namespace gavel::cli
