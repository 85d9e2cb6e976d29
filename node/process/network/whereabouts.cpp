#include "node/process/network/whereabouts.hpp"

#include <arpa/inet.h>
#include <linux/ethtool.h>
#include <linux/sockios.h>
#include <net/if.h>
#include <netdb.h>
#include <poll.h>
#include <sys/ioctl.h>
#include <sys/socket.h>
#include <unistd.h>

#include <algorithm>
#include <fstream>
#include <map>
#include <memory>
#include <vector>

#include "common/bus/interfaces.hpp"
#include "common/bus/resolver.hpp"
#include "node/process/settings/settings.hpp"

namespace gavel::node {
namespace {

constexpr int kLookAgainMs = 200;

bool is_numeric(const std::string& host) { return bus::parse_address(host).has_value(); }

/// Those that other machines could reach.
std::vector<std::string> outside_of(const std::vector<bus::Interface>& all) {
  std::vector<std::string> out;
  for (const auto& each : all)
    if (!each.loopback) out.push_back(each.address);
  return out;
}

/// `subnet` has the form of bus::Interface::subnet.
bool is_in_subnet(const std::string& address, const std::string& subnet) {
  const std::size_t slash = subnet.find('/');
  in_addr host{};
  in_addr network{};
  if (::inet_pton(AF_INET, address.c_str(), &host) != 1 ||
      ::inet_pton(AF_INET, subnet.substr(0, slash).c_str(), &network) != 1)
    return false;
  const std::uint64_t different_bits = ntohl(host.s_addr ^ network.s_addr);
  return different_bits >> (32 - std::stoi(subnet.substr(slash + 1))) == 0;
}

std::vector<std::string> interfaces_with_default_route() {
  std::vector<std::string> names;
  std::ifstream routes("/proc/net/route");
  for (std::string name, destination, rest; routes >> name >> destination && std::getline(routes, rest);)
    if (destination == "00000000") names.push_back(name);
  return names;
}

/// Asks the kernel, because /sys can show another network namespace.
bool is_bridge(const std::string& name) {
  ethtool_drvinfo driver{};
  driver.cmd = ETHTOOL_GDRVINFO;
  ifreq request{};
  name.copy(request.ifr_name, IFNAMSIZ - 1);
  request.ifr_data = reinterpret_cast<char*>(&driver);
  const int probe = ::socket(AF_INET, SOCK_DGRAM | SOCK_CLOEXEC, 0);
  const bool known = probe >= 0 && ::ioctl(probe, SIOCETHTOOL, &request) == 0;
  if (probe >= 0) ::close(probe);
  return known && std::string_view(driver.driver) == "bridge";
}

/// Returns the addresses that a node on 0.0.0.0 could advertise. Docker or a VPN may have added some since its last
/// run, so it keeps its last address, or else that address's subnet, in which DHCP may have assigned another.
/// Otherwise, a bridge without the default route does not count, because it normally leads only to local containers.
std::vector<std::string> candidates_among(std::vector<bus::Interface> all, const std::string& last_address) {
  std::erase_if(all, [](const bus::Interface& each) { return each.name == "docker0"; });
  if (std::ranges::contains(outside_of(all), last_address)) return {last_address};
  auto nearby = all;
  std::erase_if(nearby, [&](const bus::Interface& each) { return !is_in_subnet(last_address, each.subnet); });
  if (auto addresses = outside_of(nearby); !addresses.empty()) return addresses;
  const auto routed = interfaces_with_default_route();
  std::erase_if(all,
                [&](const auto& each) { return !std::ranges::contains(routed, each.name) && is_bridge(each.name); });
  return outside_of(all);
}

/// At boot, Docker's bridge can get its address long before DHCP responds. A machine that has really moved to another
/// network normally has a default route, which such a bridge does not add.
bool awaits_last_network(const std::vector<bus::Interface>& all, const std::string& last_address) {
  const auto has_it = [&](const bus::Interface& each) { return is_in_subnet(last_address, each.subnet); };
  return !last_address.empty() && std::ranges::none_of(all, has_it) && interfaces_with_default_route().empty();
}

/// Beacons go by IPv4, whatever they tell.
std::string sender_of_beacons(const std::string& address, const std::vector<bus::Interface>& all) {
  const auto outside = outside_of(all);
  if (!bus::is_ipv6(address)) return address;
  return address == "::1" || outside.empty() ? "127.0.0.1" : outside.front();
}

std::string joined(const std::vector<std::string>& words) {
  std::string out;
  for (const auto& word : words) out += (out.empty() ? "" : ", ") + word;
  return out;
}

std::string not_here(const std::string& address, const std::vector<bus::Interface>& all) {
  const auto there = joined(outside_of(all));
  return "no network interface has the address " + address + " (" +
         (there.empty() ? "no interface has an address yet" : "available: " + there) + ")";
}

/// One look at the machine: everything was found, or `missing` says what is not there yet.
struct Look {
  Whereabouts found;
  std::string missing;
  bool asking = false;  ///< the resolver has not answered yet
};

class Search {
 public:
  Search(const Settings& settings, std::string subnet, std::string last_address)
      : subnet_(std::move(subnet)),
        last_address_(std::move(last_address)),
        listen_(*bus::parse_host(settings.listen)),
        advertise_(settings.advertise.empty() ? bus::HostAndPort{} : *bus::parse_host(settings.advertise)),
        metrics_(settings.metrics.empty() ? std::string() : bus::parse_address(settings.metrics)->host) {
    for (const auto& host : {listen_.host, advertise_.host})
      if (!host.empty() && !is_numeric(host)) names_.push_back(host);
  }

