// Sleep, wrong clocks and unreadable accounts must not cost bidders their time.
#include <filesystem>

#include "node/auction/auction_service.hpp"
#include "tests/unit/common/store/store_directory.hpp"
#include "tests/unit/node/host/host_market.hpp"

namespace gavel::host::closing_test {

const AuctionBook& book_of(SmallWorld& world, const directory::Auction& auction) {
  return world.node(auction.members.back().value).auction(auction.group)->book();
}

TEST_CASE("a sleep or a forward sync-time over an auction's end extends it, without an election") {
  const std::uint64_t nodes = GENERATE(1U, 3U);
  const bool sleeps = GENERATE(false, true);
  CAPTURE(nodes, sleeps);
  SmallWorld world;
  found(world, nodes);
  const auto auction = start_auction(world, 1, 30min);
  world.run(6s);
  const WallTime end = book_of(world, auction).end();
  const auto term = world.node(1).replica(auction.group)->promised();
  for (std::uint64_t uid = 1; uid <= nodes; ++uid) {
    world.at(uid).off = 1h;
    if (sleeps) {
      world.node(uid).on_sleep(1h);
    } else if (world.node(uid).replica(kDirectoryGroup)->leads()) {
      world.client_sends(uid, "ops", wire::Hello{ClientId{77}, "ops"});
      world.client_sends(uid, "ops", wire::SyncTime{1});
    }
  }
  world.run(4s);
  const auto extension = std::chrono::round<std::chrono::seconds>(book_of(world, auction).end() - end);
  CHECK(extension == 1h + 30s);
  CHECK_FALSE(book_of(world, auction).outcome());
  CHECK(world.node(1).replica(auction.group)->promised() == term);
}

TEST_CASE("a lone node whose clock steps back soon after its start gives back at most the downtime that it assumed") {
  const auto [after, corrected_to, extension] = GENERATE(table<Duration, Duration, Duration>(
      {{2s, 0h, 1h}, {2s, 40min, 20min}, {2s, -5h, 1h}, {2s, 1h, 0h}, {601s, 0h, 0h}}));
  SmallWorld world;
  found(world, 1);
  const auto auction = start_auction(world, 1, 2h);
  world.run(1s);
  const WallTime end = book_of(world, auction).end();
  world.kill(1);
  world.at(1).off = 1h;
  world.start(1);
  world.run(after);
  world.at(1).off = corrected_to;
  world.run(3s);
  CHECK(std::chrono::round<std::chrono::minutes>(book_of(world, auction).end() - end) == extension);
}

TEST_CASE("where accounts are required, an auction stays open while its leader can read them nowhere") {
  const auto [nodes, failed, required, closes] =
      GENERATE(table<std::uint64_t, std::uint64_t, bool, bool>({{1, 1, true, false},
                                                                {1, 1, false, true},
                                                                {1, 0, true, true},
                                                                {3, 3, true, false},
                                                                {3, 1, true, true},
                                                                {3, 2, true, true}}));
  CAPTURE(nodes, failed, required);
  const store::Directory disk;
  gateway::Market market(nodes, [&](NodeSetup& setup) {
    setup.client_is_local = [] { return true; };
    setup.data_directory = disk.path() + "/" + setup.name;
    std::filesystem::create_directories(setup.data_directory);
  });
  auto& world = market.world;
  market.greet(1, "ann");
  market.enrol(1, "ann");
  const auto auction = start_auction(world, 1, 4s);
  const auto session = world.open_session(1, "opener", kDirectoryGroup);
  world.call(
      1, "opener",
      command(kDirectoryGroup, session, 1, wire::encode_any(directory::Command{directory::SetHouseRules{required}})));
  REQUIRE(world.node(1).directory()->state().rules.accounts_required == required);
  world.run(500ms);
  REQUIRE(world.node(nodes).replica(auction.group)->leads());
  // Failed replicas repair themselves on real threads, which can cause a short outage and extend the auction.
  for (int step = 0; step < 300 && !book_of(world, auction).outcome(); ++step) {
    for (std::uint64_t uid = nodes; uid > nodes - failed; --uid)
      const_cast<order::Replica*>(world.node(uid).replica(market.people))->file()->discard();
    world.run(50ms);
  }
  CHECK(book_of(world, auction).outcome().has_value() == closes);
}

TEST_CASE("an auction stays open while every reachable machine reports that its site is down") {
  const auto [reporting, running, closes] =
      GENERATE(table<std::uint64_t, std::uint64_t, bool>({{3, 3, false}, {2, 3, true}, {2, 2, false}, {0, 2, true}}));
  CAPTURE(reporting, running);
  SmallWorld world;
  found(world, 3);
  const auto auction = start_auction(world, 1, 8s);
  world.run(500ms);
  if (running == 2) world.kill(1);
  world.client_sends(3, "agent", wire::Hello{ClientId{77}, "agent"});
  REQUIRE(world.node(3).replica(auction.group)->leads());
  for (int second = 0; second < 12; ++second) {
    for (std::uint64_t uid = 3; uid > 3 - reporting; --uid)
      world.client_sends(3, "agent", wire::ReportSiteDown{1, Uid{uid}});
    world.run(1s);
  }
  CHECK(world.node(3).auction(auction.group)->book().outcome().has_value() == closes);
  world.run(25s);
  CHECK(world.node(3).auction(auction.group)->book().outcome().has_value());
}

TEST_CASE("a node whose accounts database has failed reads a bidder's login from a peer") {
  const store::Directory disk;
  gateway::Market market(3, [&](NodeSetup& setup) {
    setup.data_directory = disk.path() + "/" + setup.name;
    std::filesystem::create_directories(setup.data_directory);
  });
  auto& world = market.world;
  market.greet(1, "ann");
  market.enrol(1, "ann");
  market.enter(1, "ann", 'a');
  world.run(100ms);
  const_cast<order::Replica*>(world.node(1).replica(market.people))->file()->discard();
  const Bytes question = gateway::asked(customers::AskSession{{"ann", gateway::id_of('a')}});
  world.client_sends(1, "ann", asking(market.people, wire::CallKind::local, question));
  CHECK(wire::claimed_kind(world.next<wire::Answer>("ann").value().body) == customers::SessionNow::kKind);
}

}  // namespace gavel::host::closing_test
