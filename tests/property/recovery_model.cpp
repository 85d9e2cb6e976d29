// Draws whole clusters that lose a quorum, are recovered, and get their former members back. The nodes run production
// code under virtual time, and a seed determines a run.
#include <algorithm>
#include <catch2/catch.hpp>
#include <map>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "common/base/random.hpp"
#include "common/wire/recovery.hpp"
#include "node/host/group_recovery.hpp"
#include "node/services/mistakes.hpp"
#include "tests/property/seeded_runs.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {
namespace {

using Nodes = std::vector<std::uint64_t>;

using seeded::expect;

wire::Operated ask_to_recover(SmallWorld& world, std::uint64_t uid, const wire::RecoverGroup& request) {
  world.client_sends(uid, "operator", wire::Hello{{5}, "operator"});
  world.client_sends(uid, "operator", request);
  return world.next<wire::Operated>("operator").value();
}

wire::RecoverGroup request_for(SmallWorld& world, std::uint64_t uid, GroupId group) {
  const auto& replica = *world.node(uid).replica(group);
  return {1, group, replica.last_term(), replica.last()};
}

class RecoveryRun {
 public:
  explicit RecoveryRun(std::uint64_t seed) : random_(seed), size_(3 + seed % 3) {}

  void play() {
    begin();
    bid_with_a_lagging_member();
    lose_quorum();
    recover();
    check_bids();
    bring_back();
  }

 private:
  std::size_t below(std::size_t bound) { return random_.next() % bound; }
  bool runs(std::uint64_t uid) { return world_.at(uid).node != nullptr; }
  Nodes running() {
    Nodes nodes;
    for (std::uint64_t uid = 1; uid <= size_; ++uid)
      if (runs(uid)) nodes.push_back(uid);
    return nodes;
  }
  const order::Replica* replica(std::uint64_t uid, GroupId group) { return world_.node(uid).replica(group); }
  bool has_leader(GroupId group) {
    return std::ranges::any_of(running(), [&](std::uint64_t uid) {
      return replica(uid, group) != nullptr && replica(uid, group)->leader(world_.now().at);
    });
  }
  std::string bidder_at(std::uint64_t uid) {
    std::string client = "ann-" + std::to_string(++connections_);
    world_.client_sends(uid, client, wire::Hello{{8}, "ann"});
    return client;
  }
  wire::Call bid(std::uint64_t number) const {
    return command(group_, session_, number, bid_of(1000 + 100 * static_cast<std::int64_t>(number)));
  }
  void place_bid(std::uint64_t uid) {
    const auto answer = world_.call(uid, bidder_at(uid), bid(++bids_));
    expect(answer.status == wire::AnswerStatus::ok, "a bid was not answered");
    acknowledged_[bids_] = answer.slot;
  }

  void begin() {
    found(world_, size_);
    const auto auction = start_auction(world_, 1, 3600s);
    group_ = auction.group;
    for (const Uid uid : auction.members) members_.push_back(uid.value);
    session_ = world_.open_session(1, bidder_at(1), group_);
    world_.run(300ms);
    for (std::size_t i = 1 + below(4); i > 0; --i) place_bid(1 + below(size_));
  }

  /// The member with the lowest uid is never the leader here. It may miss the last bids.
  void bid_with_a_lagging_member() {
    world_.at(members_.front()).cut_off = below(2) == 0;
    for (std::size_t i = below(3); i > 0; --i) place_bid(members_.back());
    world_.client_sends(members_.back(), bidder_at(members_.back()), bid(++bids_));
    world_.run(std::chrono::milliseconds(below(7)));  // The nodes fail at any step of that bid.
  }

  void lose_quorum() {
    Nodes order = members_;
    for (std::size_t i = order.size(); i > 1; --i) std::swap(order[i - 1], order[below(i)]);
    const std::size_t least = (order.size() + 1) / 2;
    lost_.assign(order.begin(), order.begin() + static_cast<std::ptrdiff_t>(least + below(order.size() - least)));
    for (const std::uint64_t uid : lost_) world_.kill(uid);
    world_.at(members_.front()).cut_off = false;
    world_.run(1s);
    // After a restart without a quorum, a survivor has applied nothing of its log.
    for (const std::uint64_t uid : running()) {
      if (below(2) == 0) continue;
      world_.kill(uid);
      world_.start(uid);
    }
    world_.run(2s);
  }

