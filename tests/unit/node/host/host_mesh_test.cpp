// Whom a node listens to, and how it finds its peers without UDP.
#include <algorithm>
#include <catch2/catch.hpp>

#include "common/wire/finding_codes.hpp"
#include "node/host/mesh.hpp"
#include "node/host/node_setup.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {

TEST_CASE("who starts from an old copy of its data may ask, though the directory lists a later life of it") {
  constexpr Uid kOther{2};
  constexpr Incarnation kFormer{5};
  constexpr Incarnation kLater{9};
  constexpr ClusterId kCluster{7};
  NodeSetup setup;
  setup.self = {{1}, {1}};
  Counters counters;
  Mesh mesh(setup, counters);
  mesh.belong_to(kCluster);
  const Now now{TimePoint(1s), {}, true};
  NodeEffects effects;
  wire::Beacon beacon{kOther, kFormer, "n2", "tcp://127.0.0.1:3", "tcp://127.0.0.1:4", "tcp://127.0.0.1:5",
                      true,   0,       {}};
  beacon.authenticator = wire::encode_introduction(wire::Introduction{kLevel, kCluster, true});

  mesh.on_beacon(now, beacon, {}, effects);
  REQUIRE(mesh.believes(kOther));
  directory::NodeRecord listed;
  listed.uid = kOther;
  listed.incarnation = kLater;
  listed.endpoints = {beacon.pub, beacon.peer, beacon.client};
  mesh.on_listed(now, {{kOther, listed}}, false, effects);
  mesh.on_beacon(now, beacon, {}, effects);
  CHECK(mesh.believes(kOther));

  SECTION("it is answered, but not each answer to that") {
    const auto answers_after = [&](Duration time) {
      effects = {};
      mesh.on_beacon({now.at + time, {}, true}, beacon, kOther, effects);
      return effects.peers.size() + effects.seeds.size();
    };
    CHECK(answers_after(200ms) == 1);
    CHECK(answers_after(201ms) == 0);
    CHECK(answers_after(400ms) == 1);
  }
}

namespace discovery_test {

directory::Endpoints endpoints_of(std::uint64_t uid) {
  const std::string host = "tcp://10.0.0." + std::to_string(uid);
  return {host + ":7402", host + ":7401", host + ":7400"};
}

/// Five nodes with fixed addresses, which all name the first three as seeds. Two have restarted after an outage of all.
class WithoutQuorum {
 public:
  WithoutQuorum() {
    world.beacons = false;
    found(world, 5, [this](NodeSetup& setup) { configure(setup); });
    REQUIRE(world.run_until([&] { return world.node(1).directory()->cluster().value != 0; }));
    cluster_ = world.node(1).directory()->cluster();
    world.run(100ms);
    for (std::uint64_t uid = 1; uid <= 5; ++uid) world.kill(uid);
    restart(1);
    restart(2);
    world.run(2s);
  }

  void restart(std::uint64_t uid) {
    world.start(uid, false, [this](NodeSetup& setup) { configure(setup); });
  }
  bool waits(std::uint64_t uid) { return world.node(uid).replica(kDirectoryGroup)->held(); }

  SmallWorld world;

 private:
  void configure(NodeSetup& setup) const {
    setup.endpoints = endpoints_of(setup.self.uid.value);
    setup.belongs_to = cluster_;
    for (std::uint64_t seed = 1; seed <= 3; ++seed)
      if (seed != setup.self.uid.value) setup.seeds.push_back(endpoints_of(seed).peer);
  }

  ClusterId cluster_;
};

/// The mesh of a member of cluster 7.
class MemberMesh {
 public:
  MemberMesh() {
    mesh_.belong_to({7});
    NodeEffects effects;
    mesh_.announce({}, true, 0, effects);
    own_beacon = effects.beacon.value();
  }

  /// Delivers a beacon of a node of cluster 8 that claims the address of node `place`.
  std::vector<SendSeed> responses(Duration time, Uid uid, std::uint64_t place, Uid unicast_from) {
    const auto at = endpoints_of(place);
    const Bytes introduction = wire::encode_introduction(wire::Introduction{kLevel, {8}, false});
    const Now now{TimePoint(time), {}, true};
    NodeEffects effects;
    mesh_.on_beacon(now, {uid, {1}, "other", at.pub, at.peer, at.client, true, 0, introduction}, unicast_from, effects);
    mesh_.on_probe(now, uid, effects);
    CHECK(effects.peers.empty());
    CHECK(effects.links.empty());
    CHECK_FALSE(mesh_.believes(uid));
    return effects.seeds;
  }

  /// Returns the addresses whose connections it closes.
  std::vector<std::string> run(Duration time) {
    NodeEffects effects;
    mesh_.run({TimePoint(time), {}, true}, true, effects);
    return effects.unused_seeds;
  }

