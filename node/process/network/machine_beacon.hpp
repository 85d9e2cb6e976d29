// Repeats a network node's beacon on loopback, so that clients on its machine find it without using the network.
#pragma once

#include <optional>

#include "common/bus/bus.hpp"

namespace gavel::node {

class MachineBeacon {
 public:
  /// Does nothing if the bus already broadcasts its beacons on loopback.
  Result<void> open(bus::Bus& bus, std::uint16_t port);
  void set(const Bytes& beacon) { beacon_ = beacon; }
  void send();
  /// Responds to probes, whatever cluster they name. Returns false for another descriptor.
  bool on_fd(int fd);

 private:
  std::optional<bus::Beacon> socket_;
  Bytes beacon_;
};

}  // namespace gavel::node