  Result<Look> look();
  /// Until something may have changed. False: a signal stops the node.
  bool wait(const Signals& signals, Log& log);

 private:
  Result<Look> look_everywhere(const std::vector<bus::Interface>& all) const;
  std::string address_of(const std::string& host, const std::vector<bus::Interface>& all, Look& look);

  const std::string subnet_;
  const std::string last_address_;
  const bus::HostAndPort listen_;
  const bus::HostAndPort advertise_;
  const std::string metrics_;
  std::vector<std::string> names_;  ///< among those
  std::optional<bus::Resolver> resolver_;
  std::map<std::string, bus::Resolver::News> resolved_;
};

/// Empty, and a reason in `look`, if that is not known yet. An interface goes before a name.
std::string Search::address_of(const std::string& host, const std::vector<bus::Interface>& all, Look& look) {
  if (is_numeric(host)) return host;
  const auto named = std::find_if(all.begin(), all.end(), [&](const auto& each) { return each.name == host; });
  if (named != all.end()) return named->address;
  if (!resolver_) resolver_.emplace(names_);
  for (auto& news : resolver_->take()) resolved_[news.host] = news;
  const auto known = resolved_.find(host);
  if (known != resolved_.end() && !known->second.addresses.empty()) {
    const auto& addresses = known->second.addresses;
    const auto own = std::find_if(addresses.begin(), addresses.end(), is_here);
    return own != addresses.end() ? *own : addresses.front();
  }
  look.asking = known == resolved_.end();
  look.missing = look.asking ? "the DNS lookup of '" + host + "' has not returned yet" : known->second.trouble;
  return {};
}

/// All interfaces: others are told the only address that the machine has, or the one that the operator names.
Result<Look> Search::look_everywhere(const std::vector<bus::Interface>& all) const {
  auto outside = candidates_among(all, last_address_);
  const bool only_bridges = outside.empty();
  if (only_bridges) outside = outside_of(all);
  Look out;
  out.found.listen = {listen_.host, listen_.port};
  if (bus::is_ipv6(listen_.host)) {
    if (advertise_.host.empty())
      return fail("--listen " + listen_.host +
                  ": use --advertise to set the address at which other nodes reach this machine");
    out.found.own = sender_of_beacons(listen_.host, all);
  } else if (outside.empty()) {
    out.missing =
        "this machine has only a loopback address so far (use --listen 127.0.0.1 to serve local clients only)";
  } else if (only_bridges && advertise_.host.empty()) {
    out.missing =
        "only a bridge, such as Docker's, has an address so far (if other nodes can reach it, pass --advertise " +
        outside.front() + ")";
  } else if (outside.size() > 1 && advertise_.host.empty()) {
    return fail("--listen 0.0.0.0: this machine has several addresses (" + joined(outside) +
                "); use --advertise to choose the one at which other nodes reach it");
  } else if (advertise_.host.empty() && awaits_last_network(all, last_address_)) {
    out.missing = "this machine has neither its last address, " + last_address_ + ", nor a default route yet (if " +
                  outside.front() + " is its new address, start the node once with --advertise " + outside.front() +
                  ")";
  } else {
    out.found.own = outside.front();
    out.found.advertise = outside.front();
  }
  return out;
}

Result<Look> Search::look() {
  auto all = bus::interfaces();
  if (!all) return tl::make_unexpected(all.error());
  Look out;
  if (!subnet_.empty()) {
    std::erase_if(*all, [this](const bus::Interface& each) {
      return each.subnet != subnet_ || !(bus::is_any(listen_.host) || each.name == listen_.host);
    });
    if (all->empty()) return Look{.found = {}, .missing = "there is no address in the network " + subnet_};
    all->resize(1);
  }
  if (bus::is_any(listen_.host)) {
    auto everywhere = look_everywhere(*all);
    if (!everywhere || !everywhere->missing.empty()) return everywhere;
    out = *std::move(everywhere);
  } else {
    const std::string address = address_of(listen_.host, *all, out);
    if (address.empty()) return out;
    if (!is_here(address)) out.missing = not_here(address, *all);
    out.found = {{address, listen_.port}, {}, sender_of_beacons(address, *all)};
  }
  if (!advertise_.host.empty() && out.missing.empty()) {
    const std::string told = address_of(advertise_.host, *all, out);
    out.found.advertise = told.empty() ? told : bus::to_text({told, advertise_.port});
    const bool own = std::any_of(all->begin(), all->end(), [&](const auto& each) { return each.address == told; });
    if (bus::is_any(listen_.host) && own) out.found.own = told;
  }
  if (!metrics_.empty() && out.missing.empty() && !is_here(metrics_))
    out.missing = "for --metrics, " + not_here(metrics_, *all);
  return out;
}

bool Search::wait(const Signals& signals, Log& log) {
  pollfd fds[] = {{signals.fd(), POLLIN, 0}, {resolver_ ? resolver_->fd() : -1, POLLIN, 0}};
  ::poll(fds, 2, kLookAgainMs);
  return signals.take(log) == 0;
}

}  // namespace

bool is_here(const std::string& address) {
  addrinfo wanted{};
  wanted.ai_flags = AI_NUMERICHOST;
  wanted.ai_socktype = SOCK_STREAM;
  addrinfo* found = nullptr;
  if (::getaddrinfo(address.c_str(), nullptr, &wanted, &found) != 0) return false;
  const std::unique_ptr<addrinfo, void (*)(addrinfo*)> at(found, ::freeaddrinfo);
  const int probe = ::socket(at->ai_family, SOCK_STREAM | SOCK_CLOEXEC, 0);
  const bool here = probe >= 0 && ::bind(probe, at->ai_addr, at->ai_addrlen) == 0;
  if (probe >= 0) ::close(probe);
  return here;
}

Result<std::optional<Whereabouts>> find_whereabouts(const Settings& settings, const std::string& subnet,
                                                    const std::string& last_address, const Signals& signals, Log& log) {
  constexpr int kLooksBeforeAnswer = 10;
  Search search(settings, subnet, last_address);
  std::string said;
  for (int looks = 0;; ++looks) {
    auto look = search.look();
    if (!look) return tl::make_unexpected(look.error());
    if (look->missing.empty()) {
      if (!said.empty()) log.info("the network is up: listening at " + look->found.listen.host);
      return std::optional(std::move(look->found));
    }
    if (said.empty() && (!look->asking || looks >= kLooksBeforeAnswer)) {
      said = look->missing;
      log.warn("waiting to listen at " + settings.listen + ": " + said);
    }
    if (!search.wait(signals, log)) return std::optional<Whereabouts>();
  }
}

}  // namespace gavel::node
