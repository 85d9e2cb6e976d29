#include "tools/bench/cluster/ports.hpp"

#include <netinet/in.h>
#include <unistd.h>

#include <algorithm>
#include <array>

#include "client/print/failure.hpp"
#include "common/bus/bus.hpp"
#include "common/bus/clock.hpp"

namespace gavel::bench {
namespace {

bool can_bind(int type, in_addr_t host, int port) {
  const sockaddr_in address{AF_INET, htons(static_cast<std::uint16_t>(port)), {htonl(host)}, {}};
  const int fd = ::socket(AF_INET, type | SOCK_CLOEXEC, 0);
  const bool is_bound = ::bind(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0;
  ::close(fd);
  return is_bound;
}

}  // namespace

// Both ranges are below the ports that the kernel assigns to outgoing connections.
std::uint16_t free_beacon_port() {
  for (int attempt = 0; attempt < 200; ++attempt) {
    const auto port = static_cast<std::uint16_t>(20'000 + bus::random_seed() % 10'000);
    if (can_bind(SOCK_DGRAM, INADDR_ANY, port)) return port;
  }
  cli::fail_with(cli::Exit::internal, "no free UDP port between 20000 and 30000 for discovery");
}

std::uint16_t first_of_free_ports(int count) {
  int free_in_a_row = 0;
  for (int port = 7'600; port < 10'000; ++port) {
    free_in_a_row = can_bind(SOCK_STREAM, INADDR_LOOPBACK, port) ? free_in_a_row + 1 : 0;
    if (free_in_a_row == count) return static_cast<std::uint16_t>(port + 1 - count);
  }
  cli::fail_with(cli::Exit::internal, "cannot start a server: too few ports from 7600 to 9999 are free");
}

std::vector<std::string> free_member_addresses() {
  std::array<std::unique_ptr<bus::Bus>, 3> taken;
  std::vector<std::string> addresses;
  for (auto& each : taken) {
    bus::BusOptions options;
    options.beacon.enabled = false;
    auto opened = bus::Bus::open(options);
    if (!opened) cli::fail_with(cli::Exit::internal, opened.error().message);
    each = *std::move(opened);
    addresses.push_back(bus::to_text(*bus::parse_endpoint(each->endpoints().client)));
  }
  std::ranges::sort(addresses);
  return addresses;
}

}  // namespace gavel::bench
