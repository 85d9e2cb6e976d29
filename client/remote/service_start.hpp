// The first connection of a service, which may start at boot before DNS works.
#pragma once

#include <algorithm>
#include <string>
#include <utility>

#include "client/print/advice.hpp"
#include "client/print/settings.hpp"
#include "common/bus/endpoint.hpp"

namespace gavel::cli {

/// Returns the value of `connect(settings)`, or throws its error as a Failure. Well-formed names that do not resolve
/// count as an outage, because systemd does not restart a service after a usage error.
template <class T>
T connect_service(ClusterResult<T> (*connect)(const Settings&), const Settings& settings) {
  const auto is_well_formed = [](const std::string& node) {
    return bus::parse_host(node).value_or(bus::HostAndPort{}).port != 0;
  };
  auto connected = connect(settings);
  if (!connected && connected.error().help.remedy == Remedy::correct_node &&
      std::ranges::all_of(settings.nodes, is_well_formed))
    connected.error().kind = ErrorKind::unavailable;
  return need(std::move(connected));
}

}  // namespace gavel::cli
