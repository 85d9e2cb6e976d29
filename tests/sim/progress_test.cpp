// The simulator's `slow` mode (lasting_faults.hpp), for each ordering policy.
#include <catch2/catch.hpp>

#include "tests/sim/run.hpp"

namespace gavel::sim {

TEST_CASE("P9: a slow quorum commits within the bound, whatever the other nodes do") {
  const auto policy = GENERATE(wire::Policy::sequencer, wire::Policy::rotating, wire::Policy::raft);
  Statistics statistics;
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    RunOptions run;
    run.seed = seed;
    run.mode = Mode::slow;
    run.policy = policy;
    const auto outcome = run_seed(run, statistics);
    INFO(replay_command(run) << ": " << outcome.what);
    CHECK(outcome.passed);
  }
}

}  // namespace gavel::sim
