// Who serves which auction: seats are given by the state machine itself, and move when nodes are lost, drained, removed
// or come back.
#include <catch2/catch.hpp>
#include <set>

#include "node/directory/directory_staff.hpp"
#include "tests/unit/node/directory/services_directory.hpp"

namespace gavel::seats_test {
namespace {

using namespace directory;

TEST_CASE("the seat of a node that is lost goes to the one with the fewest auctions, the highest of those") {
  DirectoryDriver service(8, 4);
  service.add("lot-1");
  service.add("lot-2");
  CHECK(service.start("lot-1").auction.members == uids({5, 6, 7, 8}));
  CHECK(service.start("lot-2").auction.members == uids({1, 2, 3, 4}));
  service.expect<Done>(node_record(9, 4));
  service.events.clear();
  CHECK(service.seen(8, Life::down));
  CHECK(service.auction("lot-1").members == uids({5, 6, 7, 8}));  // it may be back in a moment
  CHECK(service.seen(8, Life::lost));
  CHECK(service.auction("lot-1").members == uids({5, 6, 7, 9}));
  CHECK(service.auction("lot-1").genesis == uids({5, 6, 7, 8}));
  CHECK(service.auction("lot-2").members == uids({1, 2, 3, 4}));
  REQUIRE(service.events.size() == 3);
  CHECK(std::get<AuctionChanged>(service.events[2]).auction.members == uids({5, 6, 7, 9}));
  CHECK(service.seen(9, Life::lost));
  CHECK(service.auction("lot-1").members == uids({4, 5, 6, 7}));
}

TEST_CASE("a snapshot names the founders without a seat, which earlier releases ask for, and nothing else does") {
  DirectoryDriver service(5);
  service.start(service.add("lot-1"));
  service.seen(5, Life::lost);
  CHECK(service.auction("lot-1").replaced.empty());
  CHECK(std::get<AuctionChanged>(service.events.back()).auction.replaced.empty());
  const Bytes snapshot = service.machine.snapshot();
  RecordReader reader(snapshot);
  std::vector<Uid> named;
  while (!reader.done())
    if (const auto auction = wire::decode<Auction>(reader.next().value())) named = auction->replaced;
  CHECK(named == uids({5}));
  DirectoryDriver other;
  REQUIRE(other.machine.restore(snapshot));
  CHECK(other.auction("lot-1").replaced.empty());
  CHECK(other.machine.snapshot() == snapshot);
}

TEST_CASE("a node that comes back from being lost is idle, and joined anew") {
  DirectoryDriver service(5);
  service.start(service.add());
  CHECK(service.auction("lot-1").members == uids({2, 3, 4, 5}));
  service.seen(5, Life::lost);
  CHECK(service.auction("lot-1").members == uids({1, 2, 3, 4}));
  CHECK(service.record(5).used == 0);
  CHECK(service.record(5).joined == 5);
  CHECK_FALSE(service.seen(5, Life::down));
  CHECK(service.record(5).life == Life::lost);
  CHECK(service.seen(5, Life::up));
  CHECK(service.record(5).joined == 6);
  CHECK(service.record(5).used == 0);
  CHECK(service.auction("lot-1").members == uids({1, 2, 3, 4}));
  service.seen(4, Life::lost);
  CHECK(service.auction("lot-1").members == uids({1, 2, 3, 5}));  // a seat that it had once is given back to it
  service.expect<Done>(node_record(4, 1, 2));
  CHECK(service.record(4).joined == 7);
}

TEST_CASE("without anybody to take a seat it stays where it is, until somebody comes") {
  DirectoryDriver service(3);
  service.start(service.add());
  service.seen(3, Life::lost);
  service.seen(2, Life::lost);
  CHECK(service.auction("lot-1").members == uids({1, 2, 3}));
  CHECK(service.record(3).used == 1);
  service.expect<Done>(node_record(9));
  CHECK(service.auction("lot-1").members == uids({1, 3, 9}));
  CHECK(service.seen(2, Life::up));
  CHECK(service.auction("lot-1").members == uids({1, 2, 9}));
  service.seen(2, Life::lost);
  service.seen(2, Life::up);
  CHECK(service.auction("lot-1").members == uids({1, 2, 9}));
}

TEST_CASE("a group of four drops a lost member if no spare exists, and grows again when a node comes") {
  DirectoryDriver service(4);
  service.start(service.add());
  service.seen(4, Life::down);
  CHECK(service.auction("lot-1").members == uids({1, 2, 3, 4}));
  service.seen(4, Life::lost);
  CHECK(service.auction("lot-1").members == uids({1, 2, 3}));
  CHECK(std::get<AuctionChanged>(service.events.back()).auction.members == uids({1, 2, 3}));
  CHECK(service.record(4).used == 0);
  SECTION("the lost node returns") {
    service.seen(4, Life::up);
    CHECK(service.auction("lot-1").members == uids({1, 2, 3, 4}));
  }
  SECTION("a spare joins, and the lost node is removed without --shrink") {
    CHECK(service.remove(4));
    service.expect<Done>(node_record(9));
    CHECK(service.auction("lot-1").members == uids({1, 2, 3, 9}));
  }
  SECTION("a second node is lost") {
    service.seen(3, Life::lost);
    CHECK(service.auction("lot-1").members == uids({1, 2, 3}));
  }
}

TEST_CASE("a group of four keeps a lost member while a second one is down") {
  DirectoryDriver service(4);
  service.start(service.add());
  service.seen(3, Life::down);
  service.seen(4, Life::lost);
  CHECK(service.auction("lot-1").members == uids({1, 2, 3, 4}));
  service.seen(3, Life::lost);
  CHECK(service.auction("lot-1").members == uids({1, 2, 3, 4}));
  service.seen(4, Life::up);
  CHECK(service.auction("lot-1").members == uids({1, 2, 4}));
}

TEST_CASE("entries before level 10 keep a lost fourth member, and the first one of level 10 drops it") {
  DirectoryService metadata;
  Events events;
  std::uint64_t slot = 0;
  const auto members_after = [&](const Command& command, Level level) {
    metadata.apply({Slot{++slot}, at_seconds(100), {}, {}, level}, wire::encode_any(command), events);
    return metadata.auctions().empty() ? std::vector<Uid>() : metadata.auctions().at("lamp").members;
  };
  for (const std::uint64_t uid : {1, 2, 3, 4}) members_after(node_record(uid), 9);
  members_after(AddItem{"lamp", "A lamp", "selma", eur(100), eur(100)}, 9);
  members_after(StartAuction{"lamp", std::chrono::seconds(60), {}, ""}, 9);
  CHECK(members_after(NodeState{Uid{4}, Incarnation{1}, Life::lost}, 9) == uids({1, 2, 3, 4}));
  CHECK(members_after(RecordBackup{}, 10) == uids({1, 2, 3}));
}

TEST_CASE("an auction with few members gets more as nodes come, after those that lost one") {
  DirectoryDriver service(1, 2);
  service.start(service.add("lot-1"));
  service.start(service.add("lot-2"));
  CHECK(service.auction("lot-1").members == uids({1}));
  service.expect<Done>(node_record(2, 1));
  CHECK(service.auction("lot-1").members == uids({1, 2}));
  CHECK(service.auction("lot-2").members == uids({1}));
  service.seen(1, Life::lost);
  service.expect<Done>(node_record(3, 2));
  CHECK(service.auction("lot-1").members == uids({2, 3}));
  CHECK(service.auction("lot-2").members == uids({3}));
  for (const std::uint64_t uid : {4, 5, 6, 7}) service.expect<Done>(node_record(uid, 2));
  CHECK(service.auction("lot-1").members.size() == kMaxMembers);
  CHECK(service.auction("lot-2").members.size() == kMaxMembers);
  CHECK(service.auction("lot-1").genesis == uids({1}));
}

TEST_CASE("a slot that an auction's end frees is given to those that wait for one") {
  DirectoryDriver service(4);
  service.start(service.add("lot-1"));
  service.expect<Done>(node_record(5));
  service.expect<Done>(node_record(6));
  service.start(service.add("lot-2"));
  CHECK(service.auction("lot-2").members == uids({5, 6}));
  service.expect<Done>(AuctionClosed{"lot-1", service.outcome("ada")});
  CHECK(service.auction("lot-2").members == uids({3, 4, 5, 6}));
  CHECK(service.auction("lot-1").members == uids({1, 2, 3, 4}));
  CHECK(service.record(1).used == 0);
  CHECK(service.record(4).used == 1);
}

TEST_CASE("a draining node keeps no seat that another can take, and gets none until it is undrained") {
  DirectoryDriver service(5, 2);
  service.start(service.add("lot-1"));
  CHECK(service.drain(5));
  CHECK_FALSE(service.drain(5));
  CHECK(service.auction("lot-1").members == uids({1, 2, 3, 4}));
  CHECK(service.record(5).used == 0);
  CHECK(service.start(service.add("lot-2")).auction.members == uids({1, 2, 3, 4}));
  CHECK(service.drain(4));
  CHECK(service.auction("lot-1").members == uids({1, 2, 3, 4}));  // nobody to take it
  service.expect<Done>(node_record(4, 2, 2));
  CHECK(service.record(4).draining);  // a new life does not end it
  CHECK(service.drain(5, false));
  CHECK(service.auction("lot-1").members == uids({1, 2, 3, 5}));
  CHECK(service.auction("lot-2").members == uids({1, 2, 3, 5}));
  CHECK(service.refusal(DrainNode{Uid{77}, true}) == Refusal::unknown_node);
}

TEST_CASE("lost seats are given before those of draining nodes, and those before new ones") {
  DirectoryDriver service(3, 2);
  service.start(service.add("lot-1"));
  service.start(service.add("lot-2"));
  service.drain(1);
  service.seen(2, Life::lost);
  service.expect<Done>(node_record(9, 2));
  CHECK(service.auction("lot-1").members == uids({1, 3, 9}));
  CHECK(service.auction("lot-2").members == uids({1, 3, 9}));
  service.expect<Done>(node_record(8, 1));
  CHECK(service.auction("lot-1").members == uids({3, 8, 9}));
  CHECK(service.auction("lot-2").members == uids({1, 3, 9}));
}

TEST_CASE("only a node that is not up is removed, and nobody's auction shrinks by that") {
  DirectoryDriver service(4);
  service.start(service.add());
  CHECK(service.refusal(RemoveNode{Uid{77}, false}) == Refusal::unknown_node);
  CHECK(service.expect<Refused>(RemoveNode{Uid{4}, true}).message ==
        "cannot remove node node-4: it is still up; drain it, stop it, and try again when it is down");
  service.seen(4, Life::down);
  const auto refused = service.expect<Refused>(RemoveNode{Uid{4}, false});
  CHECK(refused.refusal == Refusal::would_shrink);
  CHECK(refused.message ==
        "cannot remove node node-4: no other node has capacity for its replicas of lot-1; add a node, wait until an "
        "auction ends, or use --shrink to continue with fewer replicas");
  CHECK(service.record(4).used == 1);
  service.drain(4);
  service.expect<Done>(node_record(5));
  CHECK(service.remove(4));
  CHECK(service.auction("lot-1").members == uids({1, 2, 3, 5}));
  CHECK_FALSE(service.machine.nodes().contains(Uid{4}));
}

TEST_CASE("a removal says beforehand whether others have room, also for the seats that wait already") {
  DirectoryDriver service(6);
  service.start(service.add("lot-1"));
  CHECK(service.auction("lot-1").members == uids({3, 4, 5, 6}));
  service.seen(1, Life::down);
  service.seen(2, Life::down);
  service.seen(6, Life::lost);
  service.seen(5, Life::down);
  service.expect<Done>(NodeState{Uid{2}, Incarnation{1}, Life::lost});
  CHECK(service.refusal(RemoveNode{Uid{5}, false}) == Refusal::would_shrink);
  CHECK(service.remove(2));  // it has no seat
  service.expect<Done>(node_record(9));
  CHECK(service.auction("lot-1").members == uids({3, 4, 5, 9}));
}

TEST_CASE("with the operator's word an auction shrinks, but never to nobody") {
  DirectoryDriver service(2, 2);
  service.start(service.add("lot-1"));
  service.seen(2, Life::lost);
  service.events.clear();
  CHECK(service.remove(2, true));
  CHECK(service.auction("lot-1").members == uids({1}));
  CHECK(std::get<AuctionChanged>(service.events.back()).auction.members == uids({1}));
  service.seen(1, Life::lost);
  CHECK(service.remove(1, true));
  CHECK(service.auction("lot-1").members == uids({1}));
  service.expect<Done>(node_record(1, 2, 2));  // it is back after all
  CHECK(service.record(1).used == 1);
}

TEST_CASE("a new node at the address of another takes its seats, and gets none beside them") {
  DirectoryDriver service(3);
  service.start(service.add("lot-1"));
  auto successor = node_record(4);
  successor.endpoints = service.record(2).endpoints;
  service.expect<Done>(successor);
  CHECK(service.record(2).life == Life::lost);
  CHECK(service.auction("lot-1").members == uids({1, 3, 4}));
  CHECK(service.remove(2));
}

TEST_CASE("an item that was sold is never given back by any change of nodes") {
  DirectoryDriver service(6);
  service.start(service.add());
  service.expect<Done>(AuctionClosed{"lot-1", service.outcome("ada")});
  for (const std::uint64_t uid : {1, 2, 3, 4, 5, 6}) {
    service.seen(uid, Life::lost);
    service.remove(uid, true);
  }
  service.expect<Done>(node_record(9));
  CHECK(service.machine.items().at("lot-1").state == ItemState::sold);
  CHECK(service.auction("lot-1").members == uids({3, 4, 5, 6}));  // what ended stays as it was
  CHECK(service.refusal(StartAuction{"lot-1", std::chrono::seconds(60), {}, ""}) == Refusal::not_on_offer);
  CHECK(service.machine.running().empty());
}

TEST_CASE("who led an auction without a seat in it may say so") {
  DirectoryDriver service(5);
  service.start(service.add());
  service.seen(5, Life::lost);
  CHECK(service.expect<Done>(AuctionLed{"lot-1", Uid{5}, Slot{3}}).changed);
  service.remove(5);
  CHECK(service.expect<Done>(AuctionLed{"lot-1", Uid{5}, Slot{4}}).changed);  // a founder, though gone
  CHECK(service.refusal(AuctionLed{"lot-1", Uid{77}, Slot{9}}) == Refusal::unknown_node);
}

TEST_CASE("nodes that are lost or draining are wanted as voters after all others") {
  DirectoryDriver service;
  for (std::uint64_t uid = 1; uid <= 9; ++uid) service.expect<Done>(node_record(uid));
  CHECK(service.machine.voters_wanted() == uids({1, 2, 3, 4, 5, 6, 7}));
  service.seen(1, Life::down);
  CHECK(service.machine.voters_wanted() == uids({1, 2, 3, 4, 5, 6, 7}));
  service.seen(1, Life::lost);
  service.drain(2);
  CHECK(service.machine.voters_wanted() == uids({3, 4, 5, 6, 7, 8, 9}));
  service.seen(1, Life::up);
  service.drain(2, false);
  CHECK(service.machine.voters_wanted() == uids({2, 3, 4, 5, 6, 7, 8}));  // 1 stands at the end of the row
  for (const std::uint64_t uid : {3, 4, 5}) service.seen(uid, Life::lost);
  CHECK(service.machine.voters_wanted().size() == 7);  // better a lost one than fewer
}

TEST_CASE("who is lost gives its seat among the voters to a fit node, and none is given up for nobody") {
  DirectoryDriver service(3);
  service.seen(3, Life::down);
  service.expect<Done>(node_record(4));  // its successor, on a new disk, before the manager has lost patience
  service.seen(3, Life::lost);
  CHECK(service.machine.voters_wanted() == uids({1, 2, 4}));
  service.seen(2, Life::lost);
  CHECK(service.machine.voters_wanted() == uids({1, 2, 4}));  // two alone would survive nothing
  service.expect<Done>(node_record(5));
  CHECK(service.machine.voters_wanted() == uids({1, 4, 5}));  // however many that are lost are still listed
  service.seen(2, Life::up);
  CHECK(service.machine.voters_wanted() == uids({1, 2, 4, 5}));

  DirectoryDriver five(5);
  for (const std::uint64_t uid : {4, 5}) five.seen(uid, Life::lost);
  CHECK(five.machine.voters_wanted() == uids({1, 2, 3, 4, 5}));
  for (const std::uint64_t uid : {4, 5}) five.remove(uid);
  five.seen(3, Life::lost);
  five.expect<Done>(node_record(6));
  CHECK(five.machine.voters_wanted() == uids({1, 2, 6}));  // the operator has made it a cluster of three
}

TEST_CASE("before feature level 2 who is lost keeps its seat among the voters, and gives it up then") {
  DirectoryService old;
  Events events;
  std::uint64_t slot = 0;
  const auto apply = [&](const Command& command, Level level) {
    old.apply({Slot{++slot}, at_seconds(100), {}, {}, level}, wire::encode_any(command), events);
  };
  for (const std::uint64_t uid : {1, 2, 3}) apply(node_record(uid), 1);
  apply(NodeState{Uid{3}, Incarnation{1}, Life::lost}, 1);
  apply(node_record(4), 1);
  CHECK(old.voters_wanted() == uids({1, 2, 3, 4}));
  DirectoryService read;
  REQUIRE(read.restore(old.snapshot()));
  CHECK(read.voters_wanted() == uids({1, 2, 3, 4}));
  apply(IdentifyCluster{ClusterId{7}}, 2);
  CHECK(old.voters_wanted() == uids({1, 2, 4}));
  REQUIRE(read.restore(old.snapshot()));
  CHECK(read.voters_wanted() == uids({1, 2, 4}));
}

TEST_CASE("all that concerns seats survives a snapshot") {
  DirectoryDriver service(6, 2);
  service.start(service.add("lot-1"));
  service.start(service.add("lot-2"));
  service.seen(6, Life::lost);
  service.drain(3);
  DirectoryDriver other;
  REQUIRE(other.machine.restore(service.machine.snapshot()).has_value());
  CHECK(other.machine.running() == std::set<std::string>{"lot-1", "lot-2"});
  CHECK(other.machine.auction_of(service.auction("lot-2").group)->id == "lot-2");
  other.slot = service.slot;
  for (DirectoryDriver* each : {&service, &other}) {
    each->seen(6, Life::up);
    each->drain(2);
    each->expect<Done>(AuctionClosed{"lot-1", each->outcome({})});
  }
  CHECK(other.shown() == service.shown());
  CHECK(other.machine.snapshot() == service.machine.snapshot());
  CHECK(other.machine.digest() == service.machine.digest());
}

TEST_CASE("a restored auction has a new group, a founder, and seats for others, and nothing that its former one said") {
  DirectoryDriver service(5, 2);
  service.start(service.add());
  CHECK(service.auction("lot-1").members == uids({2, 3, 4, 5}));
  service.expect<Done>(AuctionLed{"lot-1", Uid{4}, Slot{7}});
  for (const std::uint64_t uid : {3, 4, 5}) service.seen(uid, Life::lost);
  const GroupId former = service.auction("lot-1").group;
  service.events.clear();
  CHECK(service.expect<Done>(RestoreAuction{"lot-1", Uid{2}, former}).changed);
  const auto restored = service.auction("lot-1");
  CHECK(restored.group.value == former.value + 1);
  CHECK(restored.restored);
  CHECK(restored.genesis == uids({2}));
  CHECK(restored.members == uids({1, 2}));
  CHECK(restored.replaced.empty());
  CHECK(restored.active == Uid{2});
  CHECK(restored.active_since == Slot{});
  CHECK(service.machine.auction_of(former) == nullptr);
  CHECK(service.machine.auction_of(restored.group)->id == "lot-1");
  CHECK(std::get<AuctionChanged>(service.events.back()).auction.members == uids({1, 2}));
  for (const std::uint64_t uid : {1, 2}) CHECK(service.record(uid).used == 1);
  for (const std::uint64_t uid : {3, 4, 5}) CHECK(service.record(uid).used == 0);

  CHECK(service.refusal(RestoreAuction{"lot-1", Uid{2}, former}) == Refusal::conflict);  // said again
  CHECK_FALSE(service.expect<Done>(AuctionLed{"lot-1", Uid{4}, Slot{9}, former}).changed);
  CHECK_FALSE(service.expect<Done>(AuctionClosed{"lot-1", service.outcome("ada"), former}).changed);
  CHECK(service.expect<Done>(AuctionLed{"lot-1", Uid{2}, Slot{5}, restored.group}).changed);
  service.seen(3, Life::up);
  CHECK(service.auction("lot-1").members == uids({1, 2, 3}));
  CHECK(service.expect<Done>(AuctionClosed{"lot-1", service.outcome("ada"), restored.group}).changed);
  for (const std::uint64_t uid : {1, 2, 3}) CHECK(service.record(uid).used == 0);
}

TEST_CASE("an auction is restored by nodes only, while it runs, on a node that is fit and has a slot") {
  DirectoryDriver service(6);
  service.start(service.add());
  service.start(service.add());
  CHECK(service.auction("lot-1").members == uids({3, 4, 5, 6}));
  const GroupId former = service.auction("lot-1").group;
  CHECK(service.refusal(RestoreAuction{"lot-9", Uid{3}, former}) == Refusal::unknown_auction);
  CHECK(service.refusal(RestoreAuction{"lot-1", Uid{3}, GroupId{99}}) == Refusal::conflict);
  CHECK(service.refusal(RestoreAuction{"lot-1", Uid{9}, former}) == Refusal::unknown_node);
  CHECK(service.refusal(RestoreAuction{"lot-1", Uid{1}, former}) == Refusal::no_free_node);
  service.seen(3, Life::down);
  CHECK(service.refusal(RestoreAuction{"lot-1", Uid{3}, former}) == Refusal::bad_node);
  CHECK_FALSE(clients_may(RestoreAuction{"lot-1", Uid{4}, former}));
  service.expect<Done>(AuctionClosed{"lot-1", service.outcome("ada")});
  CHECK(service.refusal(RestoreAuction{"lot-1", Uid{4}, former}) == Refusal::conflict);
}

}  // namespace
}  // namespace gavel::seats_test
