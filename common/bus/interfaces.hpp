// This machine's IPv4 addresses, and what of a network can be said by them. They come and go while a program runs: each
// call asks the kernel.
#pragma once

#include <string>
#include <vector>

#include "common/base/result.hpp"

namespace gavel::bus {

struct Interface {
  std::string name;       ///< "eth0"
  std::string address;    ///< "a.b.c.d"; an interface with several is listed with each
  std::string broadcast;  ///< its network's, from the netmask where the interface was given none; empty: it has none
  bool loopback = false;
  std::string subnet = {};  ///< Such as "192.168.1.0/24".
};

/// Those that are up and have an IPv4 address, in the kernel's order.
Result<std::vector<Interface>> interfaces();

}  // namespace gavel::bus
