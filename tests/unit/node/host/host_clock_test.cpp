// One time for all: no single machine's clock moves it, and who starts is told it.
#include <catch2/catch.hpp>
#include <set>

#include "common/wire/finding_codes.hpp"
#include "node/auction/auction_service.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {
namespace {

/// How far that node's idea of the cluster's time is from the true one.
Duration off(SmallWorld& world, std::uint64_t uid) {
  const auto time = world.node(uid).time(world.now().at);
  REQUIRE(time.has_value());
  return *time - world.true_time();
}

void check_all_right(SmallWorld& world) {
  for (const std::uint64_t uid : {1U, 2U, 3U}) {
    CAPTURE(uid, off(world, uid).count());
    CHECK(off(world, uid) < 100ms);
    CHECK(off(world, uid) > -100ms);
  }
}

bool warns_of_its_clock(SmallWorld& world, std::uint64_t uid) {
  const auto alarms = world.node(uid).overview(world.now()).alarms;
  return std::any_of(alarms.begin(), alarms.end(),
                     [](const std::string& alarm) { return alarm.find("this node's system clock") != alarm.npos; });
}

std::uint64_t directory_leader(SmallWorld& world) {
  for (const std::uint64_t uid : {1U, 2U, 3U})
    if (world.node(uid).replica(kDirectoryGroup)->leads()) return uid;
  return 0;
}

bool requests_sync(SmallWorld& world, std::uint64_t uid) {
  world.client_sends(uid, "ops", wire::Hello{ClientId{77}, "ops"});
  world.client_sends(uid, "ops", wire::SyncTime{1});
  return world.next<wire::Operated>("ops").value().done;
}

/// A cluster with an open auction, whose nodes have all stopped.
struct Stopped {
  SmallWorld world;
  std::uint64_t nodes;
  directory::Auction lot;
  std::set<std::uint64_t> confirmed;

  explicit Stopped(std::uint64_t count) : nodes(count) {
    found(world, nodes);
    lot = start_auction(world, 1, 1h);
    world.run(1s);
    for (std::uint64_t uid = 1; uid <= nodes; ++uid) world.kill(uid);
  }
  void set_clocks(Duration ahead) {
    for (std::uint64_t uid = 1; uid <= nodes; ++uid) world.at(uid).off = ahead;
  }
  void start(std::uint64_t uid) {
    world.start(uid, false, [this, uid](NodeSetup& setup) {
      setup.clock_is_confirmed = [this, uid] { return confirmed.contains(uid); };
    });
  }
  void start_all() {
    for (std::uint64_t uid = 1; uid <= nodes; ++uid) start(uid);
  }
  bool serves() {
    return world.run_until([&] { return world.node(1).leaderless(world.now()).empty(); }, 15s);
  }
  std::string reason_to_wait(std::uint64_t uid) {
    for (const auto& alarm : world.node(uid).overview(world.now()).coded_alarms)
      if (alarm.code == wire::finding::kClockUnconfirmed) return alarm.text;
    return {};
  }
};

}  // namespace

TEST_CASE("after more than 30 days of downtime, nodes wait until a clock is corrected or its date is confirmed") {
  Stopped cluster(GENERATE(1U, 3U));
  auto& world = cluster.world;
  const Duration ahead = GENERATE(Duration(31 * 24h), Duration(400 * 24h));
  cluster.set_clocks(ahead);
  cluster.start_all();
  CHECK_FALSE(cluster.serves());
  CHECK_FALSE(world.node(1).time(world.now().at));
  CHECK_THAT(cluster.reason_to_wait(1), Catch::Contains(std::to_string(ahead / 24h) + " days after the node last ran"));
  CHECK(std::ranges::count_if(world.at(1).notes,
                              [](const auto& note) { return note.ends_with("[clock_unconfirmed]"); }) == 1);

  const bool is_right = GENERATE(false, true);
  if (is_right)
    cluster.confirmed.insert(cluster.nodes);
  else
    cluster.set_clocks({});
  REQUIRE(cluster.serves());
  world.run(2s);
  CHECK(cluster.reason_to_wait(1).empty());
  CHECK(std::chrono::abs(off(world, 1) - (is_right ? ahead : Duration{})) < 1s);
  const auto& book = world.node(1).auction(cluster.lot.group)->book();
  CHECK_FALSE(book.outcome());
  CHECK(book.end() - *world.node(1).time(world.now().at) > 59min);
}

