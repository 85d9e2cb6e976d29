// A drill replaces a mode's random faults with a fixed sequence that they seldom produce. The checks and the end of
// the run are those of the mode. A drill that does not reach its case violates `Invariant::contract`.
#pragma once

#include <span>
#include <string>

#include "tests/sim/cluster/cluster_plan.hpp"

namespace gavel::sim {

class ClusterCalls;
class ClusterOperator;
class ClusterWorld;

struct DrillContext {
  ClusterWorld& world;
  ClusterOperator& admin;
  ClusterCalls& calls;
};

struct Drill {
  const char* name;
  const char* text;
  Mode mode;
  void (*prepare)(Plan& plan, ClusterPlan& cluster);
  void (*run)(const DrillContext& context);
};

std::span<const Drill> all_drills();
/// Returns null if no drill has this name.
const Drill* find_drill(const std::string& name);
/// Selects the mode of `options.drill`, which must exist, and turns off the random faults.
RunOptions options_of_drill(RunOptions options);

}  // namespace gavel::sim