  Bytes own_beacon;

 private:
  static NodeSetup setup() {
    NodeSetup setup;
    setup.self = {{1}, {1}};
    return setup;
  }

  NodeSetup setup_ = setup();
  Counters counters_;
  Mesh mesh_{setup_, counters_};
};

TEST_CASE("discovery: nodes that restart without a quorum wait quietly") {
  WithoutQuorum cluster;
  std::size_t frames = 0;
  cluster.world.on_effects = [&](const SmallWorld::Member& /*member*/, const NodeEffects& effects) {
    frames += effects.peers.size() + effects.seeds.size();
  };
  cluster.world.run(2s);
  CHECK((cluster.waits(1) && cluster.waits(2)));
  // Each of the two greets its two seeds five times per second, and responds to the other.
  CHECK(frames >= 80);
  CHECK(frames <= 400);
}

TEST_CASE("discovery: the node that completes a quorum ends the wait promptly, whichever early message is lost") {
  const int lost = GENERATE(range(0, 16));
  CAPTURE(lost);
  WithoutQuorum cluster;
  SmallWorld& world = cluster.world;
  int turn = 0;
  world.on_effects = [&](const SmallWorld::Member& member, const NodeEffects& effects) {
    for (const std::uint64_t uid : {1U, 2U, 3U}) world.at(uid).cut_off = false;
    if ((!effects.peers.empty() || !effects.seeds.empty()) && turn++ == lost) world.at(member.uid.value).cut_off = true;
  };
  cluster.restart(3);
  // A majority gives the missing voters one election timeout to object. A retry at the slowest pace would add 200 ms.
  world.run(world.node(3).setup().options.suspicion + 50ms);
  CHECK(turn > lost);
  for (const std::uint64_t uid : {1U, 2U, 3U}) CHECK_FALSE(cluster.waits(uid));
}

TEST_CASE("discovery: a node whose --join names another cluster reports that continuously") {
  SmallWorld world;
  world.beacons = false;
  found_apart(world, 1);
  found_apart(world, 11);
  const auto reports = [&](std::uint64_t uid) {
    const auto alarms = world.node(uid).status(world.now()).coded_alarms;
    return std::ranges::any_of(alarms, [](const auto& alarm) { return alarm.code == wire::finding::kForeignCluster; });
  };
  world.node(11).add_seed(world.node(1).setup().endpoints.peer);
  REQUIRE(world.run_until([&] { return reports(11) && reports(1); }));
  CHECK_FALSE(world.run_until([&] { return !reports(11) || !reports(1); }, 12s));
  for (const std::uint64_t uid : {1U, 11U}) CHECK(world.node(uid).directory()->nodes().size() == 3);

  // The two do not keep answering each other once the seed is gone.
  const ClusterId own = world.node(11).directory()->cluster();
  world.kill(11);
  world.start(11, false, [&](NodeSetup& setup) { setup.belongs_to = own; });
  world.run(7s);
  CHECK_FALSE(reports(1));
  CHECK_FALSE(reports(11));
}

TEST_CASE("discovery: a node of another cluster gets only one beacon per second, and only by unicast") {
  MemberMesh mesh;
  CHECK(mesh.responses(10s, {2}, 2, {}).empty());
  const auto first = mesh.responses(10s, {2}, 2, {2});
  REQUIRE(first.size() == 1);
  CHECK(first.front().endpoint == endpoints_of(2).peer);
  CHECK(first.front().frame == mesh.own_beacon);
  CHECK(mesh.responses(10s + 999ms, {2}, 2, {2}).empty());
  CHECK(mesh.responses(10s + 999ms, {3}, 2, {3}).empty());
  CHECK(mesh.responses(11s, {2}, 2, {2}).size() == 1);

  std::size_t responses = 0;
  for (std::uint64_t uid = 2; uid < 200; ++uid) responses += mesh.responses(20s, {uid}, uid, {uid}).size();
  CHECK(responses == 16);
}

TEST_CASE("discovery: nodes of another cluster that have gone make room for the next one") {
  MemberMesh mesh;
  for (std::uint64_t uid = 2; uid < 18; ++uid) REQUIRE(mesh.responses(10s, {uid}, uid, {uid}).size() == 1);
  CHECK(mesh.run(14s).empty());
  CHECK(mesh.responses(14s, {2}, 2, {2}).size() == 1);
  CHECK(mesh.responses(14s, {18}, 18, {18}).empty());
  const auto closed = mesh.run(16s);
  CHECK(closed.size() == 15);
  CHECK_FALSE(std::ranges::contains(closed, endpoints_of(2).peer));
  CHECK(mesh.responses(16s, {18}, 18, {18}).size() == 1);
}

}  // namespace discovery_test
}  // namespace gavel::host
