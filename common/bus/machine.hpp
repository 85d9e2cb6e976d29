// Tells which endpoints belong to the same machine.
#pragma once

#include <string>

#include "common/bus/endpoint.hpp"

namespace gavel::bus {

/// Names the machine that has this endpoint. All loopback addresses belong to one machine.
inline std::string machine_at(const std::string& endpoint) {
  const std::string host = parse_endpoint(endpoint).value_or(Address{}).host;
  return is_loopback(host) ? "localhost" : host;
}

}  // namespace gavel::bus
