// Parses the command line of `gavel-payment`, which either runs the service or injects faults into a running one.
#pragma once

#include <optional>
#include <string>
#include <variant>

#include "tools/payment/settings.hpp"

namespace gavel::payment {

/// Faults for the service at "host:port".
struct FaultsOrder {
  std::string address;
  std::string cluster;
  std::string key;  ///< The service's key file, or empty if it uses no key.
  SetFaults faults;
  std::optional<Simulate> incident;  ///< Sent instead of the faults.
};

/// Returns an exit code if there is nothing to run, such as after --help or a usage error.
std::variant<int, Settings, FaultsOrder> parse_options(int argc, char** argv);

}  // namespace gavel::payment
