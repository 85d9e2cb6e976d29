// Each fault must be named within five seconds of the traffic's own time.
#include <catch2/catch.hpp>

#include "tests/unit/tools/sniffer/sniffer_mock_cluster.hpp"
#include "tools/sniffer/diagnosis/diagnosis.hpp"

namespace gavel::sniffer::diagnosis_test {
namespace {

constexpr const char* kHealthy = "no faults in 5 nodes and 2 groups";

struct Diagnosed : MockCluster<Diagnosis> {
  Diagnosed() { run(1s); }
  /// Leaves half a second for the nodes to notice the fault.
  std::string sentence() {
    run(4500ms);
    return listener.sentence();
  }
  void lose_leader() {
    adjust = [](std::uint64_t, GroupId group, wire::Beat& beat) {
      if (group == kLot) beat.following = {};
    };
  }
  /// Each of the nodes asks for the newest entry after every `interval`.
  void request_repairs(const Nodes& nodes, Duration interval, Duration time) {
    busy = true;
    for (const WallTime end = now + time; now < end;) {
      run(interval);
      for (const auto node : nodes) listener.take(heard(node, wire::Fetch{leader, Slot{last}, false}, 3));
    }
  }
  void expect_no_fault() {
    CHECK_THAT(sentence(), Catch::StartsWith("no faults"));
    CHECK(listener.ended().empty());
  }
};

}  // namespace

TEST_CASE_METHOD(Diagnosed, "the diagnosis calls a cluster healthy only after it has listened for a while") {
  CHECK_FALSE(listener.is_conclusive());
  CHECK(sentence() == kHealthy);
}

TEST_CASE_METHOD(Diagnosed, "the diagnosis names a partition and the groups without a quorum, and remembers them") {
  block({1, 2}, {3, 4, 5});
  block({3, 4, 5}, {1, 2});
  lose_leader();
  CHECK(sentence() == "n1 and n2 cannot reach n3, n4 and n5; lot-1 has no quorum");
  blocked.clear();
  adjust = {};
  CHECK(sentence() == kHealthy);
  CHECK(listener.ended().size() == 2);
}

TEST_CASE_METHOD(Diagnosed, "a planned replacement does not give a partitioned group a quorum") {
  const std::vector planned{Uid{2}, Uid{3}, Uid{4}, Uid{5}};
  SECTION("the sniffer learns of the plan during the partition") { lose_leader(); }
  SECTION("the sniffer knows only the plan") {
    names.learn_voters(kLot, planned);
    run(1s);
    adjust = [](std::uint64_t node, GroupId group, wire::Beat& beat) {
      if (group == kLot) beat.following = {};
      if (group == kLot && node == 5) beat.promised = {};
    };
  }
  block({1, 2}, {3, 4, 5});
  block({3, 4, 5}, {1, 2});
  run(1s);
  names.learn_voters(kLot, planned);
  CHECK(sentence() == "n1 and n2 cannot reach n3, n4 and n5; lot-1 has no quorum");
}

TEST_CASE_METHOD(Diagnosed, "the diagnosis names only the cut links of a partial partition, with n2 before n10") {
  names.learn_node(Uid{1}, "n10");
  block({1, 2}, {4});
  block({4}, {1, 2});
  CHECK(sentence() == "n4 cannot reach n2 and n10");
}

TEST_CASE_METHOD(Diagnosed, "the diagnosis gives the direction of a one-way link") {
  block({1}, {2});
  CHECK(sentence() == "one-way link: n1 does not receive from n2, but n2 receives from n1");
}

TEST_CASE_METHOD(Diagnosed, "a silent node is neither a partition nor slow, and is no fault once it is removed") {
  busy = true;
  run(1s);
  down = {2};
  CHECK(sentence() == "n2 is frozen, down or unreachable from here");
  CHECK(listener.ended().empty());
  names.learn_voters(kWholeCluster, {Uid{1}, Uid{3}, Uid{4}, Uid{5}});
  CHECK(sentence() == "no faults in 4 nodes and 2 groups");
}

TEST_CASE_METHOD(Diagnosed, "a node that was down before the sniffer started is silent too") {
  names.learn_node(Uid{6}, "n6");
  names.learn_voters(kWholeCluster, {Uid{1}, Uid{2}, Uid{3}, Uid{4}, Uid{5}, Uid{6}});
  CHECK(sentence() == "n6 is frozen, down or unreachable from here");
}

TEST_CASE_METHOD(Diagnosed, "the diagnosis claims nothing about nodes that the sniffer cannot see") {
  hidden = {1, 2, 3};
  CHECK(sentence() == "n1, n2 and n3 are running, but unreachable from here");
  down = hidden;
  lose_leader();
  CHECK_THAT(sentence(), Catch::EndsWith("; lot-1 has no quorum among the nodes visible from here"));
}

TEST_CASE_METHOD(Diagnosed, "connected voters that elect no leader are a fault") {
  lose_leader();
  CHECK(sentence() == "lot-1 has no leader");
}

TEST_CASE("a group without a leader is a fault although the sniffer does not know its voters") {
  MockCluster<Diagnosis> cluster;
  cluster.names.learn_voters(kLot, {});
  cluster.groups = {kLot};
  cluster.down = {2, 3, 4, 5};
  cluster.adjust = [](std::uint64_t, GroupId, wire::Beat& beat) { beat.following = {}; };
  cluster.run(4500ms);
  CHECK(cluster.listener.sentence() == "lot-1 has no leader");
  cluster.hidden = {1};
  cluster.run(4500ms);
  CHECK(cluster.listener.sentence() == "n1 is frozen, down or unreachable from here");
}

TEST_CASE_METHOD(Diagnosed, "three elections are a fault for half a minute, but leadership transfers are none") {
  groups = {kLot};
  const bool transfers = GENERATE(false, true);
  for (std::uint64_t round = 2; round <= 4; ++round) {
    expect_no_fault();
    wire::Token token;
    token.term = leader = term(round, round);
    token.hand_over = transfers;
    listener.take(heard(round, token, 1));
  }
  if (transfers) return expect_no_fault();
  CHECK(sentence() == "lot-1 has repeated elections (3 in 30s)");
  run(15s);
  CHECK(sentence() == "no faults in 5 nodes and 1 group");
}

TEST_CASE_METHOD(Diagnosed, "the diagnosis names a slow replica with its delay and its lag") {
  busy = true;
  run(4s);
  const int delay = GENERATE(100, 800);
  delays[2] = delay * 1ms;
  CHECK(sentence() == "n2 is slow: it acknowledges after " + std::to_string(delay) + "ms in lot-1");
  CHECK(listener.state().groups.at(1).replicas.at(1).lag.value() == static_cast<std::uint64_t>(delays[2] / kStep));
}

TEST_CASE_METHOD(Diagnosed, "elections do not hide a slow replica") {
  busy = true;
  delays[2] = 500ms;
  for (std::uint64_t round = 2; round <= 6; ++round) {
    run(900ms);
    leader = term(round, 3);
  }
  CHECK_THAT(listener.sentence(), Catch::StartsWith("n2 is slow"));
}

TEST_CASE_METHOD(Diagnosed, "a leader that receives acks late is slow") {
  busy = true;
  adjust = [this](std::uint64_t, GroupId, wire::Beat& beat) { beat.commit = Slot{last - 4}; };
  CHECK(sentence() == "n3 is slow: it commits at least 150ms late in lot-1");
}

TEST_CASE_METHOD(Diagnosed, "load that delays every replica, and a learner that catches up, are not faults") {
  busy = true;
  delays = {{1, 200ms}, {2, 400ms}, {3, 150ms}, {4, 300ms}, {5, 2s}};
  expect_no_fault();
}

TEST_CASE_METHOD(Diagnosed, "resting groups and quiet learners are not faults") {
  block({4, 5}, {1, 2, 4, 5});
  block({3}, {4, 5});
  names.learn_voters(kLot, {Uid{1}, Uid{2}, Uid{3}});
  adjust = [](std::uint64_t node, GroupId group, wire::Beat& beat) {
    beat.rest = group == kLot ? 1000ms : node >= 4 ? 500ms : 0ms;
  };
  expect_no_fault();
  CHECK(listener.state().groups.at(1).leader == "n3");
}

TEST_CASE_METHOD(Diagnosed, "a group that has ended is not a fault") {
  groups = {kDirectoryGroup};
  expect_no_fault();
  CHECK(listener.state().groups.size() == 1);
}

TEST_CASE_METHOD(Diagnosed, "the sniffer's own losses, pauses and clock changes are not faults") {
  busy = true;
  delays[2] = 800ms;
  for (int i = 0; i < 25; ++i) {
    listener.fell_behind();
    run(200ms);
  }
  CHECK(listener.state().behind);
  delays.clear();
  for (const Duration jump : {60s, -3600s}) {
    now = now + jump;
    expect_no_fault();
  }
}

TEST_CASE_METHOD(Diagnosed, "the diagnosis names a stalled group until it commits again") {
  SECTION("a command waits") { listener.take(call(1, 7, 31, 1)); }
  SECTION("a read or a new session waits") { listener.take(call(1, 7, 0, 0)); }
  SECTION("the clients gave up before the sniffer started") {
    adjust = [](std::uint64_t, GroupId group, wire::Beat& beat) {
      if (group == kLot) ++beat.last;
    };
  }
  CHECK(sentence() == "lot-1 has stalled: requests are waiting, but nothing is committed");
  adjust = {};
  ++last;
  CHECK(sentence() == kHealthy);
}

TEST_CASE_METHOD(Diagnosed, "a read that may have had its response is no standstill") {
  listener.take(call(1, 7, 0, 0));
  SECTION("another gateway responded") { listener.take(answer(2, 7, last)); }
  SECTION("the sniffer lost messages") { listener.fell_behind(); }
  SECTION("the client is a sniffer, whose responses are hidden") { names.learn_sniffer(ClientId{77}); }
  expect_no_fault();
}

TEST_CASE_METHOD(Diagnosed, "the diagnosis names a voter that loses messages once, however the loss varies") {
  request_repairs({2}, 250ms, 5s);
  CHECK(listener.sentence() == "n2 is losing messages from other nodes");
  delays[2] = 200ms;
  request_repairs({2}, 4s, 20s);
  CHECK(listener.sentence() == "n2 is losing messages from other nodes");
  delays.clear();
  run(8s);
  CHECK(sentence() == kHealthy);
  CHECK(listener.ended().size() == 1);
}

TEST_CASE_METHOD(Diagnosed, "a voter that keeps missing heartbeats is losing messages") {
  for (std::uint64_t round = 0; round < 10; ++round) {
    blocked = {{2, 3 + round % 2}};
    run(500ms);
  }
  CHECK(listener.sentence() == "n2 is losing messages from other nodes");
}

TEST_CASE_METHOD(Diagnosed, "repairs that have another cause are not message loss") {
  SECTION("load") { request_repairs({1, 2, 4}, 250ms, 6s); }
  SECTION("a learner") { request_repairs({5}, 250ms, 6s); }
  SECTION("one interruption") { request_repairs({2}, 50ms, 1500ms); }
  SECTION("a cut link") {
    block({2}, {3});
    request_repairs({2}, 250ms, 6s);
  }
  SECTION("catching up") {
    down = {2};
    run(1s);
    down.clear();
    delays[2] = 2s;
    request_repairs({2}, 250ms, 6s);
  }
  SECTION("the sniffer's own losses") {
    for (int round = 0; round < 24; ++round) {
      listener.fell_behind();
      request_repairs({2}, 250ms, 250ms);
    }
  }
  CHECK_THAT(sentence(), !Catch::Contains("losing"));
}

}  // namespace gavel::sniffer::diagnosis_test
