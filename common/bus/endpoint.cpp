#include "common/bus/endpoint.hpp"

#include <arpa/inet.h>
#include <netdb.h>
#include <netinet/in.h>
#include <sys/socket.h>

#include <algorithm>
#include <array>
#include <cctype>
#include <limits>
#include <memory>
#include <string_view>

#include "common/base/numbers.hpp"

namespace gavel::bus {
namespace {

constexpr std::string_view kTcp = "tcp://";
constexpr int kLastBasePort = 65533;

Result<std::uint16_t> parse_port(std::string_view text) {
  if (const auto port = number_in<std::uint16_t>(text)) return *port;
  return fail("'" + std::string(text) + "' is not a valid port: expected a number from 1 to 65535");
}

// These return the canonical form of an address, or an empty string if it is not of that family.
std::string ipv4_in(const std::string& host) {
  in_addr parsed{};
  return inet_pton(AF_INET, host.c_str(), &parsed) == 1 ? host.c_str() : "";  // It accepts no other form.
}
std::string ipv6_in(const std::string& host) {
  in6_addr parsed{};
  std::array<char, INET6_ADDRSTRLEN> text{};
  if (inet_pton(AF_INET6, host.c_str(), &parsed) != 1) return {};
  return inet_ntop(AF_INET6, &parsed, text.data(), text.size());
}

/// "[::1]:7400", "[::1]", "::1".
Result<HostAndPort> split_ipv6(const std::string& text) {
  const auto end = text.starts_with('[') ? text.find(']') : text.size();
  const auto host = ipv6_in(text.starts_with('[') ? text.substr(1, end - 1) : text);
  const auto rest = end < text.size() ? std::string_view(text).substr(end + 1) : std::string_view();
  if (host.empty() || end == std::string::npos || !(rest.empty() || rest.front() == ':'))
    return fail("'" + text + "' is not a valid IPv6 address: expected the form [2001:db8::7]:7400, without a zone");
  if (rest.empty()) return HostAndPort{host, 0};
  const auto port = parse_port(rest.substr(1));
  if (!port) return tl::make_unexpected(port.error());
  return HostAndPort{host, *port};
}

Result<HostAndPort> split(const std::string& text) {
  if (text.starts_with('[') || std::count(text.begin(), text.end(), ':') > 1) return split_ipv6(text);
  const auto colon = text.rfind(':');
  if (colon == std::string::npos) return HostAndPort{text, 0};
  const auto port = parse_port(std::string_view(text).substr(colon + 1));
  if (!port) return tl::make_unexpected(port.error());
  return HostAndPort{text.substr(0, colon), *port};
}

bool is_numeric(const std::string& host) { return is_ipv6(host) || !ipv4_in(host).empty(); }

}  // namespace

Result<Address> parse_address(const std::string& text) {
  auto parts = split(text);
  if (!parts) return tl::make_unexpected(parts.error());
  if (!is_numeric(parts->host))
    return fail("'" + text + "' is not a valid IP address: expected ADDRESS or ADDRESS:PORT");
  return Address{std::move(parts->host), parts->port};
}

Result<HostAndPort> parse_host(const std::string& text) {
  auto parts = split(text);
  if (!parts || is_ipv6(parts->host)) return parts;
  const auto may_name = [](char c) {
    return std::isalnum(static_cast<unsigned char>(c)) || c == '-' || c == '.' || c == '_';
  };
  if (parts->host.empty() || !std::all_of(parts->host.begin(), parts->host.end(), may_name))
    return fail("'" + text + "' is not a valid address: expected an IP address or a host name, with an optional port");
  // No name ends in a number: it was meant as an address.
  const auto last = parts->host.substr(parts->host.rfind('.') + 1);
  const bool is_number =
      !last.empty() && std::all_of(last.begin(), last.end(), [](unsigned char c) { return std::isdigit(c) != 0; });
  if (is_number && ipv4_in(parts->host).empty())
    return fail("'" + text + "' is not a valid IPv4 address: expected four numbers up to 255, with an optional :PORT");
  return parts;
}

namespace {

template <class SocketAddress, int Family>
Result<std::vector<std::string>> addresses_of_family(const std::string& host, auto address_in) {
  addrinfo wanted{};
  wanted.ai_family = Family;
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  const int error = getaddrinfo(host.c_str(), nullptr, &wanted, &found);
  if (error != 0) return fail("cannot resolve '" + host + "': " + gai_strerror(error));
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> owner(found, freeaddrinfo);
  std::vector<std::string> out;
  for (const addrinfo* each = found; each != nullptr; each = each->ai_next) {
    std::array<char, INET6_ADDRSTRLEN> text{};
    inet_ntop(Family, address_in(reinterpret_cast<const SocketAddress*>(each->ai_addr)), text.data(), text.size());
    out.emplace_back(text.data());
  }
  return out;
}

}  // namespace

Result<std::vector<std::string>> addresses_of(const std::string& host) {
  auto found =
      addresses_of_family<sockaddr_in, AF_INET>(host, [](const sockaddr_in* address) { return &address->sin_addr; });
  if (found) return found;
  auto later = addresses_of_family<sockaddr_in6, AF_INET6>(
      host, [](const sockaddr_in6* address) { return &address->sin6_addr; });
  return later ? later : found;
}

Result<Address> resolve(const std::string& host_port) {
  const auto parts = split(host_port);
  if (!parts) return tl::make_unexpected(parts.error());
  if (parts->host.empty() || parts->port == 0) return fail("'" + host_port + "' should be host:port");
  const auto found = addresses_of(parts->host);
  if (!found) return tl::make_unexpected(found.error());
  return Address{found->front(), parts->port};
}

Result<Address> parse_endpoint(const std::string& endpoint) {
  if (endpoint.starts_with(kTcp)) {
    const auto address = parse_address(endpoint.substr(kTcp.size()));
    if (address && address->port != 0 && !is_any(address->host)) return address;
  }
  return fail("'" + endpoint.substr(0, 64) + "' is not a valid endpoint: expected tcp://ADDRESS:PORT");
}

std::string to_text(const Address& address) {
  const std::string host = is_ipv6(address.host) ? "[" + address.host + "]" : address.host;
  return address.port == 0 ? host : host + ":" + std::to_string(address.port);
}

std::string to_endpoint(const Address& address) { return std::string(kTcp) + to_text(address); }

Result<std::string> beyond(const std::string& endpoint, std::uint16_t ports) {
  auto address = parse_endpoint(endpoint);
  if (!address) return tl::make_unexpected(address.error());
  const int port = address->port + ports;
  if (port > std::numeric_limits<std::uint16_t>::max())
    return fail("the port of " + endpoint + " is too high: adding " + std::to_string(ports) + " exceeds 65535");
  address->port = static_cast<std::uint16_t>(port);
  return to_endpoint(*address);
}

Result<Endpoints> endpoints_at(const Address& base) {
  if (base.port == 0 || base.port > kLastBasePort) {
    return fail("a node's first port must be from 1 to " + std::to_string(kLastBasePort) + ", not " +
                std::to_string(base.port) + ": a node binds three consecutive ports");
  }
  const auto at = [&](int offset) { return to_endpoint({base.host, static_cast<std::uint16_t>(base.port + offset)}); };
  return Endpoints{.client = at(0), .peer = at(1), .pub = at(2)};
}

}  // namespace gavel::bus
