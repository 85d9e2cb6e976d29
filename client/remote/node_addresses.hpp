// The addresses of the nodes that the user has named. A host name can have several, and they can change.
#pragma once

#include <cstdint>
#include <memory>
#include <string>
#include <vector>

#include "client/print/cluster_error.hpp"
#include "client/print/settings.hpp"
#include "common/bus/endpoint.hpp"
#include "common/bus/resolver.hpp"

namespace gavel::cli {

/// Returns every address of "host:port". It blocks while the system resolves the name.
Result<std::vector<bus::Address>> addresses_of_node(const std::string& node);

class NodeAddresses {
 public:
  /// Resolves Settings::nodes, and blocks meanwhile. It fails if one of them is malformed, or if none resolves.
  static ClusterResult<NodeAddresses> resolve(const Settings& settings);

  /// Returns "tcp://ADDRESS:PORT" for each current address.
  std::vector<std::string> endpoints() const;

  /// Starts a thread that resolves the host names again and again. Returns false if there are only IP addresses.
  bool follow();
  /// After follow(), this descriptor is readable whenever update() has a change to apply. It is -1 before.
  int fd() const { return resolver_ ? resolver_->fd() : -1; }
  /// Never blocks. A name that has stopped resolving keeps its last addresses, because the name server may be down.
  void update();

 private:
  struct Node {
    std::string name;  ///< Empty for an IP address.
    std::uint16_t port = 0;
    std::vector<bus::Address> addresses = {};
  };
  std::vector<Node> nodes_;
  std::unique_ptr<bus::Resolver> resolver_;
};

}  // namespace gavel::cli
