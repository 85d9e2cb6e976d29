// The nodes that --join names, and where they are now: a name may not be known yet when the node starts, may mean
// several machines, and may come to mean others while the node runs.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/bus/bus.hpp"
#include "common/bus/endpoint.hpp"
#include "common/bus/resolver.hpp"
#include "node/process/log.hpp"

namespace gavel::node {

class Seeds {
 public:
  /// `typed`: "host:port" each, checked before; `former`: endpoints.
  Seeds(const std::vector<std::string>& typed, std::vector<std::string> former);

  /// Adds a seed while the node runs. A new host name changes fd(), and `bus` then watches the new one. An error's
  /// message is for the operator.
  Result<void> add(const std::string& typed, bus::Bus& bus);

  /// All of them, as send() takes them.
  std::vector<std::string> names() const;
  /// Where those that --join names take clients, as far as that is known.
  std::vector<std::string> gateways(const std::string& but) const;
  /// The cluster was found: those of the life before are asked no more.
  void forget_former(bus::Bus& bus);

  /// Readable when something is known of them; -1: there are none.
  int fd() const { return resolver_ ? resolver_->fd() : -1; }
  /// Takes it, and ends connections to where a seed is no longer.
  void take_news(bus::Bus& bus, Log& log);
  /// To wherever the seed is, which is named as it was typed, or is an endpoint; to nobody while that is not known.
  void send(bus::Bus& bus, const std::string& seed, BytesView frame) const;

 private:
  struct Seed {
    std::uint16_t port = 0;
    std::vector<std::string> addresses;
  };
  static constexpr std::size_t kMostSeeds = 64;  ///< Limits add(), because each seed costs a connection.

  /// Returns whether the seed has a host name that is new to the resolver.
  bool insert(const std::string& typed, const bus::HostAndPort& place);
  void start_resolver();
  static std::string endpoint(const std::string& address, std::uint16_t port);

  std::map<std::string, std::vector<std::string>> typed_by_host_;
  std::map<std::string, Seed> seeds_;  ///< by what was typed
  std::vector<std::string> former_;
  bool former_wanted_ = true;
  std::optional<bus::Resolver> resolver_;
};

}  // namespace gavel::node
