// What reads outside the log mean for a whole node: its alarms, and its watch on the accounts.
#include <filesystem>

#include "tests/unit/common/store/store_directory.hpp"
#include "tests/unit/node/host/host_market.hpp"

namespace gavel::host::reads_test {

TEST_CASE("a steady stream of reads commits nothing, and is not reported as a stall") {
  SmallWorld world;
  found_three(world);
  world.client_sends(1, "ann", wire::Hello{{8}, "ann"});
  world.run(10s);
  const Slot before = world.node(1).replica(kDirectoryGroup)->last();
  auto read =
      asking(kDirectoryGroup, wire::CallKind::query, wire::encode_any(directory::Question{directory::AskHouseRules{}}));
  for (read.id = 1; read.id <= 3000; ++read.id) {
    world.client_sends(1, "ann", read);
    world.run(1ms);
  }
  CHECK(world.node(1).overview(world.now()).alarms.empty());
  CHECK(world.node(1).replica(kDirectoryGroup)->last() == before);
}

TEST_CASE("a stalled command of the accounts is an outage of an auction, but the probes for it cause no other") {
  gateway::Market market(3, [](NodeSetup& setup) { setup.client_is_local = [] { return true; }; });
  auto& world = market.world;
  market.greet(1, "ann");
  market.enrol(1, "ann");
  const auto auction = start_auction(world, 1, 50s);
  const auto session = world.open_session(1, "opener", kDirectoryGroup);
  const Bytes require_accounts = wire::encode_any(directory::Command{directory::SetHouseRules{true}});
  world.call(1, "opener", command(kDirectoryGroup, session, 1, require_accounts));
  world.run(5s);
  const order::Replica& bidding = *world.node(3).replica(auction.group);
  const Slot before = world.node(1).replica(market.people)->last();

  for (const auto uid : {1U, 2U, 3U}) world.at(uid).sync_time = 2s;
  world.client_sends(1, "ann", asking(market.people, wire::CallKind::open, {}));
  world.run(6s);
  const Slot declared = bidding.last();
  CHECK(bidding.entry(declared).outage >= 1s);
  world.run(6s);
  CHECK(bidding.last() == declared);
  CHECK(world.node(1).replica(market.people)->last() == before.next());
}

TEST_CASE("a read is refused if the database fails before it is served") {
  const store::Directory disk;
  gateway::Market market(3, [&](NodeSetup& setup) {
    setup.data_directory = disk.path() + "/" + setup.name;
    std::filesystem::create_directories(setup.data_directory);
  });
  auto& world = market.world;
  market.greet(1, "ann");
  world.run(100ms);
  world.client_sends(1, "ann", asking(market.wares, wire::CallKind::query, gateway::asked(products::AskCategories{})));
  world.run(1ms);
  const_cast<order::Replica*>(world.node(1).replica(market.wares))->file()->discard();
  CHECK(world.next<wire::Answer>("ann").value().status == wire::AnswerStatus::busy);
}

}  // namespace gavel::host::reads_test
