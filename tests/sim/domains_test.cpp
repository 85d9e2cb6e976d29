// Clusters in failure domains under the simulator, and the checks of their placement.
#include <catch2/catch.hpp>

#include "node/directory/directory_service.hpp"
#include "tests/sim/checkers/violation.hpp"
#include "tests/sim/cluster/directory_history.hpp"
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

/// Returns a command that a node, the metadata leader or an operator could send.
directory::Command drawn_command(Random& random, const DirectoryState& state, std::int64_t domains) {
  const Uid uid{static_cast<std::uint64_t>(random.between(1, 9))};
  const std::string number = std::to_string(uid.value);
  switch (random.between(0, 9)) {
    case 0:
    case 1: {
      directory::RegisterNode node;
      node.uid = uid;
      node.incarnation = Incarnation{1};
      node.name = "n" + number;
      node.endpoints = {"pub" + number, "peer" + number, "client" + number};
      node.slots = static_cast<std::uint32_t>(1 + uid.value % 4);
      if (random.chance(0.9)) node.domain = "zone-" + std::to_string(random.between(1, domains));
      return node;
    }
    case 2:
      return directory::DrainNode{uid, random.chance(0.3)};
    case 3:
      return directory::RemoveNode{uid, random.chance(0.3)};
    case 4:
      return directory::SetReplicas{random.chance(0.4) ? 0 : static_cast<std::uint32_t>(2 * random.between(1, 3) + 1)};
    case 5:
      if (!state.items.contains("lot-" + number))
        return directory::AddItem{"lot-" + number, "A lamp", "sid", {1000, {}}, {100, {}}};
      return directory::StartAuction{"lot-" + number, 1h, {}, "sid"};
    case 6:
      if (!state.running.empty() && random.chance(0.3)) return directory::AuctionClosed{*state.running.begin(), {}};
      [[fallthrough]];
    default:
      return directory::NodeState{uid, Incarnation{1}, static_cast<directory::Life>(random.between(0, 3) % 3)};
  }
}

}  // namespace

TEST_CASE("the metadata group keeps every rule of placement under random commands") {
  for (std::uint64_t seed = 1; seed <= 100; ++seed) {
    Random random(seed);
    const std::int64_t domains = random.between(1, 5);
    DirectoryService service;
    DirectoryHistory history;
    for (std::uint64_t uid = 1; uid <= 9; ++uid) history.may_shrink(Uid{uid});
    for (std::uint64_t step = 1; step <= 150; ++step) {
      CAPTURE(seed, step);
      Events events;
      service.apply({Slot{step}, WallTime{1}, {}, {}},
                    wire::encode_any(drawn_command(random, service.state(), domains)), events);
      REQUIRE_NOTHROW(history.follow(Slot{step}, service.state()));
    }
    REQUIRE(DirectoryService().restore(service.snapshot()));
  }
}

TEST_CASE("clusters keep every invariant while failure domains fail and return") {
  Statistics statistics;
  for (std::uint64_t seed = 1; seed <= 12; ++seed) {
    RunOptions run;
    run.seed = seed;
    run.mode = Mode::domains;
    const Outcome outcome = run_seed(run, statistics);
    CAPTURE(seed, outcome.what);
    REQUIRE(outcome.passed);
  }
  CHECK(statistics.faults[static_cast<std::size_t>(Fault::domain_loss)] > 12);
  CHECK(statistics.faults[static_cast<std::size_t>(Fault::replicas)] > 6);
  CHECK(statistics.seats_moved > 12);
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
