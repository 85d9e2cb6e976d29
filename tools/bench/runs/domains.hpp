// Simulates distant failure domains on one machine, with the nodes' own fault injection.
#pragma once

#include <string>
#include <vector>

#include "tools/bench/cluster/target.hpp"

namespace gavel::bench {

/// Gives a temporary cluster two nodes in each of `domains` failure domains.
void prepare_domains(OwnClusterOptions& options, std::size_t domains);

/// Delays every message between nodes of different domains. A node that restarts forgets this.
void delay_between_domains(Target& target, Duration delay);

}  // namespace gavel::bench