  /// Chooses as the command does: the most recent log, even if an observer has it.
  Slot recover(GroupId group) {
    std::uint64_t best = 0;
    const auto rank = [&](std::uint64_t uid) {
      return std::tuple(replica(uid, group)->last_term(), replica(uid, group)->last());
    };
    for (const std::uint64_t uid : running())
      if (replica(uid, group) != nullptr && !replica(uid, group)->blank() && (best == 0 || rank(uid) > rank(best)))
        best = uid;
    expect(best != 0, "no survivor has a replica");
    const auto request = request_for(world_, best, group);
    const auto operated = ask_to_recover(world_, best, request);
    expect(operated.done, "the recovery was refused: " + operated.message);
    expect(world_.run_until([&] { return replica(best, group) != nullptr && leads_surely(*replica(best, group)); }),
           "the survivor does not lead");
    former_terms_[group] = request.last_term;
    survivor_ = best;
    return request.last;
  }

  void recover() {
    // An injected bug spares the metadata, because the run would otherwise end before it checks the bids.
    if (const InjectedBug suspended(cluster::Mistake::none); !has_leader(kDirectoryGroup)) recover(kDirectoryGroup);
    held_ = recover(group_);
  }

  std::size_t bids_on(std::uint64_t uid) {
    const auto* auction = world_.node(uid).auction(group_);
    expect(auction != nullptr && world_.node(uid).directory()->auction_of(group_) != nullptr, "the auction is gone");
    return auction->book().bids().size();
  }

  void check_bids() {
    const auto count = [this] { return bids_on(survivor_); };
    const bool holds_everything = 2 * lost_.size() == members_.size();
    for (const auto& [number, slot] : acknowledged_)
      if (holds_everything || slot <= held_) expect(count() >= number, "an acknowledged bid is lost");

    // The bidder retries the bid without a response, under its session. Whether or not it was kept, it counts once.
    const std::size_t before = count();
    const auto retried = world_.call(survivor_, bidder_at(survivor_), bid(bids_));
    expect(retried.status == wire::AnswerStatus::ok, "the session did not survive");
    expect(verdict_of(retried).verdict == auction::Verdict::accepted, "a retried bid was applied again");
    expect(count() == (before == bids_ ? before : before + 1), "a retried bid does not count once");
    place_bid(survivor_);
    kept_ = count();
  }

  void check_no_revival() {
    for (const std::uint64_t uid : running())
      for (const auto& [group, former] : former_terms_)
        if (const auto* one = replica(uid, group); one != nullptr && one->leads())
          expect(wire::recovered_since(former, one->promised()), "the former group has a leader again");
  }

  bool agrees(GroupId group, const Nodes& nodes) {
    return std::ranges::all_of(nodes, [&](std::uint64_t uid) {
      const auto* one = replica(uid, group);
      const auto* first = replica(nodes.front(), group);
      return one != nullptr && first != nullptr && one->leader(world_.now().at) && !is_fenced(*one) &&
             one->config().voters.size() == nodes.size() && one->digest() == first->digest();
    });
  }

  void bring_back() {
    for (const std::uint64_t uid : lost_) world_.start(uid);
    const bool healed = world_.run_until(
        [this] {
          check_no_revival();
          Nodes members;
          for (const Uid uid : record_of(world_, survivor_, group_).members) members.push_back(uid.value);
          return agrees(kDirectoryGroup, running()) && agrees(group_, members);
        },
        20s);
    expect(healed, "the replicas do not agree after the former members returned");
    for (const std::uint64_t uid : running()) expect(!world_.at(uid).exit, "a node exited");
    place_bid(lost_.front());
    expect(bids_on(lost_.front()) == kept_ + 1, "a former member has another history");
  }

  SmallWorld world_;
  Random random_;
  std::uint64_t size_;
  GroupId group_;
  SessionId session_;
  Nodes members_;
  Nodes lost_;
  std::uint64_t connections_ = 0;
  std::uint64_t bids_ = 0;
  std::map<std::uint64_t, Slot> acknowledged_;
  std::map<GroupId, wire::Term> former_terms_;
  std::uint64_t survivor_ = 0;
  Slot held_;  ///< Where the survivor's log ended.
  std::size_t kept_ = 0;
};

constexpr std::uint64_t kSeeds = 60;

bool is_noticed(cluster::Mistake mistake, const std::string& violation) {
  const InjectedBug injected(mistake);
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed)
    if (seeded::violation_in<RecoveryRun>(seed) == violation) return true;
  return false;
}

/// Three nodes and an auction with one bid.
struct ThreeNodes {
  SmallWorld world;
  GroupId group;

  explicit ThreeNodes(Duration length = 3600s) {
    found(world, 3);
    group = start_auction(world, 1, length).group;
    world.client_sends(1, "ann", wire::Hello{{8}, "ann"});
    world.call(1, "ann", command(group, world.open_session(1, "ann", group), 1, bid_of(1000)));
    world.run(100ms);
  }
  void recover_on(std::uint64_t uid) {
    for (const GroupId one : {kDirectoryGroup, group}) {
      REQUIRE(ask_to_recover(world, uid, request_for(world, uid, one)).done);
      REQUIRE(world.run_until([&] { return leads_surely(*world.node(uid).replica(one)); }));
    }
  }
  bool is_whole_again() {
    return world.run_until(
        [this] {
          return std::ranges::all_of(Nodes{1, 2, 3}, [this](std::uint64_t uid) {
            const auto& replica = *world.node(uid).replica(group);
            return replica.leader(world.now().at) && replica.config().voters.size() == 3 &&
                   replica.digest() == world.node(1).replica(group)->digest();
          });
        },
        20s);
  }
};

}  // namespace

