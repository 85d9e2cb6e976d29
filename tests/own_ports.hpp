// Gives a test ports that no other process takes while its server is stopped. tools/cluster/ports.py claims the same
// blocks.
#pragma once

#include <netinet/in.h>
#include <unistd.h>

#include <algorithm>
#include <cstdint>
#include <ranges>
#include <stdexcept>
#include <string>

namespace gavel::ports {

constexpr int kBlock = 100;
constexpr int kFirstBlock = 10'000;
constexpr int kBlocks = 100;
/// A node's client, peer and subscriber ports, each plain and encrypted.
constexpr int kNodePorts = 6;

/// Returns a socket that listens on `port`, or -1 if the port is in use.
inline int listen_on(int port) {
  const sockaddr_in address{AF_INET, htons(static_cast<std::uint16_t>(port)), {htonl(INADDR_LOOPBACK)}, {}};
  const int fd = ::socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const int reuse = 1;  // An earlier test's closed connections do not count.
  ::setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &reuse, sizeof reuse);
  if (::bind(fd, reinterpret_cast<const sockaddr*>(&address), sizeof address) == 0 && ::listen(fd, 1) == 0) return fd;
  ::close(fd);
  return -1;
}

/// The process owns the block until it exits, because it listens on the block's first port.
inline int claim_block() {
  const auto is_free = [](int port) { return ::close(listen_on(port)) == 0; };
  for (int i = 0; i < kBlocks; ++i) {
    const int first = kFirstBlock + kBlock * ((::getpid() + i) % kBlocks);
    const int claim = listen_on(first);
    if (claim >= 0 && std::ranges::all_of(std::views::iota(first + 1, first + kBlock), is_free)) return first;
    ::close(claim);
  }
  throw std::runtime_error("Every block of ports from 10000 to 20000 is in use. Run fewer tests at the same time.");
}

/// Returns the first of a node's six ports. The ports repeat after 16 calls.
inline std::uint16_t own_ports() {
  static const int kClaimed = claim_block();
  static int calls = 0;
  return static_cast<std::uint16_t>(kClaimed + 1 + kNodePorts * (calls++ % (kBlock / kNodePorts)));
}

inline std::string own_address() { return "127.0.0.1:" + std::to_string(own_ports()); }

}  // namespace gavel::ports