TEST_CASE("a downtime of under 30 days needs no confirmation") {
  Stopped cluster(1);
  cluster.set_clocks(30 * 24h - 1min);
  cluster.start_all();
  CHECK(cluster.serves());
}

TEST_CASE("a synchronized clock does not confirm the later date of the other nodes") {
  Stopped cluster(3);
  cluster.set_clocks(400 * 24h);
  cluster.world.at(1).off = {};
  cluster.confirmed.insert(1);
  cluster.start_all();
  CHECK_FALSE(cluster.serves());
  CHECK_THAT(cluster.reason_to_wait(1), Catch::Contains("the other nodes' clocks say 2024-12-18 (UTC)"));
  cluster.world.at(2).off = {};
  REQUIRE(cluster.serves());
  cluster.world.run(3s);
  check_all_right(cluster.world);
}

TEST_CASE("a node that returns to a running cluster after months takes its time, and does not wait") {
  Stopped cluster(3);
  cluster.set_clocks(100 * 24h);
  cluster.confirmed.insert(2);
  for (const std::uint64_t uid : {2U, 3U}) cluster.start(uid);
  cluster.world.run(5s);
  cluster.start(1);
  CHECK(cluster.serves());
  for (const auto& note : cluster.world.at(1).notes) CHECK_THAT(note, !Catch::Contains("clock_unconfirmed"));
}

TEST_CASE("one wrong clock moves nobody's time, whoever leads, and its node says that it is off") {
  SmallWorld world;
  found_three(world);
  const std::uint64_t uid = GENERATE(1U, 2U, 3U);
  const Duration error = GENERATE(Duration(1h), Duration(-1h));
  world.at(uid).off = error;
  world.run(30s);
  check_all_right(world);
  for (const std::uint64_t each : {1U, 2U, 3U}) CHECK(warns_of_its_clock(world, each) == (each == uid));
}

TEST_CASE("a node that starts again with a wrong clock takes the time of the others") {
  SmallWorld world;
  found_three(world);
  const auto uid = directory_leader(world);
  world.kill(uid);
  world.at(uid).off = GENERATE(Duration(1h), Duration(-1h));
  world.run(5s);
  world.start(uid);
  REQUIRE(world.run_until([&] { return directory_leader(world) == 3; }));
  world.run(5s);
  check_all_right(world);
}

TEST_CASE("a node takes no time from an answer to what its former life had asked") {
  SmallWorld world;
  found_three(world);
  world.kill(1);
  const TimePoint former = world.now().at;
  world.run(10ms);
  Uid asked;
  world.on_effects = [&](const SmallWorld::Member& member, const NodeEffects& effects) {
    for (const auto& sent : effects.peers) {
      const auto message = wire::open(sent.frame, "gavel")->body<wire::Discovery>();
      if (member.uid == Uid{1} && message && std::holds_alternative<wire::AskTime>(*message)) asked = sent.to;
    }
  };
  world.start(1);
  REQUIRE(world.run_until([&] { return static_cast<bool>(asked); }, 900ms));
  world.at(1).cut_off = true;

  const bool own_question = GENERATE(false, true);
  const wire::TellTime answer{(own_question ? world.now().at : former).time_since_epoch(), world.true_time(),
                              world.true_time()};
  const auto frame = wire::seal(wire::Envelope{"gavel", {}, asked, {1ULL << 40U}}, answer);
  world.act(world.at(1), [&](Node& node, NodeEffects& effects) { node.on_peer_frame(world.now(), frame, effects); });
  world.run(300ms);
  CHECK(world.node(1).time(world.now().at).has_value() == own_question);
}

TEST_CASE("after an outage of all nodes a majority's clocks say how late it is") {
  SmallWorld world;
  found_three(world);
  for (const std::uint64_t uid : {1U, 2U, 3U}) world.kill(uid);
  world.run(1h);
  world.at(GENERATE(1U, 2U, 3U)).off = GENERATE(Duration(2h), Duration(-2h));
  for (const std::uint64_t uid : {1U, 2U, 3U}) world.start(uid);
  REQUIRE(world.run_until([&] { return directory_leader(world) != 0; }));
  check_all_right(world);
}

