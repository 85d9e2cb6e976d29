// When a node is ready, as /health?ready reports it.
#include <catch2/catch.hpp>

#include "common/wire/services/placement.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {
namespace {

struct StartingCluster : SmallWorld {
  /// With `replicas` 0, the cluster keeps its default of four.
  StartingCluster(std::uint64_t nodes, std::uint32_t replicas) {
    found(*this, nodes, [](NodeSetup& setup) { setup.client_is_local = [] { return true; }; });
    client_sends(1, "operator", wire::Hello{{9}, "operator"});
    session = open_session(1, "operator", kDirectoryGroup);
    if (replicas != 0) operate(directory::SetReplicas{replicas});
    auction = start_auction(*this, 1, 600s).group;
    for (std::uint64_t uid = 1; uid <= nodes; ++uid) REQUIRE(becomes_ready(uid));
    run(1s);
  }

  void operate(const directory::Command& body) {
    const auto answer = call(1, "operator", command(kDirectoryGroup, session, ++commands, wire::encode_any(body)));
    REQUIRE(answer.status == wire::AnswerStatus::ok);
  }
  std::string reason(std::uint64_t uid) { return node(uid).unready_reason(now()); }
  bool becomes_ready(std::uint64_t uid) {
    return run_until([&] { return reason(uid).empty(); }, 30s);
  }
  /// Node 3 returns at another address with an empty disk, as node 4.
  void lose_disk() {
    kill(3);
    start(4, false, [](NodeSetup& setup) { setup.name = "n3"; });
  }

  SessionId session;
  GroupId auction;
  std::uint64_t commands = 0;
};

}  // namespace

TEST_CASE("a restarted node is ready only when it has caught up") {
  StartingCluster cluster(3, 3);
  cluster.kill(3);
  cluster.client_sends(1, "ann", wire::Hello{{8}, "ann"});
  const SessionId session = cluster.open_session(1, "ann", cluster.auction);
  for (std::int64_t bid = 1; bid <= 50; ++bid)
    cluster.call(1, "ann", command(cluster.auction, session, static_cast<std::uint64_t>(bid), bid_of(1000 * bid)));
  const Slot committed = cluster.node(1).replica(cluster.auction)->commit();

  cluster.start(3);
  CHECK_FALSE(cluster.reason(3).empty());
  REQUIRE(cluster.becomes_ready(3));
  CHECK(cluster.node(3).replica(cluster.auction)->commit() >= committed);
}

TEST_CASE("a node that lost its disk is ready only when it votes in place of its predecessor") {
  StartingCluster cluster(3, 3);
  cluster.lose_disk();
  REQUIRE(cluster.becomes_ready(4));
  for (const GroupId group : {kDirectoryGroup, cluster.auction}) {
    REQUIRE(cluster.node(4).replica(group) != nullptr);
    CHECK(cluster.node(4).replica(group)->config().voters == std::vector<Uid>{{1}, {2}, {4}});
  }
}

TEST_CASE("a node that became a fourth voter beside its predecessor is ready only after that is dropped") {
  StartingCluster cluster(3, 0);
  cluster.lose_disk();
  cluster.run(3s);
  CHECK(record_of(cluster, 1, cluster.auction).members.size() == 4);
  CHECK_THAT(cluster.reason(4), Catch::StartsWith("waiting to replace node"));
  REQUIRE(cluster.becomes_ready(4));
  CHECK(cluster.node(4).replica(cluster.auction)->config().voters == std::vector<Uid>{{1}, {2}, {4}});
}

TEST_CASE("a node without replicas becomes ready, even if a running node has its name") {
  StartingCluster cluster(3, 3);
  cluster.start(4, false, [](NodeSetup& setup) { setup.name = "n3"; });
  CHECK(cluster.becomes_ready(4));
  CHECK(cluster.node(4).replica(cluster.auction) == nullptr);
}

TEST_CASE("an auction without a leader makes a node unhealthy, but not unready") {
  StartingCluster cluster(5, 3);
  const auto voters = record_of(cluster, 1, cluster.auction).members;
  const std::uint64_t survivor = voters.at(0).value;
  cluster.kill(voters.at(1).value);
  cluster.kill(voters.at(2).value);
  cluster.run(3s);
  CHECK(cluster.node(survivor).ailment(cluster.now()) == "lot-7 has no leader");
  CHECK(cluster.reason(survivor).empty());

  cluster.kill(survivor);
  cluster.start(survivor);
  CHECK(cluster.becomes_ready(survivor));
}

TEST_CASE("a node is not ready while it drains, while the metadata group has no leader, or after a disk failure") {
  StartingCluster cluster(3, 3);
  cluster.operate(directory::DrainNode{{1}, true});
  CHECK(cluster.reason(1) == "draining");
  cluster.operate(directory::DrainNode{{1}, false});
  CHECK(cluster.becomes_ready(1));

  cluster.kill(2);
  cluster.kill(3);
  cluster.run(3s);
  CHECK(cluster.reason(1) == "directory has no leader");
  cluster.start(2);
  cluster.start(3);
  CHECK(cluster.becomes_ready(1));

  cluster.act(cluster.at(1),
              [&](Node& node, NodeEffects& effects) { node.on_storage_failed(cluster.now(), "full", effects); });
  CHECK(cluster.reason(1) == "the disk failed");
}

}  // namespace gavel::host