TEST_CASE("a recovery keeps every bid that a survivor holds, and former members never revive the group") {
  for (std::uint64_t seed = 1; seed <= kSeeds; ++seed) {
    CAPTURE(seed);
    CHECK_THAT(seeded::violation_in<RecoveryRun>(seed), Catch::Matchers::Equals(""));
  }
}

TEST_CASE("it is noticed if a recovery drops the entries that were not applied yet") {
  CHECK(is_noticed(cluster::Mistake::recovers_applied_only, "an acknowledged bid is lost"));
}

TEST_CASE("it is noticed if a former member keeps its replica after a recovery") {
  CHECK(is_noticed(cluster::Mistake::fences_nobody, "the former group has a leader again"));
}

TEST_CASE("a node refuses to recover a group that has a leader, or whose log has changed since the plan") {
  using Catch::Matchers::Contains;
  ThreeNodes three;
  auto& world = three.world;
  auto request = request_for(world, 1, three.group);
  CHECK_THAT(ask_to_recover(world, 1, request).message, Contains("has a leader"));
  world.kill(2);
  world.kill(3);
  world.run(2s);
  request = request_for(world, 1, three.group);
  CHECK_THAT(ask_to_recover(world, 1, {1, GroupId{99}, {}, {}}).message, Contains("no replica"));
  CHECK_THAT(ask_to_recover(world, 1, {1, three.group, request.last_term, request.last.prev()}).message,
             Contains("has changed"));

  REQUIRE(ask_to_recover(world, 1, request).done);
  const Slot base = world.node(1).replica(three.group)->base();
  CHECK(ask_to_recover(world, 1, request).done);
  CHECK(world.node(1).replica(three.group)->base() == base);
  CHECK_FALSE(wire::went_on_from_backup(request.last, base));
}

TEST_CASE("a watcher that had seen every event learns of the gap that a recovery leaves") {
  ThreeNodes three;
  auto& world = three.world;
  const Slot seen = world.node(1).replica(three.group)->commit();
  world.client_sends(1, "eve", wire::Hello{{9}, "eve"});
  world.client_sends(1, "eve", wire::Watch{three.group, seen, 1});
  world.kill(2);
  world.kill(3);
  world.run(2s);
  three.recover_on(1);
  const auto gap = world.next<wire::PushedGap>("eve");
  REQUIRE(gap);
  CHECK(wire::recovered_since(seen, gap.value().slot));
}

TEST_CASE("an auction whose closing time passed without a quorum is extended by its recovery") {
  ThreeNodes three(20s);
  three.world.kill(2);
  three.world.kill(3);
  three.world.run(40s);
  three.recover_on(1);
  three.world.run(2s);
  CHECK_FALSE(three.world.node(1).auction(three.group)->book().outcome());
}

TEST_CASE("former members that kept serving behind a partition archive their bids and follow the recovered group") {
  ThreeNodes three;
  auto& world = three.world;
  world.at(1).cut_off = true;
  world.client_sends(3, "bob", wire::Hello{{9}, "bob"});
  const SessionId session = world.open_session(3, "bob", three.group);
  REQUIRE(world.call(3, "bob", command(three.group, session, 1, bid_of(5000))).status == wire::AnswerStatus::ok);
  world.run(2s);
  three.recover_on(1);
  world.at(1).cut_off = false;
  REQUIRE(three.is_whole_again());
  CHECK(world.node(3).auction(three.group)->book().bids().size() == 1);
  CHECK(std::ranges::any_of(world.at(3).notes, [](const std::string& note) {
    return note.find("is in archive/lot-7.index-") != std::string::npos;
  }));
}

TEST_CASE("of two recoveries that know nothing of each other, the later one replaces the earlier one") {
  ThreeNodes three;
  auto& world = three.world;
  world.kill(2);
  world.kill(3);
  world.run(2s);
  three.recover_on(1);
  world.client_sends(1, "bob", wire::Hello{{9}, "bob"});
  world.call(1, "bob", command(three.group, world.open_session(1, "bob", three.group), 1, bid_of(5000)));
  world.kill(1);
  world.run(60s);
  world.start(2);
  world.run(1s);
  three.recover_on(2);
  world.start(1);
  world.start(3);
  REQUIRE(three.is_whole_again());
  CHECK(world.node(1).auction(three.group)->book().bids().size() == 1);
}

}  // namespace gavel::host
