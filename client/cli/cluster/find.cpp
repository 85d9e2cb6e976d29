// find: listens for the nodes' beacons.
#include <map>
#include <optional>

#include "client/cli/commands.hpp"
#include "client/print/rows.hpp"
#include "client/remote/beacon_search.hpp"
#include "common/base/print.hpp"
#include "common/bus/clock.hpp"
#include "common/bus/endpoint.hpp"
#include "common/bus/machine_beacons.hpp"

namespace gavel::cli {
namespace {

/// Where to listen for the peers of a node that runs on this machine.
Settings on_network_of(const wire::Beacon& own_node, Settings settings) {
  settings.beacon_address.clear();
  if (const auto address = bus::parse_endpoint(own_node.client)) settings.beacon_interface = address->host;
  return settings;
}

void find(Context& context, const std::string& duration) {
  const auto length = parse_duration(duration);
  if (!length) fail_with(Exit::usage, "--duration " + length.error().message);
  BeaconSearch search(context.settings);
  if (!search.problem().empty()) fail_with(Exit::internal, "cannot listen for beacons: " + search.problem());

  std::map<Uid, wire::Beacon> found;
  std::map<std::string, std::uint64_t> strangers;
  const auto on_datagram = [&](BytesView datagram, const std::string& from) {
    const auto opened = wire::open(datagram, context.settings.cluster);
    if (!opened) {
      ++strangers[from + ": " + harmless(opened.error().message)];
      return;
    }
    const auto message = opened->body<wire::Discovery>();
    if (const auto* one = message ? std::get_if<wire::Beacon>(&*message) : nullptr) found[one->uid] = *one;
  };
  const Bytes probe = wire::seal(wire::Envelope{context.settings.cluster, {}, {}, {}}, wire::Probe{});
  // Only this machine's nodes send beacons to its multicast group.
  const bool is_own_node = context.settings.beacon_address == bus::kMachineBeaconGroup;
  std::optional<BeaconSearch> network;
  const TimePoint until = bus::steady_now() + *length;
  for (TimePoint probe_at = kLongAgo; bus::steady_now() < until && !interrupted();) {
    if (probe_at <= bus::steady_now()) {
      search.probe(probe);
      if (network) network->probe(probe);
      probe_at = bus::steady_now() + 200ms;
    }
    search.wait();
    search.receive(on_datagram);
    if (is_own_node && !network && !found.empty())
      network.emplace(on_network_of(found.begin()->second, context.settings));
    if (network) network->receive(on_datagram);
  }

  Section section{
      "nodes",
      {{"node", "NODE"}, {"uid", "UID"}, {"member", "MEMBER"}, {"clients", "CLIENTS"}, {"client_endpoint", "ENDPOINT"}},
      {},
      ""};
  for (const auto& [uid, one] : found)
    section.rows.push_back({{"node", one.name},
                            {"uid", gavel::print(uid)},
                            {"member", one.member},
                            {"clients", one.clients},
                            {"client_endpoint", one.client},
                            {"peer_endpoint", one.peer},
                            {"pub_endpoint", one.pub}});
  if (interrupted()) fail_with(Exit::interrupted, "");
  context.output().list(section);
  for (const auto& [what, count] : strangers)
    std::cerr << "gavel: ignored " << plural(count, "packet") << " from " << what << '\n';
  if (found.empty())
    fail_with(
        Exit::no_quorum,
        "found no node of cluster '" + context.settings.cluster + "' on UDP port " +
            std::to_string(context.settings.beacon_port) + " within " + print(*length) +
            "; check --cluster and --beacon-port, or run `gavel cluster use` to search the local networks\ngavel: " +
            context.settings.search_note);
}

}  // namespace

void add_find_command(args::Command& cluster, Context& context) {
  auto* look = cluster.add_subcommand("find",
                                      "Discover nodes by listening for their UDP beacons\n\n"
                                      "Examples:\n"
                                      "  gavel cluster find\n"
                                      "  gavel cluster find --duration 3s");
  auto* duration = cluster.keep<std::string>("1s");
  look->add_option("--duration", *duration, "Listen for this long")->capture_default_str();
  look->callback(context.deferred([&context, duration] { find(context, *duration); }));
}

}  // namespace gavel::cli
