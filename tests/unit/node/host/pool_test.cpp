// The nodes beyond the metadata group's seven voters cost little, and still serve clients and replace replicas.
#include "common/wire/unavailable.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {
namespace {

struct PooledCluster {
  PooledCluster()
      : configure([](NodeSetup& setup) {
          setup.rest_from = 1;
          setup.options.hold_down = 200ms;
        }) {
    found(world, size, configure);
    grow(10);
  }

  void grow(std::uint64_t nodes) {
    while (size < nodes) world.start(++size, false, configure);
    world.run(3s);
    REQUIRE(metadata(1).config().learners.size() == nodes - 7);
  }

  const order::Replica& metadata(std::uint64_t uid) { return *world.node(uid).replica(kDirectoryGroup); }
  std::uint64_t leader_at(std::uint64_t uid) { return metadata(uid).leader(world.now().at).value; }
  directory::Life life_of(std::uint64_t uid) { return world.node(8).directory()->nodes().at(Uid{uid}).life; }

  wire::MemberStatus seen_by_spare(std::uint64_t uid) {
    const auto members = metadata(8).status(world.now().at).members;
    return *std::ranges::find(members, Uid{uid}, &wire::MemberStatus::uid);
  }

  /// The multicast bytes that node 8 sends and receives in three seconds.
  double traffic_of_spare() {
    std::size_t bytes = 0;
    world.on_effects = [&](const auto& sender, const NodeEffects& effects) {
      for (const auto& publish : effects.publishes) {
        const auto matches = [&](const Bytes& prefix) { return publish.topic.starts_with(prefix); };
        if (sender.uid == Uid{8} || std::ranges::any_of(world.at(8).subscribed, matches)) bytes += publish.frame.size();
      }
    };
    world.run(3s);
    world.on_effects = {};
    return static_cast<double>(bytes);
  }

  std::function<void(NodeSetup&)> configure;
  SmallWorld world;
  std::uint64_t size = 7;
};

}  // namespace

TEST_CASE_METHOD(PooledCluster, "a spare's traffic does not grow with the cluster") {
  const double before = traffic_of_spare();
  REQUIRE(before > 0);
  grow(20);
  CHECK(traffic_of_spare() == Approx(before).epsilon(0.15));
}

TEST_CASE_METHOD(PooledCluster, "a silent spare is listed as down, and as up when it returns") {
  world.at(9).cut_off = true;
  world.run(800ms);
  CHECK(life_of(9) == directory::Life::up);
  world.run(600ms);
  CHECK(life_of(9) == directory::Life::down);
  CHECK_FALSE(seen_by_spare(9).heard);
  world.at(9).cut_off = false;
  world.run(600ms);
  CHECK(life_of(9) == directory::Life::up);
  CHECK(seen_by_spare(9).heard);
}

TEST_CASE_METHOD(PooledCluster, "a spare knows the other nodes' clients, and redirects to a node that has none") {
  for (std::uint64_t uid = 1; uid <= 9; ++uid)
    world.client_sends(uid, "client " + std::to_string(uid), wire::Hello{{100 + uid}, "ann", true});
  world.run(200ms);
  CHECK(seen_by_spare(9).load == 1);
  world.client_sends(8, "bob", wire::Hello{{200}, "bob", true});
  const auto redirect = world.next<wire::Redirect>("bob");
  REQUIRE(redirect);
  CHECK(redirect->gateways == std::vector{world.node(10).setup().endpoints.client});
}

TEST_CASE_METHOD(PooledCluster, "a spare follows the successor of a silent metadata leader without delay") {
  const auto former = leader_at(8);
  world.at(former).cut_off = true;
  CHECK(world.run_until([&] { return leader_at(8) != former && leader_at(8) != 0; }, 400ms));
}

TEST_CASE_METHOD(PooledCluster,
                 "an auction on learners rests, and replaces a silent leader after the election timeout") {
  const GroupId group = start_auction(world, 8, 60s).group;
  world.run(4s);
  REQUIRE(world.node(10).replica(group));
  REQUIRE(world.node(10).replica(group)->leads());
  const auto& replica = *world.node(9).replica(group);
  CHECK_FALSE(world.run_until([&] { return !replica.rests(); }, 2s));
  world.at(10).cut_off = true;
  CHECK(world.run_until([&] { return replica.leads(); }, 400ms));
}

TEST_CASE_METHOD(PooledCluster, "a spare knows which voters are up when the metadata group has no quorum") {
  for (std::uint64_t uid = 4; uid <= 7; ++uid) world.at(uid).cut_off = true;
  world.run(3s);
  for (std::uint64_t uid = 1; uid <= 7; ++uid) CHECK(seen_by_spare(uid).heard == (uid < 4));
}

TEST_CASE_METHOD(PooledCluster, "a spare serves an auction on other learners when the metadata group has no quorum") {
  grow(20);
  const auto started = start_auction(world, 1, 600s);
  REQUIRE(std::ranges::min(started.members) > Uid{8});
  world.run(1s);
  for (std::uint64_t uid = 4; uid <= 7; ++uid) world.at(uid).cut_off = true;
  world.run(5s);
  const wire::FromClient hello = wire::Hello{{200}, "bob"};
  world.client_sends_bytes(8, "bob", wire::seal(wire::Envelope{"gavel", {}, {200}, {kLevel}}, hello));
  world.client_sends(8, "bob", asking(started.group, wire::CallKind::open, {}));
  const auto first = world.next<wire::Answer>("bob");
  REQUIRE(first);
  INFO(first->message);
  CHECK_FALSE(wire::is_unavailable(*first));
  CHECK(world.open_session(8, "bob", started.group));
}

}  // namespace gavel::host
