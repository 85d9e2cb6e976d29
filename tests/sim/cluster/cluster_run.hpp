// One run of a whole cluster, from its founding through the faults to rest.
#pragma once

#include "tests/sim/run.hpp"

namespace gavel::sim {

Outcome run_cluster(const RunOptions& options, Statistics& statistics, const Narrator::Line& line = {});

}  // namespace gavel::sim