TEST_CASE("a new node's clock is not the cluster's time, though it is there first after an outage") {
  SmallWorld world;
  found_three(world);
  for (const std::uint64_t uid : {1U, 2U, 3U}) world.kill(uid);
  world.run(1min);
  world.start(4);
  world.at(4).off = GENERATE(Duration(1h), Duration(-1h));
  world.run(5s);
  for (const std::uint64_t uid : {1U, 2U, 3U}) world.start(uid);
  REQUIRE(world.run_until([&] { return directory_leader(world) != 0; }));
  check_all_right(world);
}

TEST_CASE("who keeps the time again after it slept is told how late it is") {
  SmallWorld world;
  found_three(world);
  REQUIRE(world.run_until([&] { return directory_leader(world) == 3; }));
  start_auction(world, 1, 30min);
  world.at(3).stopped = true;
  REQUIRE(world.run_until([&] { return world.node(2).replica(kDirectoryGroup)->leads(); }));
  world.run(10s);
  world.at(3).stopped = false;
  world.node(3).skip(-10min);  // its steady clock stood still as well
  REQUIRE(world.run_until([&] { return !world.node(2).replica(kDirectoryGroup)->leads(); }, 30s));
  world.run(5s);
  check_all_right(world);
}

TEST_CASE("the first node that is upgraded does not make its clock the cluster's time while the others are away") {
  SmallWorld world;
  found(world, 3, [](NodeSetup& setup) { setup.level = kFirstLevel; });
  world.at(1).off = GENERATE(Duration(10min), Duration(-10min));
  world.kill(1);
  world.start(1);
  world.run(2s);
  for (const std::uint64_t uid : {2U, 3U}) world.kill(uid);
  world.run(30s);
  for (const std::uint64_t uid : {2U, 3U}) world.start(uid);
  REQUIRE(world.run_until([&] { return directory_leader(world) != 0; }));
  world.run(10s);
  check_all_right(world);
}

TEST_CASE("a founder whose clock was never set begins at the right time when it is") {
  SmallWorld world;
  world.start(1, true);
  world.at(1).off = Duration(-world.true_time().micros);
  world.run(1s);
  world.at(1).off = {};
  world.run(2s);
  const auto time = world.node(1).time(world.now().at);
  REQUIRE(time.has_value());
  CHECK(*time - world.true_time() < 1s);
  CHECK(world.true_time() - *time < 1s);
}

TEST_CASE("a majority's clocks draw the time: quickly while no auction is open, slowly while one is") {
  SmallWorld world;
  found_three(world);
  const bool open = GENERATE(true, false);
  if (open) start_auction(world, 1, 10min);
  for (const std::uint64_t uid : {1U, 2U}) world.at(uid).off = 1h;
  world.run(60s);
  for (const std::uint64_t uid : {1U, 2U, 3U}) {
    CAPTURE(uid, open, off(world, uid).count());
    CHECK(off(world, uid) > (open ? Duration(10ms) : Duration(25s)));
    CHECK(off(world, uid) < (open ? Duration(200ms) : Duration(35s)));
  }
}

TEST_CASE("an operator corrects the time to a majority's clocks while an auction is open, and it never runs back") {
  SmallWorld world;
  found_three(world);
  start_auction(world, 1, 30min);
  const Duration error = GENERATE(Duration(20s), Duration(-20s));
  for (const std::uint64_t uid : {1U, 2U, 3U}) world.at(uid).off = error;
  world.run(10s);
  const auto keeper = directory_leader(world);
  CHECK_FALSE(requests_sync(world, keeper % 3 + 1));
  CHECK(std::chrono::abs(off(world, keeper)) < 100ms);
  REQUIRE(requests_sync(world, keeper));
  for (int second = 0; second < 50; ++second) {
    const auto before = world.node(keeper).time(world.now().at);
    world.run(1s);
    CHECK(world.node(keeper).time(world.now().at) > before);
  }
  for (const std::uint64_t uid : {1U, 2U, 3U}) {
    CHECK(std::chrono::abs(off(world, uid) - error) < 1s);
    CHECK_FALSE(warns_of_its_clock(world, uid));
  }
  // The request does not apply to later changes.
  for (const std::uint64_t uid : {1U, 2U, 3U}) world.at(uid).off = 1h;
  world.run(20s);
  CHECK(std::chrono::abs(off(world, keeper) - error) < 1s);
}

