// The faults that are aimed at the moments of an assignment do meet every one of them, within a few seeds, and the
// cluster survives them.
#include <catch2/catch.hpp>

#include "tests/sim/run.hpp"

namespace gavel::sim {

TEST_CASE("each moment of an assignment is met within forty seeds, and the manager is struck at it") {
  Statistics statistics;
  for (std::uint64_t seed = 1; seed <= 40; ++seed) {
    RunOptions run;
    run.seed = seed;
    run.mode = Mode::manager;
    const auto outcome = run_seed(run, statistics);
    INFO("seed " << seed << ": " << outcome.what);
    CHECK(outcome.passed);
  }
  for (std::size_t i = 0; i < kClusterMoments; ++i) {
    INFO(text_of(static_cast<ClusterMoment>(i)));
    CHECK(statistics.of(static_cast<ClusterMoment>(i)) > 0);
    CHECK(statistics.strikes[i] > 0);
  }
}

TEST_CASE("each moment of a purchase is met within eighty seeds, and somebody is struck at it") {
  Statistics statistics;
  for (std::uint64_t seed = 1; seed <= 80; ++seed) {
    RunOptions run;
    run.seed = seed;
    run.mode = Mode::shop;
    const auto outcome = run_seed(run, statistics);
    INFO("seed " << seed << ": " << outcome.what);
    CHECK(outcome.passed);
  }
  CHECK(statistics.purchases > 0);
  for (std::size_t i = 0; i < kPurchaseMoments; ++i) {
    INFO(text_of(static_cast<PurchaseMoment>(i)));
    CHECK(statistics.purchase_moments[i] > 0);
    CHECK(statistics.purchase_strikes[i] > 0);
  }
}

TEST_CASE(
    "the clusters of every mode meet their faults: seats move, nodes die for good, join, are drained and removed") {
  Statistics statistics;
  for (const auto mode : {Mode::house, Mode::pool, Mode::heal, Mode::rolling})
    for (std::uint64_t seed = 1; seed <= 12; ++seed) {
      RunOptions run;
      run.seed = seed;
      run.mode = mode;
      const auto outcome = run_seed(run, statistics);
      INFO(name_of(mode) << " " << seed << ": " << outcome.what);
      CHECK(outcome.passed);
    }
  CHECK(statistics.seats_moved > 0);
  CHECK(statistics.archives > 0);
  for (const auto fault : {Fault::death, Fault::join, Fault::lost_disk, Fault::drain, Fault::remove, Fault::transfer,
                           Fault::shutdown, Fault::rolling}) {
    INFO(name_of(fault));
    CHECK(statistics.of(fault) > 0);
  }
}

TEST_CASE("seeds that once broke an invariant keep them all") {
  Statistics statistics;
  RunOptions run;
  run.seed = GENERATE(203621U, 215789U,   // the file of the only voter fails
                      218190U, 221947U,   // a newcomer takes the founder's wrong clock for a majority's
                      220765U, 225106U,   // two nodes that come back answer each other's beacons without end
                      216942U,            // a node is told the time that its former life asked for
                      261232U,            // a batch of a life that a copy knows nothing of is ordered late
                      303146U,            // a learner dies before its first snapshot is on its disk
                      427567U,            // a member hears of a copy's later life only after it has answered
                      263273U, 274674U);  // old copies take a group's majority
  const auto outcome = run_seed(run, statistics);
  INFO("seed " << run.seed << ": " << outcome.what);
  CHECK(outcome.passed);
}

TEST_CASE("every mode has its place among the seeds, two of thirteen are of a cluster") {
  std::vector<int> seeds(static_cast<std::size_t>(Mode::domains));  // domains_test.cpp runs that mode.
  int clusters = 0;
  for (std::uint64_t seed = 1; seed <= 208; ++seed) {
    const auto mode = mode_of(seed);
    ++seeds.at(static_cast<std::size_t>(mode));
    clusters += is_cluster(mode) ? 1 : 0;
  }
  CHECK(clusters == 32);
  for (const auto count : seeds) CHECK(count >= 4);
}

}  // namespace gavel::sim
