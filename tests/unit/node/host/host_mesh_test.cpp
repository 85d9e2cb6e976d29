// Whom a node listens to.
#include <catch2/catch.hpp>

#include "node/host/mesh.hpp"
#include "node/host/node_setup.hpp"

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

}  // namespace gavel::host
