// The command line of `gavel-payment`: a service to run, or faults for one that runs.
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
  std::string key;  ///< the service's, a file; empty: it has none
  SetFaults faults;
  std::optional<Simulate> incident;  ///< Sent instead of the faults.
};

/// Or, when there is nothing to do, the exit code.
std::variant<int, Settings, FaultsOrder> parse_options(int argc, char** argv);

}  // namespace gavel::payment
