// Nodes of two releases in one cluster. A node that is told that its program can do less announces, founds and raises
// as one of that release would.
#include <catch2/catch.hpp>

#include "common/order/applier.hpp"
#include "common/wire/archive.hpp"
#include "common/wire/unavailable.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {
namespace {

void of_previous_release(NodeSetup& setup) { setup.level = kLevel - 1; }

Level level_at(SmallWorld& world, std::uint64_t uid, GroupId group = kDirectoryGroup) {
  return world.node(uid).replica(group)->level();
}

void restart(SmallWorld& world, std::uint64_t uid, const std::function<void(NodeSetup&)>& change = {}) {
  world.kill(uid);
  world.start(uid, false, change);
}

/// A client with or without a secret.
void greet(SmallWorld& world, std::uint64_t uid, const std::string& client, const Bytes& secret) {
  const wire::Envelope envelope{"gavel", {}, {99}, {kLevel}};
  world.client_sends_bytes(uid, client, wire::seal(envelope, wire::Hello{{8}, client}));
  if (!secret.empty()) world.client_sends_bytes(uid, client, wire::seal(envelope, wire::Credential{secret}));
}

}  // namespace

TEST_CASE("a new cluster begins with all that its program can do, and so do its auctions") {
  SmallWorld world;
  found_three(world);
  const auto auction = start_auction(world, 1, 60s);
  CHECK(level_at(world, 1) == kLevel);
  CHECK(world.run_until([&] { return world.node(3).replica(auction.group); }));
  CHECK(level_at(world, 3, auction.group) == kLevel);
}

TEST_CASE("the feature level rises when the last node was upgraded, running auctions included, and not before") {
  SmallWorld world;
  found(world, 3, of_previous_release);
  const auto before = start_auction(world, 1, 600s);
  restart(world, 1);
  restart(world, 2);
  world.run(5s);
  const auto amid = start_auction(world, 2, 600s, "lot-8");
  const auto all_at = [&](Level level) {
    for (const std::uint64_t uid : {1, 2, 3})
      for (const GroupId group : {kDirectoryGroup, before.group, amid.group})
        if (!world.node(uid).replica(group) || level_at(world, uid, group) != level) return false;
    return true;
  };
  CHECK(world.run_until([&] { return all_at(kLevel - 1); }));
  restart(world, 2, of_previous_release);  // back again: nothing stands in the way yet
  world.run(2s);
  restart(world, 2);
  restart(world, 3);
  CHECK(world.run_until([&] { return all_at(kLevel); }, 20s));
  const auto after = start_auction(world, 1, 600s, "lot-9");
  CHECK(world.run_until([&] { return world.node(2).replica(after.group); }));
  CHECK(level_at(world, 2, after.group) == kLevel);
}

TEST_CASE("a node that is lost does not hold the others back, and is told apart when it returns with its old program") {
  SmallWorld world;
  found(world, 4, of_previous_release);
  world.kill(4);
  for (const std::uint64_t uid : {1, 2, 3}) restart(world, uid);
  CHECK(world.run_until([&] { return level_at(world, 1) == kLevel && level_at(world, 2) == kLevel; }, 30s));
  world.start(4, false, of_previous_release);
  const auto is_named = [&] {
    const auto alarms = world.node(1).overview(world.now()).alarms;
    return std::any_of(alarms.begin(), alarms.end(),
                       [](const auto& a) { return a.find("older version") != std::string::npos; });
  };
  CHECK(world.run_until(is_named, 20s));
  world.run(5s);
  CHECK(world.node(1).directory()->nodes().at(Uid{4}).life == directory::Life::lost);
  restart(world, 4);
  CHECK(
      world.run_until([&] { return world.node(1).directory()->nodes().at(Uid{4}).life == directory::Life::up; }, 20s));
  CHECK_FALSE(is_named());
}

