// Addresses of a node's three sockets. A node takes three consecutive ports, so that people name a node by one
// "host:port", the first of them, in `--node` as in `--join`. Endpoints that come from outside (a beacon, a message)
// are checked here before ZeroMQ sees them: only tcp, only numbers, so that nobody can make a node resolve a name or
// open a local socket.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace gavel::bus {

/// An IP address and a port, both numeric: host "127.0.0.1" or "::1", port 1 to 65535 (0 where a caller says "any").
struct Address {
  std::string host;
  std::uint16_t port = 0;

  bool operator==(const Address&) const = default;
};

/// What a person types where a name will do as well: host "seed.example", port 0 if none was given.
struct HostAndPort {
  std::string host;
  std::uint16_t port = 0;
};

/// Where a node can be reached, each as parse_endpoint() reads it.
struct Endpoints {
  std::string client;  ///< its ROUTER for clients: the base port
  std::string peer;    ///< its ROUTER for other nodes: base port + 1
  std::string pub;     ///< its PUB: base port + 2

  bool operator==(const Endpoints&) const = default;
};

/// It has been parsed, so that names are none.
inline bool is_ipv6(const std::string& host) { return host.find(':') != std::string::npos; }
/// All addresses of the machine.
inline bool is_any(const std::string& host) { return host == "0.0.0.0" || host == "::"; }
/// Only this machine reaches it.
inline bool is_loopback(const std::string& host) {
  return host.starts_with("127.") || host.starts_with("::ffff:127.") || host == "::1";
}

/// "a.b.c.d:port", "[2001:db8::7]:port", or either without a port (0); numeric only.
Result<Address> parse_address(const std::string& text);
/// "name:port" or "name", where an address will do for a name; whether there is such a one is not asked.
Result<HostAndPort> parse_host(const std::string& text);
/// The addresses that the system's resolver has for a name, one at least, IPv6 only if there is nothing else; it may
/// take seconds (Resolver does not).
Result<std::vector<std::string>> addresses_of(const std::string& host);
/// "host:port" as a person types it, where host may be a name: asks the system's resolver, which may take seconds.
Result<Address> resolve(const std::string& host_port);
/// "tcp://a.b.c.d:port" or "tcp://[2001:db8::7]:port" from outside; fails for anything else, port 0 and 0.0.0.0
/// included.
Result<Address> parse_endpoint(const std::string& endpoint);
/// As parse_address() reads it.
std::string to_text(const Address& address);
std::string to_endpoint(const Address& address);
/// The same address so many ports beyond; `endpoint` is valid. Fails where there are no more.
Result<std::string> beyond(const std::string& endpoint, std::uint16_t ports);
/// The three sockets of the node whose base port this is; 1 <= port <= 65533.
Result<Endpoints> endpoints_at(const Address& base);

}  // namespace gavel::bus
