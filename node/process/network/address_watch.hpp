// Notices that the machine has lost the node's IPv4 address, as after a new DHCP lease, and decides whether the node
// follows it to another one.
#pragma once

#include <string>

#include "common/bus/interfaces.hpp"
#include "node/process/network/whereabouts.hpp"

namespace gavel::node {

class AddressWatch {
 public:
  struct Change {
    std::string text;  ///< For the operator. Empty while the machine has the address.
    bool restarts = false;
  };

  /// Watches nothing.
  AddressWatch() = default;
  AddressWatch(const Settings& settings, const Whereabouts& place);

  Change check() const;
  const std::string& subnet() const { return watched_.subnet; }

 private:
  bus::Interface watched_;
  bool on_all_interfaces_ = false;
  /// The option in which the operator has typed an address or a host name, if any.
  std::string fixed_by_;
  bool durable_ = true;
};

}  // namespace gavel::node
