#include "tools/mail/greeting.hpp"

#include <netdb.h>
#include <sys/socket.h>
#include <unistd.h>

#include <array>
#include <memory>

namespace gavel::mail {
namespace {

/// Connecting a datagram socket chooses a route, and sends nothing.
std::string own_address_towards(const std::string& host) {
  addrinfo wanted{};
  wanted.ai_socktype = SOCK_DGRAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(host.c_str(), "25", &wanted, &found) != 0) found = nullptr;
  const std::unique_ptr<addrinfo, decltype(&::freeaddrinfo)> owner(found, ::freeaddrinfo);
  for (const addrinfo* one = found; one != nullptr; one = one->ai_next) {
    const int probe = ::socket(one->ai_family, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (probe < 0) continue;
    sockaddr_storage storage{};
    auto* own = reinterpret_cast<sockaddr*>(&storage);
    socklen_t size = sizeof storage;
    std::array<char, NI_MAXHOST> text{};
    const bool has_route = ::connect(probe, one->ai_addr, one->ai_addrlen) == 0 &&
                           ::getsockname(probe, own, &size) == 0 &&
                           ::getnameinfo(own, size, text.data(), NI_MAXHOST, nullptr, 0, NI_NUMERICHOST) == 0;
    ::close(probe);
    const std::string address = text.data();
    if (has_route) return (one->ai_family == AF_INET6 ? "IPv6:" : "") + address.substr(0, address.find('%'));
  }
  return "127.0.0.1";
}

}  // namespace

std::string with_greeting_name(const std::string& url) {
  const auto start = url.find("://") + 3;
  const auto path = url.find('/', start);
  if (path < url.size() - 1) return url;
  const std::string base = url.substr(0, path) + "/";
  std::array<char, 256> buffer{};
  const std::string name = ::gethostname(buffer.data(), buffer.size() - 1) == 0 ? buffer.data() : "";
  if (name.find('.') != std::string::npos && !name.ends_with(".localdomain") && !name.ends_with(".local"))
    return base + name;
  const std::string server = base.substr(start);
  const std::string host =
      server.starts_with('[') ? server.substr(1, server.find(']') - 1) : server.substr(0, server.find_first_of(":/"));
  return base + "%5B" + own_address_towards(host) + "%5D";
}

}  // namespace gavel::mail
