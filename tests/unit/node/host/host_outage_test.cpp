// What clients are told by a node that cannot know what its cluster does, and how it lets go of what nobody serves.
#include "common/base/print.hpp"
#include "tests/unit/node/host/host_cluster.hpp"

namespace gavel::host {
namespace {

using Catch::Matchers::Contains;

/// What a client of that node is told when it asks which nodes there are.
directory::Answer nodes_told(SmallWorld& world, std::uint64_t uid) {
  world.client_sends(uid, "ann", wire::Hello{{8}, "ann"});
  const auto answer = world.call(
      uid, "ann",
      asking(kDirectoryGroup, wire::CallKind::local, wire::encode_any(directory::Question{directory::AskNodes{}})));
  REQUIRE(answer.status == wire::AnswerStatus::ok);
  return wire::decode_any<directory::Answer>(answer.body).value();
}

std::string refusal_of(const directory::Answer& answer) {
  const auto* refused = std::get_if<directory::Refused>(&answer);
  return refused ? refused->message : std::string();
}

}  // namespace

TEST_CASE("a node whose cluster has no majority says so to who asks for what it cannot know") {
  SmallWorld world;
  found_three(world);
  for (const std::uint64_t uid : {1, 2, 3}) world.kill(uid);
  world.start(2);
  world.run(5s);
  CHECK_THAT(refusal_of(nodes_told(world, 2)),
             Contains("has no quorum: 1 of ") && Contains("start at least 1 of the nodes"));
  auto question = asking({77}, wire::CallKind::query, {});
  question.id = 1;
  world.client_sends(2, "ann", question);
  const auto answer = world.next<wire::Answer>("ann");
  REQUIRE(answer);
  CHECK(answer->status == wire::AnswerStatus::busy);
  CHECK_THAT(answer->message, Contains("has no quorum"));

  world.start(3);
  REQUIRE(world.run_until([&] { return world.node(2).directory()->nodes().size() == 3; }));
  CHECK(std::get<directory::Nodes>(nodes_told(world, 2)).nodes.size() == 3);
}

TEST_CASE(
    "a node that started without a majority keeps a client waiting until it can say so, and never lists no node") {
  SmallWorld world;
  found_three(world);
  for (const std::uint64_t uid : {1, 2, 3}) world.kill(uid);
  for (const Duration up : {100ms, 1500ms, 2900ms}) {
    world.start(2);
    world.run(up);
    CHECK_THAT(refusal_of(nodes_told(world, 2)), Contains("has no quorum"));
    world.kill(2);
  }
}

TEST_CASE("a node that lost its majority while it ran says how old what it knows is, until it has one again") {
  SmallWorld world;
  found_three(world);
  const auto caution = [&] {
    world.client_sends(2, "ann", wire::Hello{{8}, "ann"});
    return world
        .call(2, "ann",
              asking(kDirectoryGroup, wire::CallKind::local,
                     wire::encode_any(directory::Question{directory::AskNodes{}})))
        .message;
  };
  CHECK(caution().empty());
  for (const std::uint64_t uid : {1, 3}) world.at(uid).cut_off = true;
  world.run(40s);
  CHECK_THAT(caution(), Contains("39 s old") && Contains("has no quorum"));
  CHECK(std::get<directory::Nodes>(nodes_told(world, 2)).nodes.size() == 3);
  for (const std::uint64_t uid : {1, 3}) world.at(uid).cut_off = false;
  world.run(5s);
  CHECK(caution().empty());
}

TEST_CASE("a node that its cluster left behind says that it is kept out, and how it comes in") {
  SmallWorld world;
  world.beacons = false;
  found_apart(world, 1);
  found_apart(world, 11);
  const ClusterId former = world.node(3).directory()->cluster();
  for (const std::uint64_t uid : {1, 2, 3}) world.kill(uid);
  world.beacons = true;
  world.start(3, false, [&](NodeSetup& s) { s.belongs_to = former; });
  world.run(4s);
  CHECK_THAT(refusal_of(nodes_told(world, 3)),
             Contains("excluded from") && Contains("restored") && Contains("--leave-cluster " + print(former)));
  CHECK(std::get<directory::Nodes>(nodes_told(world, 11)).nodes.size() == 3);
}

TEST_CASE("a node that was away while an auction ended and was archived lets go of it soon after it is back") {
  const auto hasty = [](NodeSetup& s) { s.retain_closed = 1s; };
  SmallWorld world;
  found(world, 4, hasty);
  const auto auction = start_auction(world, 1, 3s);
  REQUIRE(auction.members.size() == 4);
  REQUIRE(world.run_until(
      [&] { return world.node(1).auction(auction.group) && world.node(1).replica(auction.group)->commit(); }));
  world.kill(1);
  REQUIRE(world.run_until(
      [&] {
        return std::all_of(auction.members.begin() + 1, auction.members.end(),
                           [&](Uid uid) { return world.at(uid.value).disk.archives().size() == 1; });
      },
      20s));
  world.run(1s);
  world.start(1, false, hasty);
  CHECK(world.node(1).replica(auction.group));
  CHECK(world.run_until([&] { return !world.node(1).replica(auction.group); }, 8s));
}

TEST_CASE(
    "what a node has of an ended auction stays while those who served it are away: nobody else may have its end") {
  const auto hasty = [](NodeSetup& s) { s.retain_closed = 4s; };
  SmallWorld world;
  found(world, 3, hasty);
  const auto auction = start_auction(world, 1, 2s);
  REQUIRE(world.run_until([&] { return record_of(world, 1, auction.group).outcome.has_value(); }));
  for (const std::uint64_t uid : {1, 2, 3}) world.kill(uid);
  world.run(10s);
  world.start(1, false, hasty);
  world.run(15s);
  CHECK(world.node(1).replica(auction.group));
  world.start(2, false, hasty);
  CHECK(world.run_until([&] { return !world.at(1).disk.archives().empty() && !world.at(2).disk.archives().empty(); },
                        20s));
}

}  // namespace gavel::host
