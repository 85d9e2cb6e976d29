// A whole cluster is put back on old copies and goes on; then one node is started on the data that were abandoned.
#include <algorithm>
#include <catch2/catch.hpp>

#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {
namespace {

class PutBack {
 public:
  /// What a data directory holds.
  struct Data {
    store::MemoryStore disk;
    Lives lives;
  };

  /// With `snapshots` a node knows the others' lives from its directory before it has asked anybody.
  explicit PutBack(bool snapshots) : compact_entries_(snapshots ? 2 : order::Options{}.compact_entries) {
    found(world, 3, [this](NodeSetup& setup) { setup.options.compact_entries = compact_entries_; });
    group_ = start_auction(world, 1, 10h).group;
    stop({1, 2, 3});
    const std::array copies{data_of(1), data_of(2), data_of(3)};
    for (int again = 0; again < 3; ++again) restart({1, 2, 3});
    stop({1, 2, 3});
    abandoned = data_of(1);
    for (const std::uint64_t uid : {1U, 2U, 3U}) put(uid, copies.at(uid - 1));
    old = copies.front();
  }

  Data data_of(std::uint64_t uid) { return {world.at(uid).disk, world.at(uid).took_part}; }
  void put(std::uint64_t uid, const Data& data) {
    world.at(uid).disk = data.disk;
    world.at(uid).took_part = data.lives;
  }
  /// With the count of starts that its data have.
  void start(std::uint64_t uid) {
    const Incarnation life{(start_of(world.at(uid).took_part.back()) + 1) << 40U | ++drawn_ << 24U};
    world.start(uid, false, [&](NodeSetup& setup) {
      setup.self.incarnation = life;
      setup.options.compact_entries = compact_entries_;
    });
  }
  void stop(const std::vector<std::uint64_t>& uids) {
    for (const auto uid : uids)
      if (world.at(uid).node) world.kill(uid);
  }
  void restart(const std::vector<std::uint64_t>& uids) {
    stop(uids);
    for (const auto uid : uids) start(uid);
    world.run(3s);
    REQUIRE(serves());
  }
  bool serves() {
    const std::string client = "ann-" + std::to_string(++bids_);
    world.client_sends(2, client, wire::Hello{{bids_}, client});
    const auto bid = bid_of(1000 * static_cast<std::int64_t>(bids_));
    const auto answer = world.call(2, client, command(group_, world.open_session(2, client, group_), 1, bid));
    return answer.status == wire::AnswerStatus::ok && !world.at(2).exit && !world.at(3).exit;
  }
  bool warns(std::uint64_t uid, const std::string& words) {
    const auto alarms = world.node(uid).status(world.now()).alarms;
    return std::any_of(alarms.begin(), alarms.end(),
                       [&](const std::string& alarm) { return alarm.find(words) != std::string::npos; });
  }

  SmallWorld world;
  Data old;        ///< of the first node
  Data abandoned;  ///< the same

 private:
  const std::uint64_t compact_entries_;
  GroupId group_;
  std::uint64_t drawn_ = 0;
  std::uint64_t bids_ = 0;
};

}  // namespace

TEST_CASE("a node on abandoned data ends, if the others know a life of it in the cluster that was put back") {
  PutBack cluster(GENERATE(false, true));
  for (int starts = GENERATE(1, 5); starts > 0; --starts) cluster.restart({1, 2, 3});
  cluster.stop({1});
  if (GENERATE(false, true)) cluster.restart({2, 3});
  cluster.put(1, cluster.abandoned);
  cluster.start(1);
  cluster.world.run(5s);
  CHECK(cluster.serves());
  REQUIRE(cluster.world.at(1).exit);
  CHECK_THAT(cluster.world.at(1).exit->reason, Catch::Contains("after this data was written"));
}

TEST_CASE("when all start together and one is on abandoned data, both sides wait for the operator") {
  PutBack cluster(GENERATE(false, true));
  cluster.restart({1, 2, 3});
  cluster.stop({1, 2, 3});
  cluster.put(1, cluster.abandoned);
  for (const std::uint64_t uid : {1U, 2U, 3U}) cluster.start(uid);
  cluster.world.run(5s);
  for (const std::uint64_t uid : {1U, 2U, 3U}) CHECK(cluster.warns(uid, "have diverged"));
  cluster.stop({1});
  cluster.restart({2, 3});
}

TEST_CASE("nodes that joined after the others were put back do not let in one that was left out") {
  PutBack cluster(GENERATE(false, true));
  for (int starts = 0; starts < 6; ++starts) cluster.restart({2, 3});
  for (const std::uint64_t uid : {4U, 5U}) cluster.world.start(uid);
  const auto& directory = *cluster.world.node(2).replica(kDirectoryGroup);
  REQUIRE(cluster.world.run_until(
      [&] { return directory.config().is_voter(Uid{4}) && directory.config().is_voter(Uid{5}); }, 20s));
  cluster.put(1, cluster.abandoned);
  cluster.start(1);
  cluster.world.run(5s);
  CHECK(cluster.serves());
  CHECK(cluster.world.node(1).replica(kDirectoryGroup)->held());
}

TEST_CASE("a node that was not put back with the others waits, and they serve and say so while it is there") {
  PutBack cluster(GENERATE(false, true));
  for (int starts = GENERATE(1, 5); starts > 0; --starts) cluster.restart({2, 3});
  cluster.put(1, cluster.abandoned);
  cluster.start(1);
  cluster.world.run(5s);
  REQUIRE(cluster.serves());
  CHECK(cluster.world.node(1).replica(kDirectoryGroup)->held());
  CHECK(cluster.warns(1, "its data are newer than those of node n2 and node n3"));
  CHECK(cluster.warns(2, "start node n1 on its old copy too"));

  SECTION("they are silent once it is gone") {
    cluster.stop({1});
    cluster.world.run(5s);
    CHECK_FALSE(cluster.warns(2, "stale"));
  }
  SECTION("it takes part once it is put back as well") {
    cluster.stop({1});
    cluster.put(1, cluster.old);
    cluster.restart({1});
    CHECK_FALSE(cluster.world.node(1).replica(kDirectoryGroup)->held());
    CHECK_FALSE(cluster.warns(2, "stale"));
  }
  SECTION("who starts again meanwhile waits too, until the operator has chosen") {
    cluster.stop({3});
    cluster.start(3);
    cluster.world.run(5s);
    CHECK(cluster.warns(3, "stop node n1 and restart this node"));
    cluster.stop({1});
    cluster.restart({3});
  }
}

}  // namespace gavel::host
