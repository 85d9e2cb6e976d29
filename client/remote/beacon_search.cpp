#include "client/remote/beacon_search.hpp"

#include <poll.h>
#include <sys/epoll.h>
#include <unistd.h>

#include <algorithm>
#include <cerrno>
#include <cstring>

#include "common/bus/endpoint.hpp"
#include "common/bus/interfaces.hpp"
#include "common/bus/machine_beacons.hpp"
#include "common/wire/any_cluster.hpp"

namespace gavel::cli {

BeaconSearch::BeaconSearch(Settings settings) : settings_(std::move(settings)), epoll_(::epoll_create1(EPOLL_CLOEXEC)) {
  if (epoll_ < 0) last_error_ = std::strerror(errno);
  update_sockets();
}

BeaconSearch::~BeaconSearch() {
  if (epoll_ >= 0) ::close(epoll_);
}

std::vector<BeaconSearch::Place> BeaconSearch::places() const {
  if (settings_.discovery == DiscoveryScope::machine)
    return {Place(bus::kLoopbackAddress, bus::kLoopbackBroadcast),
            Place(bus::kLoopbackAddress, bus::kMachineBeaconGroup)};
  const bool everywhere = settings_.discovery == DiscoveryScope::networks;
  if (!everywhere && bus::parse_address(settings_.beacon_interface))
    return {Place(settings_.beacon_interface, settings_.beacon_address)};
  std::vector<Place> found;
  for (const auto& each : bus::interfaces().value_or(std::vector<bus::Interface>()))
    if (everywhere || each.name == settings_.beacon_interface)
      found.emplace_back(each.address, settings_.beacon_address);
  return found;
}

void BeaconSearch::update_sockets() {
  if (epoll_ < 0) return;
  const auto wanted = places();
  if (wanted.empty())
    last_error_ = "'" + settings_.beacon_interface + "' is not an IPv4 address, or an interface that has one";
  std::erase_if(sockets_, [&wanted](const auto& entry) { return std::ranges::count(wanted, entry.first) == 0; });
  for (const Place& place : wanted) {
    if (sockets_.contains(place)) continue;
    auto opened = bus::Beacon::open({.address = place.second, .port = settings_.beacon_port}, place.first);
    epoll_event readable{.events = EPOLLIN, .data = {}};
    if (opened && ::epoll_ctl(epoll_, EPOLL_CTL_ADD, opened->fd(), &readable) == 0)
      sockets_.emplace(place, *std::move(opened));
    else
      last_error_ = opened ? std::strerror(errno) : opened.error().message;
  }
}

std::vector<std::string> BeaconSearch::addresses() const {
  std::vector<std::string> all;
  for (const auto& entry : sockets_) all.push_back(entry.second.address());
  return all;
}

void BeaconSearch::probe(BytesView datagram) {
  update_sockets();
  for (auto& entry : sockets_) entry.second.send(datagram);
}

void BeaconSearch::wait() const {
  constexpr int kLongestMillis = 20;
  pollfd readable{epoll_, POLLIN, 0};
  ::poll(&readable, 1, kLongestMillis);
}

void BeaconSearch::receive(const std::function<void(BytesView, const std::string&)>& on_datagram) {
  const DiscoveryScope scope = settings_.discovery;
  for (auto& entry : sockets_) {
    entry.second.receive([&](BytesView datagram, const std::string& from) {
      if (const auto beacon = wire::beacon_of_any_cluster(datagram); beacon && beacon->cluster == settings_.cluster) {
        if (settings_.chosen_id && beacon->cluster_id != *settings_.chosen_id) return;
        // Loopback nodes and network nodes are usually different clusters, so the client keeps to the first it finds.
        if (scope == DiscoveryScope::machine && beacon->node.member) {
          settings_.discovery = DiscoveryScope::interface;
          settings_.beacon_address = entry.first.second;
        }
      }
      on_datagram(datagram, from);
    });
    if (settings_.discovery != scope) return update_sockets();
  }
}

}  // namespace gavel::cli
