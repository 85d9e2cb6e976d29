#include "node/process/network/machine_beacon.hpp"

#include "common/bus/machine_beacons.hpp"
#include "common/wire/any_cluster.hpp"

namespace gavel::node {

Result<void> MachineBeacon::open(bus::Bus& bus, std::uint16_t port) {
  if (bus.beacon_address().starts_with(bus::kLoopbackBroadcast)) return {};
  auto opened = bus::Beacon::open({.address = bus::kMachineBeaconGroup, .port = port}, bus::kLoopbackAddress);
  if (!opened) return tl::unexpected<Error>(opened.error());
  bus.watch_fd(socket_.emplace(*std::move(opened)).fd());
  return {};
}

void MachineBeacon::send() {
  if (socket_ && !beacon_.empty()) socket_->send(beacon_);
}

bool MachineBeacon::on_fd(int fd) {
  if (!socket_ || fd != socket_->fd()) return false;
  bool probed = false;
  socket_->receive([&probed](BytesView datagram, const std::string& /*from*/) {
    const auto opened = wire::open(datagram, wire::cluster_named_in(datagram));
    probed = probed || (opened && opened->kind == wire::Probe::kKind);
  });
  if (probed) send();
  return true;
}

}  // namespace gavel::node
