// Injects faults into a running payment service.
#pragma once

#include "tools/payment/options.hpp"

namespace gavel::payment {

/// Returns the exit code, and prints errors to stderr.
int order_faults(const FaultsOrder& order);

}  // namespace gavel::payment
