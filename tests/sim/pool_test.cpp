// Clusters of nine nodes, in which two are quiet learners of the metadata group.
#include <catch2/catch.hpp>

#include "node/services/mistakes.hpp"
#include "tests/sim/cluster/cluster_plan.hpp"
#include "tests/sim/run.hpp"

namespace gavel::sim {
namespace {

/// Returns the first run that fails, or else the last one.
Outcome run_pools(Mode mode, std::uint64_t seeds, cluster::Mistake mistake = cluster::Mistake::none) {
  Statistics statistics;
  RunOptions run;
  run.mode = mode;
  run.nodes = kClusterNodes;
  Outcome outcome;
  const InjectedBug injected(mistake);
  for (; run.seed <= seeds && outcome.passed; ++run.seed) outcome = run_seed(run, statistics);
  return outcome;
}

}  // namespace

TEST_CASE("a cluster with a pool keeps every invariant under faults") {
  const Mode mode = GENERATE(Mode::house, Mode::heal, Mode::manager, Mode::rolling, Mode::domains);
  const auto outcome = run_pools(mode, 1);
  INFO(name_of(mode) << ", seed " << outcome.seed << ": " << outcome.what);
  CHECK(outcome.passed);
}

TEST_CASE("a checker fires when a spare receives the heartbeats of all nodes") {
  CHECK_THAT(run_pools(Mode::house, 30, cluster::Mistake::spares_receive_all).what,
             Catch::Contains("does not need them"));
}

TEST_CASE("a checker fires when a pool delays the failover of a resting group") {
  CHECK_THAT(run_pools(Mode::house, 30, cluster::Mistake::partners_unwatched).what, Catch::Contains("silent leader"));
}

}  // namespace gavel::sim