TEST_CASE("an operator's correction does not follow one wrong clock, even the leader's") {
  SmallWorld world;
  found_three(world);
  const auto keeper = directory_leader(world);
  world.at(keeper).off = 1h;
  REQUIRE(requests_sync(world, keeper));
  world.run(20s);
  check_all_right(world);
}

TEST_CASE("an operator's correction extends an auction whose announced end has passed, and no other") {
  SmallWorld world;
  found_three(world);
  const Duration length = GENERATE(Duration(1min), Duration(10min));
  const auto lot = start_auction(world, 1, length);
  for (const std::uint64_t uid : {1U, 2U, 3U}) world.at(uid).off = 5min;
  world.run(10s);  // Leadership of the metadata group settles.
  REQUIRE(requests_sync(world, directory_leader(world)));
  world.run(10s);
  CHECK(off(world, 1) > 4min);
  const auto& book = world.node(1).auction(lot.group)->book();
  CHECK_FALSE(book.outcome());
  CHECK((book.end() > book.terms().end) == (length < 5min));
}

TEST_CASE("an auction is open for as long as it was told, whatever its auctioneer's clock says") {
  SmallWorld world;
  found_three(world);
  const auto before = world.now().at;
  const auto lot = start_auction(world, 1, 30s);
  const Duration error = GENERATE(Duration(1h), Duration(-1h));
  const auto auctioneer = [&]() -> std::uint64_t {
    for (const std::uint64_t uid : {1U, 2U, 3U})
      if (const auto* replica = world.node(uid).replica(lot.group); replica && replica->leads()) return uid;
    return 0;
  };
  REQUIRE(world.run_until([&] { return auctioneer() != 0; }));
  world.at(auctioneer()).off = error;
  REQUIRE(world.run_until([&] { return record_of(world, 1, lot.group).outcome.has_value(); }, 60s));
  const Duration open = world.now().at - before;
  CHECK(open > 30s);
  CHECK(open < 31s);
}

TEST_CASE("an auction whose end fell into an outage of all nodes goes on after it, and a grace longer") {
  SmallWorld world;
  found_three(world);
  const auto lot = start_auction(world, 1, 60s);
  world.run(10s);
  const auto noted = world.node(1).time(world.now().at);
  for (const std::uint64_t uid : {1U, 2U, 3U}) world.kill(uid);
  world.run(1h);
  const auto back = world.now().at;
  for (const std::uint64_t uid : {1U, 2U, 3U})
    world.start(uid, false, [&](NodeSetup& setup) { setup.served = *noted; });
  REQUIRE(world.run_until([&] {
    const auto* auction = world.node(1).auction(lot.group);
    return auction && auction->book().end() > lot.terms.end;
  }));
  REQUIRE(world.run_until([&] { return record_of(world, 1, lot.group).outcome.has_value(); }, 2min));
  const Duration open = world.now().at - back;
  CHECK(open > 60s);  // 50 s were left, and a quarter of its length is the grace
  CHECK(open < 70s);
}

TEST_CASE("an auction whose end comes while all processes stand still goes on after that") {
  SmallWorld world;
  found_three(world);
  const auto lot = start_auction(world, 1, 30s);
  for (const std::uint64_t uid : {1U, 2U, 3U}) world.at(uid).stopped = true;
  world.run(1min);
  for (const std::uint64_t uid : {1U, 2U, 3U}) world.at(uid).stopped = false;
  world.run(5s);
  CHECK_FALSE(record_of(world, 1, lot.group).outcome.has_value());
  REQUIRE(world.run_until([&] { return record_of(world, 1, lot.group).outcome.has_value(); }, 1min));
}

}  // namespace gavel::host
