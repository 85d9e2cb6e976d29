// Clients far from the cluster get every request answered, and the liveness check notices when they do not.
#include <catch2/catch.hpp>

#include "tests/sim/run.hpp"

namespace gavel::sim {
namespace {

Outcome run_at(Duration round_trip, std::uint64_t seed, Mode mode, bool fixed_timeouts) {
  RunOptions run;
  run.seed = seed;
  run.mode = mode;
  run.client_round_trip = round_trip;
  run.fixed_client_timeouts = fixed_timeouts;
  Statistics statistics;
  return run_seed(run, statistics);
}

}  // namespace

TEST_CASE("clients at a round trip of 600 ms get every request answered, whatever fails") {
  const Mode mode = GENERATE(Mode::heal, Mode::rolling, Mode::shop, Mode::sale);
  const int seed = GENERATE(range(1, 6));
  const Outcome outcome = run_at(600ms, static_cast<std::uint64_t>(seed), mode, false);
  CAPTURE(mode, seed, outcome.what);
  CHECK(outcome.passed);
}

TEST_CASE("the liveness check fires on clients at 90 ms whose timeouts are fixed") {
  CHECK(run_at(90ms, 1, Mode::heal, false).passed);
  const Outcome outcome = run_at(90ms, 1, Mode::heal, true);
  CAPTURE(outcome.what);
  REQUIRE_FALSE(outcome.passed);
  CHECK(outcome.invariant == Invariant::liveness);
}

}  // namespace gavel::sim
