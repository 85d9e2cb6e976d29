// Measures three members of the library's example service, with the same clients that gavel-bench uses for bids.
#pragma once

#include <string>

#include "tools/bench/peers/load.hpp"

namespace gavel::peers {

/// Runs a closed load of writes. `program` is the built common/examples/service.cpp. Throws cli::Failure.
bench::Measured measure_service(const std::string& program, const Place& place, const Load& load);

}  // namespace gavel::peers
