#include "common/bus/interfaces.hpp"

#include <arpa/inet.h>
#include <ifaddrs.h>
#include <net/if.h>
#include <netinet/in.h>

#include <bit>
#include <cerrno>
#include <cstring>
#include <memory>

namespace gavel::bus {
namespace {

in_addr address_in(const sockaddr* address) {
  return address ? reinterpret_cast<const sockaddr_in*>(address)->sin_addr : in_addr{};
}

std::string text_of(in_addr address) {
  char text[INET_ADDRSTRLEN] = {};
  inet_ntop(AF_INET, &address, text, sizeof text);
  return text;
}

/// Where an address was added without a broadcast address, the system gives that address itself, or its peer's, for
/// one.
std::string broadcast_of(const ifaddrs& each) {
  constexpr std::uint32_t kTwoHosts = 0xFFFFFFFE;  // a network of one or two addresses has none to spare
  const in_addr mask = address_in(each.ifa_netmask);
  if ((each.ifa_flags & IFF_BROADCAST) == 0 || ntohl(mask.s_addr) >= kTwoHosts) return {};
  const in_addr given = address_in(each.ifa_broadaddr);
  if ((given.s_addr | mask.s_addr) == INADDR_BROADCAST) return text_of(given);
  return text_of({address_in(each.ifa_addr).s_addr | ~mask.s_addr});
}

std::string subnet_of(const ifaddrs& each) {
  const in_addr_t mask = address_in(each.ifa_netmask).s_addr;
  return text_of(in_addr{address_in(each.ifa_addr).s_addr & mask}) + "/" + std::to_string(std::popcount(mask));
}

}  // namespace

Result<std::vector<Interface>> interfaces() {
  ifaddrs* list = nullptr;
  if (getifaddrs(&list) != 0) return fail(std::string("cannot list the network interfaces: ") + std::strerror(errno));
  const std::unique_ptr<ifaddrs, void (*)(ifaddrs*)> owner(list, freeifaddrs);
  std::vector<Interface> out;
  for (const ifaddrs* each = list; each != nullptr; each = each->ifa_next) {
    if (each->ifa_addr == nullptr || each->ifa_addr->sa_family != AF_INET || (each->ifa_flags & IFF_UP) == 0) continue;
    out.push_back({each->ifa_name, text_of(address_in(each->ifa_addr)), broadcast_of(*each),
                   (each->ifa_flags & IFF_LOOPBACK) != 0, subnet_of(*each)});
  }
  return out;
}

}  // namespace gavel::bus
