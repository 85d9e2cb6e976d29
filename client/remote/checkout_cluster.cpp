#include "client/remote/checkout_cluster.hpp"

#include <poll.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <iostream>
#include <optional>
#include <sstream>

#include "client/print/output.hpp"
#include "common/bus/beacon.hpp"
#include "common/bus/clock.hpp"
#include "common/wire/discovery_messages.hpp"
#include "common/wire/envelope.hpp"

namespace gavel::cli {
namespace {

struct CheckoutCluster {
  std::filesystem::path directory;
  std::string name;
  std::uint16_t beacon_port = 0;
};

std::string text_of_file(const std::filesystem::path& path) {
  std::ostringstream text;
  text << std::ifstream(path).rdbuf();
  return text.str();
}

/// The start time tells the node from a later process with the same ID.
bool is_running_node(const Row& node) {
  constexpr int kFieldsFromStateToStart = 19;
  const std::string status = text_of_file("/proc/" + node.at("pid").dump() + "/stat");
  std::istringstream fields(status.substr(status.rfind(')') + 1));
  std::string state;
  std::string started;
  fields >> state;
  for (int field = 0; field < kFieldsFromStateToStart; ++field) fields >> started;
  return state != "Z" && started == node.at("started").dump();
}

/// Reads the file that tools/cluster/local_cluster.py writes. Another user's file must not decide where passwords go.
std::optional<CheckoutCluster> running_cluster_in(const std::filesystem::path& directory) {
  const std::filesystem::path file = directory / "cluster.json";
  struct stat status {};
  if (::stat(file.c_str(), &status) != 0 || status.st_uid != ::geteuid()) return std::nullopt;
  try {
    const Row state = Row::parse(text_of_file(file));
    const Row& nodes = state.at("nodes");
    if (std::none_of(nodes.begin(), nodes.end(), is_running_node)) return std::nullopt;
    return CheckoutCluster{.directory = directory,
                           .name = state.at("cluster").get<std::string>(),
                           .beacon_port = state.at("beacon_port").get<std::uint16_t>()};
  } catch (const Row::exception&) {
    return std::nullopt;  // `make status` explains what is wrong with the file.
  }
}

std::optional<CheckoutCluster> find_checkout_cluster() {
  std::error_code error;
  const std::filesystem::path start = std::filesystem::current_path(error);
  for (auto root = start; root.has_relative_path(); root = root.parent_path())
    if (std::filesystem::exists(root / "tools/cluster/cluster", error))
      return running_cluster_in((root / "build/cluster").lexically_relative(start));
  return std::nullopt;
}

bool may_have_udp_listener(std::uint16_t port) {
  std::ifstream sockets("/proc/net/udp");
  if (!sockets) return true;
  for (std::string number, local, rest; sockets >> number >> local && std::getline(sockets, rest);)
    if (std::strtoul(local.substr(local.find(':') + 1).c_str(), nullptr, 16) == port) return true;
  return false;
}

bool default_cluster_responds(const Settings& settings) {
  constexpr Duration kWaitForBeacon = 1s;
  constexpr int kPollMillis = 20;
  // Default discovery reaches only this machine, so without a listener there is nothing to wait for.
  if (!may_have_udp_listener(settings.beacon_port)) return false;
  bus::BeaconOptions options;
  options.port = settings.beacon_port;
  auto beacon = bus::Beacon::open(options, settings.beacon_interface);
  if (!beacon) return false;
  beacon->announce(wire::seal(wire::Envelope{settings.cluster, {}, {}, {}}, wire::Probe{}), bus::steady_now());
  bool responded = false;
  for (const TimePoint until = bus::steady_now() + kWaitForBeacon; !responded && bus::steady_now() < until;) {
    beacon->tick(bus::steady_now());
    pollfd readable{beacon->fd(), POLLIN, 0};
    ::poll(&readable, 1, kPollMillis);
    beacon->receive([&](BytesView datagram, const std::string& /*from*/) {
      const auto opened = wire::open(datagram, settings.cluster);
      responded = responded || (opened && opened->kind == wire::Beacon::kKind);
    });
  }
  return responded;
}

}  // namespace

void fall_back_to_checkout_cluster(Settings& settings, std::string_view program) {
  const auto local = find_checkout_cluster();
  if (!local || default_cluster_responds(settings)) return;
  settings.cluster = local->name;
  settings.beacon_port = local->beacon_port;
  std::cerr << program << ": using the local cluster in " << local->directory.string() << '\n';
}

}  // namespace gavel::cli
