// Idle groups beat seldom, and nobody can tell but by counting.
#include "node/auction/floor.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {
namespace {

/// Five nodes, and an auction on four of them that has come to rest.
struct RestingHouse {
  static void restful(NodeSetup& setup) { setup.rest_from = 1; }

  explicit RestingHouse(const std::function<void(NodeSetup&)>& change = restful) {
    found(world, 5, change);
    world.run(5s);
    group = start_auction(world, 1, 60s).group;
    world.run(8s);
    for (std::uint64_t uid = 1; uid <= 5; ++uid)
      (!replica(uid) ? outsider : replica(uid)->leads() ? leader : follower) = uid;
    term = replica(leader)->promised();
  }

  const order::Replica* replica(std::uint64_t uid) { return world.node(uid).replica(group); }
  bool has_new_leader() { return replica(follower)->leader(world.now().at) && replica(follower)->view().term > term; }

  int frames_in(Duration time) {
    int count = 0;
    world.on_effects = [&](const auto& /*member*/, const NodeEffects& effects) {
      for (const auto& publish : effects.publishes) count += publish.topic == topic_of(group, order::Lane::beat);
    };
    world.run(time);
    world.on_effects = {};
    return count;
  }

  Duration time_for_bid(std::uint64_t gateway) {
    const TimePoint begun = world.now().at;
    world.client_sends(gateway, "ann", wire::Hello{{8}, "ann"});
    const auto session = world.open_session(gateway, "ann", group);
    CHECK(verdict_of(world.call(gateway, "ann", command(group, session, 1, bid_of(1000)))).ordinal == 1);
    return world.now().at - begun;
  }

  SmallWorld world;
  GroupId group;
  std::uint64_t leader = 0, follower = 0, outsider = 0;
  wire::Term term;
};

/// Counts how often the node's upkeep visits the auction.
class VisitedAuction final : public MachineOf<FloorService> {
 public:
  VisitedAuction(BytesView terms, int& visits)
      : MachineOf(ServiceKind::auction, wire::decode<auction::Terms>(terms).value()), visits_(visits) {}
  void write_out() const override { ++visits_; }

 private:
  int& visits_;
};

}  // namespace

TEST_CASE("starting an auction does not visit idle auctions") {
  std::map<GroupId, int> visits;
  SmallWorld world;
  found(world, 1, [&visits](NodeSetup& setup) {
    RestingHouse::restful(setup);
    setup.services = Catalogue();
    setup.services.add(
        ServiceKind::auction,
        {.blank = [](const MachineSetup&) { return std::make_unique<MachineOf<FloorService>>(ServiceKind::auction); },
         .founded = [&visits](const MachineSetup& made,
                              BytesView terms) { return std::make_unique<VisitedAuction>(terms, visits[made.group]); },
         .clear_away = {}});
  });
  const GroupId resting = start_auction(world, 1, 600s).group;
  world.run(8s);
  visits[resting] = 0;
  const TimePoint begun = world.now().at;
  for (int i = 0; i < 10; ++i) {
    const GroupId started = start_auction(world, 1, 600s, "lamp-" + std::to_string(i)).group;
    CHECK(world.node(1).replica(started) != nullptr);
  }
  // All groups get a visit once a second.
  CHECK(visits[resting] <= (world.now().at - begun) / 1s + 1);
}

TEST_CASE_METHOD(RestingHouse, "the members of an idle group beat once a second, and keep their leader") {
  CHECK(frames_in(20s) <= 4 * 21);
  CHECK(replica(follower)->leader(world.now().at) == Uid{leader});
  CHECK(replica(follower)->promised() == term);
}

TEST_CASE("nobody rests in a small house") {
  CHECK(RestingHouse([](NodeSetup& /*setup*/) {}).frames_in(1s) > 30);
}

TEST_CASE_METHOD(RestingHouse, "a resting group answers at once, through any node, and comes to rest again") {
  world.run(GENERATE(0ms, 330ms, 660ms));
  const bool observed = GENERATE(false, true);
  CHECK(time_for_bid(observed ? outsider : follower) < (observed ? 100ms : 20ms));
  world.run(3s);
  CHECK(frames_in(10s) <= 4 * 11);
  CHECK(replica(follower)->promised() == term);
}

TEST_CASE_METHOD(RestingHouse, "P9 liveness: a resting leader that falls silent is replaced after the suspicion time") {
  world.run(GENERATE(0ms, 330ms, 660ms));
  const WallTime end = world.node(follower).auction(group)->book().end();
  SECTION("cut off") { world.at(leader).cut_off = true; }
  SECTION("stopped") { world.at(leader).stopped = true; }
  SECTION("started again at once") {
    world.kill(leader);
    world.start(leader, false, restful);
  }
  REQUIRE(world.run_until([&] { return has_new_leader(); }, 500ms));
  CHECK(replica(follower)->entry(replica(follower)->view().slot).outage == Duration{});
  CHECK(time_for_bid(follower) < 20ms);
  CHECK(world.node(follower).auction(group)->book().end() == end);
}

TEST_CASE_METHOD(RestingHouse, "a silence shorter than the suspicion time costs a resting leader nothing") {
  for (int i = 0; i < 10; ++i) {
    world.at(leader).cut_off = true;
    world.run(110ms);
    world.at(leader).cut_off = false;
    world.run(2170ms);
  }
  CHECK(replica(follower)->promised() == term);
}

TEST_CASE_METHOD(RestingHouse, "a resting auction closes on time") {
  const auto& book = world.node(follower).auction(group)->book();
  REQUIRE(world.run_until([&] { return book.outcome().has_value(); }, 60s));
  CHECK(book.outcome()->closed_at - book.end() < 10ms);
}

TEST_CASE_METHOD(RestingHouse, "a resting group knows how long all its nodes stood still, to a second") {
  for (std::uint64_t uid = 1; uid <= 5; ++uid) world.at(uid).stopped = true;
  world.run(2100ms);
  for (std::uint64_t uid = 1; uid <= 5; ++uid) world.at(uid).stopped = false;
  REQUIRE(world.run_until([&] { return has_new_leader(); }, 1s));
  const Duration outage = replica(follower)->entry(replica(follower)->view().slot).outage;
  CHECK(outage >= 2100ms);
  CHECK(outage < 3600ms);
}

TEST_CASE("a rest does not make a short standstill a long one") {
  SmallWorld world;
  found(world, 1, RestingHouse::restful);
  const GroupId group = start_auction(world, 1, 1h).group;
  world.run(5s + GENERATE(0ms, 330ms, 660ms));
  const auto& replica = *world.node(1).replica(group);
  REQUIRE(replica.rests());
  const auto term = replica.promised();
  world.at(1).stopped = true;
  world.run(1700ms);
  world.at(1).stopped = false;
  world.run(2s);
  CHECK(replica.promised() == term);
}

TEST_CASE_METHOD(RestingHouse, "P10 boundedness: observers that miss a leader do not rouse each other") {
  world.start(6, false, restful);
  world.run(3s);
  for (const std::uint64_t uid : {outsider, std::uint64_t{6}}) {
    world.client_sends(uid, "bob", wire::Hello{{9}, "bob"});
    world.open_session(uid, "bob", group);
    REQUIRE(world.node(uid).observes(group));
  }
  world.kill(leader);
  world.kill(follower);
  CHECK(frames_in(1s) < 4 * 35);
}

}  // namespace gavel::host
