// How a node recognizes a slow disk, and how it names other nodes.
#include <catch2/catch.hpp>

#include "common/wire/node_condition.hpp"
#include "node/host/mesh.hpp"
#include "node/host/node_names.hpp"
#include "node/host/node_setup.hpp"
#include "node/process/disk/sync_times.hpp"

namespace gavel::node::causes_test {
namespace {

struct TimedDisk {
  SyncTimes times;
  TimePoint now;

  /// Returns whether the disk counted as slow after any of these syncs.
  bool syncs(int count, Duration took, Duration pause = {}) {
    bool slow = false;
    for (int i = 0; i < count; ++i) {
      now = now + pause + took;
      times.add(now, took);
      slow = slow || times.slow_sync_time() > Duration{};
    }
    return slow;
  }
};

}  // namespace

TEST_CASE("stalls and short bursts of slow syncs do not make a disk slow") {
  TimedDisk disk;
  for (int round = 0; round < 3; ++round) {
    CHECK_FALSE(disk.syncs(2, 30s));
    CHECK_FALSE(disk.syncs(5, 1ms));
    CHECK_FALSE(disk.syncs(12, 400ms));
    CHECK_FALSE(disk.syncs(5, 1ms, 2s));
  }
  CHECK_FALSE(disk.syncs(1000, 140ms));
}

TEST_CASE("a disk is slow while most of its syncs are, and until they are clearly faster") {
  const Duration took = GENERATE(Duration(200ms), Duration(2s));
  TimedDisk disk;
  for (int round = 0; round < 10; ++round) {
    disk.syncs(4, took);
    disk.syncs(1, 1ms);
  }
  CHECK(disk.times.slow_sync_time() == took);
  disk.syncs(10, 120ms);
  CHECK(disk.times.slow_sync_time() == 120ms);
  disk.syncs(3, 1ms);
  CHECK(disk.times.slow_sync_time() == Duration{});
}

TEST_CASE("a peer's report of a slow disk is a valid introduction, and expires") {
  constexpr Uid kPeer{2};
  host::NodeSetup setup;
  setup.self = {{1}, {1}};
  host::Counters counters;
  host::Mesh mesh(setup, counters);
  host::NodeEffects effects;
  wire::Beacon beacon;
  beacon.uid = kPeer;
  beacon.incarnation = {1};
  beacon.authenticator = wire::encode_introduction(wire::NodeCondition{.level = kLevel, .sync_time = 800ms});
  const Now now{TimePoint(1s), {}, true};
  mesh.on_beacon(now, beacon, kPeer, effects);
  CHECK(mesh.level_of(kPeer, beacon.incarnation) == kLevel);
  CHECK(mesh.slow_sync_time(now.at + 2s, kPeer) == 800ms);
  CHECK(mesh.slow_sync_time(now.at + 5s, kPeer) == Duration{});
  CHECK_FALSE(mesh.any_disk_is_slow(now.at + 5s));
}

TEST_CASE("names replace only whole uids of known nodes") {
  const auto named = [](std::string_view text) {
    return host::with_node_names(text, [](Uid uid) { return std::string(uid == Uid{0x2a41} ? "north" : ""); });
  };
  CHECK(named("follows term 7.2a41, reported by n2a41") == "follows term 7.north, reported by north");
  CHECK(named("voters [n2a41 n2a41f]") == "voters [north n2a41f]");
  const std::string untouched = "n digest 2a41 in2a41 n2a41x n10000000000000002a41.";
  CHECK(named(untouched) == untouched);
}

}  // namespace gavel::node::causes_test
