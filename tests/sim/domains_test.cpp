// Clusters in failure domains under the simulator, and the checks of their placement.
#include <catch2/catch.hpp>

#include "tests/sim/checkers/violation.hpp"
#include "tests/sim/cluster/domain_checks.hpp"
#include "tests/sim/run.hpp"

namespace gavel::sim {
namespace {

/// Nodes 1 to 6 are in the domains a, a, b, b, c and c, and all of them are voters.
DirectoryState six_nodes_with_sale_on(const std::vector<Uid>& members) {
  DirectoryState state;
  for (std::uint64_t number = 1; number <= 6; ++number) {
    const Uid uid{number};
    state.nodes[uid].uid = uid;
    state.set_domain(uid, std::string(1, "aabbcc"[number - 1]));
    state.placement.voters.push_back(uid);
  }
  state.sales["winter"].members = members;
  return state;
}

}  // namespace

TEST_CASE("clusters keep every invariant while failure domains fail and return") {
  Statistics statistics;
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    RunOptions run;
    run.seed = seed;
    run.mode = Mode::domains;
    const Outcome outcome = run_seed(run, statistics);
    CAPTURE(seed, outcome.what);
    REQUIRE(outcome.passed);
  }
  CHECK(statistics.faults[static_cast<std::size_t>(Fault::domain_loss)] > 30);
  CHECK(statistics.faults[static_cast<std::size_t>(Fault::replicas)] > 10);
  CHECK(statistics.seats_moved > 30);
}

TEST_CASE("the domain check fires on a group with half of its replicas in one domain") {
  CHECK_NOTHROW(check_domains(six_nodes_with_sale_on({Uid{1}, Uid{3}, Uid{5}})));
  CHECK_THROWS_AS(check_domains(six_nodes_with_sale_on({Uid{1}, Uid{2}, Uid{3}, Uid{5}})), Violation);
}

TEST_CASE("the domain check fires on a group with fewer or more replicas than were chosen") {
  auto state = six_nodes_with_sale_on({Uid{1}, Uid{3}, Uid{5}});
  state.set_replicas("winter", 5);
  CHECK_THROWS_AS(check_domains(state), Violation);
  state.sales["winter"].members = {Uid{1}, Uid{2}, Uid{3}, Uid{4}, Uid{5}};
  CHECK_NOTHROW(check_domains(state));
  state.set_replicas("winter", 3);
  CHECK_THROWS_AS(check_domains(state), Violation);
}

TEST_CASE("the flapping check fires on a replica that leaves a node which is only down") {
  const auto before = six_nodes_with_sale_on({Uid{1}, Uid{3}, Uid{5}});
  auto after = before;
  after.nodes[Uid{5}].life = directory::Life::down;
  CHECK_NOTHROW(check_no_flapping(before, after));
  after.sales["winter"].members = {Uid{1}, Uid{3}, Uid{6}};
  CHECK_THROWS_AS(check_no_flapping(before, after), Violation);
}

}  // namespace gavel::sim