TEST_CASE("nodes that get their labels with the upgrade of the oldest data register, and record the labels") {
  SmallWorld world;
  found(world, 3, [](NodeSetup& setup) { setup.level = kFirstLevel; });
  for (const std::uint64_t uid : {1, 2, 3}) world.kill(uid);
  for (const std::uint64_t uid : {1, 2, 3})
    world.start(uid, false, [uid](NodeSetup& setup) { setup.failure_domain = "rack-" + std::to_string(uid); });
  CHECK(world.run_until([&] { return world.node(1).directory()->state().placement.domains.size() == 3; }, 20s));
  CHECK(level_at(world, 1) == kLevel);
}

TEST_CASE("below the oldest served level, a bid waits, a read does not, and the auction does not close") {
  constexpr Level kOld = kOldestServedLevel - 1;
  SmallWorld former;
  found(former, 1);
  const GroupId lamp = start_auction(former, 1, 20s, "lamp").group;
  wire::Archive backup{"gavel", former.now().wall, {}};
  // No gateway accepts commands at that level, so the test relabels a state.
  for (const GroupId group : {kDirectoryGroup, lamp}) {
    auto snapshot = former.node(1).replica(group)->snapshot();
    auto state = wire::decode<order::AppliedState>(*snapshot.state.joined()).value();
    state.level = kOld;
    snapshot.state = wire::encode(state);
    backup.groups.push_back({group, snapshot.slot, share(wire::encode(snapshot))});
  }
  SmallWorld world;
  world.start(11, true, [&](NodeSetup& s) {
    s.restore = backup;
    s.level = kOld;
  });
  world.run(60s);
  REQUIRE(world.node(11).replica(lamp)->level() == kOld);
  CHECK_FALSE(world.node(11).auction(lamp)->book().outcome());

  const Bytes hello = wire::seal(wire::Envelope{"gavel", {}, {99}, {kLevel}}, wire::Hello{{8}, "ann"});
  world.client_sends_bytes(11, "ann", hello);
  const wire::Call bid = command(lamp, world.open_session(11, "ann", lamp), 1, bid_of(5000));
  world.client_sends(11, "ann", bid);
  const auto declined = world.next<wire::Answer>("ann").value();
  CHECK(wire::is_unavailable(declined));
  CHECK(declined.message.starts_with("the cluster is still upgrading its data"));
  CHECK(world.call(11, "ann", asking(lamp, wire::CallKind::query, {})).status == wire::AnswerStatus::ok);

  world.kill(11);
  world.start(11);
  world.run(2s);
  world.client_sends_bytes(11, "ann", hello);
  CHECK(world.call(11, "ann", bid).status == wire::AnswerStatus::ok);
  CHECK(world.node(11).auction(lamp)->book().bids().size() == 1);
}

TEST_CASE("a session serves only who opened it, and whoever has no secret goes on as ever") {
  SmallWorld world;
  found_three(world);
  const auto auction = start_auction(world, 1, 600s);
  greet(world, 1, "ann", Bytes(16, 'a'));
  const auto session = world.open_session(1, "ann", auction.group);
  const auto bid = [&](std::uint64_t uid, const std::string& client, SessionId under, std::uint64_t number) {
    return world.call(uid, client,
                      command(auction.group, under, number, bid_of(10'000 + 1000 * static_cast<std::int64_t>(number))));
  };
  CHECK(bid(1, "ann", session, 1).status == wire::AnswerStatus::ok);

  greet(world, 2, "eve", Bytes(16, 'e'));
  greet(world, 3, "no secret", {});
  for (const auto& [uid, client] : {std::pair{2, "eve"}, std::pair{3, "no secret"}}) {
    const auto answer = bid(static_cast<std::uint64_t>(uid), client, session, 4'000'000'000);
    CHECK(answer.status == wire::AnswerStatus::malformed);
    CHECK(answer.message.starts_with("that session belongs to another client; open a new session"));
  }
  CHECK(bid(1, "ann", session, 2).status == wire::AnswerStatus::ok);
  greet(world, 3, "ann elsewhere", Bytes(16, 'a'));
  CHECK(bid(3, "ann elsewhere", session, 3).status == wire::AnswerStatus::ok);

  const auto open = world.open_session(3, "no secret", auction.group);
  CHECK(bid(3, "no secret", open, 4).status == wire::AnswerStatus::ok);
}

}  // namespace gavel::host
