#include "tests/unit/node/directory/services_directory.hpp"

#include <catch2/catch.hpp>

namespace gavel::directory_test {
namespace {

using namespace directory;

// ---- nodes ------------------------------------------------------------------------------------------------------

TEST_CASE("a node registers once, and again whenever it was started anew") {
  DirectoryDriver service;
  CHECK(service.expect<Done>(node_record(1)).changed);
  CHECK_FALSE(service.expect<Done>(node_record(1)).changed);
  auto moved = node_record(1, 4, 2);
  moved.endpoints.client = "tcp://127.0.0.1:999";
  CHECK(service.expect<Done>(moved).changed);
  CHECK_FALSE(service.expect<Done>(node_record(1, 1, 1)).changed);
  const auto nodes = service.ask<Nodes>(AskNodes{}).nodes;
  REQUIRE(nodes.size() == 1);
  CHECK(nodes[0].endpoints.client == "tcp://127.0.0.1:999");
  CHECK(nodes[0].slots == 4);
  CHECK(nodes[0].joined == 1);
  CHECK(service.told<NodeChanged>().size() == 2);
}

TEST_CASE("what is seen of a node counts for the life that it was seen in") {
  DirectoryDriver service(1);
  CHECK_FALSE(service.expect<Done>(NodeState{Uid{1}, Incarnation{9}, directory::Life::down}).changed);
  CHECK(service.expect<Done>(NodeState{Uid{1}, Incarnation{1}, directory::Life::down}).changed);
  CHECK(service.machine.nodes().at(Uid{1}).life == directory::Life::down);
  service.expect<Done>(node_record(1, 1, 2));
  CHECK(service.machine.nodes().at(Uid{1}).life == directory::Life::up);
  CHECK_FALSE(service.expect<Done>(NodeState{Uid{1}, Incarnation{1}, directory::Life::down}).changed);
  CHECK(service.refusal(NodeState{Uid{2}, Incarnation{1}, directory::Life::down}) == Refusal::unknown_node);
}

TEST_CASE("the first seven nodes are wanted as voters, and the next in line when one leaves for good") {
  DirectoryDriver service;
  for (const std::uint64_t uid : {50, 10, 40, 20, 30, 60, 70, 5, 90}) service.expect<Done>(node_record(uid));
  CHECK(service.machine.voters_wanted() == uids({10, 20, 30, 40, 50, 60, 70}));
  service.expect<Done>(NodeState{Uid{10}, Incarnation{1}, directory::Life::down});
  CHECK(service.machine.voters_wanted() == uids({10, 20, 30, 40, 50, 60, 70}));
  CHECK(service.expect<Done>(LeaveNode{Uid{10}}).changed);
  CHECK_FALSE(service.expect<Done>(LeaveNode{Uid{10}}).changed);
  CHECK(service.machine.voters_wanted() == uids({5, 20, 30, 40, 50, 60, 70}));
  service.expect<Done>(node_record(10));
  CHECK(service.machine.voters_wanted() == uids({5, 20, 30, 40, 50, 60, 70}));
}

TEST_CASE("a node that makes no sense is not registered") {
  DirectoryDriver service;
  CHECK(service.refusal(node_record(0)) == Refusal::bad_node);
  CHECK(service.refusal(node_record(1, 1, 0)) == Refusal::bad_node);
  CHECK(service.refusal(node_record(1, 1'000'000)) == Refusal::bad_node);
  auto nameless = node_record(1);
  nameless.name = "";
  CHECK(service.refusal(nameless) == Refusal::bad_text);
  auto unreachable = node_record(1);
  unreachable.endpoints.peer = "";
  CHECK(service.refusal(unreachable) == Refusal::bad_text);
  CHECK(service.machine.nodes().empty());
}

// ---- items ------------------------------------------------------------------------------------------------------

TEST_CASE("items have ids of their own, or are given one that is free") {
  DirectoryDriver service;
  CHECK(service.add("lamp-3") == "lamp-3");
  CHECK(service.add("lot-2") == "lot-2");
  CHECK(service.add() == "lot-1");
  CHECK(service.add() == "lot-3");
  CHECK(service.refusal(AddItem{"lot-1", "Again", "selma", eur(1), eur(1)}) == Refusal::duplicate);
  const auto items = service.ask<Items>(AskItems{});
  CHECK(items.items.size() == 4);
  CHECK_FALSE(items.next.has_value());
}

TEST_CASE("an item is refused by name: its id, its text, its prices") {
  DirectoryDriver service;
  for (const char* id : {"Lot-7", "lot 7", "-lot", "lot-", "lot--7", "lot.7", "l\xc3\xb6t", "../x"}) {
    INFO(id);
    CHECK(service.refusal(AddItem{id, "A lamp", "selma", eur(1), eur(1)}) == Refusal::bad_id);
  }
  CHECK(service.refusal(AddItem{std::string(33, 'a'), "A lamp", "selma", eur(1), eur(1)}) == Refusal::bad_id);
  CHECK(service.refusal(AddItem{"", "", "selma", eur(1), eur(1)}) == Refusal::bad_text);
  CHECK(service.refusal(AddItem{"", "A lamp", "a\tb", eur(1), eur(1)}) == Refusal::bad_text);
  CHECK(service.refusal(AddItem{"", "A lamp", "selma", eur(-1), eur(1)}) == Refusal::bad_price);
  CHECK(service.refusal(AddItem{"", "A lamp", "selma", eur(auction::kMaxAmount + 1), eur(1)}) == Refusal::bad_price);
  CHECK(service.refusal(AddItem{"", "A lamp", "selma", eur(1), {1, Currency::parse("USD").value()}}) ==
        Refusal::bad_price);
  CHECK(service.expect<Refused>(AddItem{"", "A lamp", "selma", eur(1), eur(0)}).message ==
        "invalid increment 0.00 EUR; it must be between 0.01 EUR and 10000000000000.00 EUR");
  CHECK(service.machine.items().empty());
}

TEST_CASE("long lists are read in pages that lose and repeat nothing") {
  DirectoryDriver service;
  for (std::size_t i = 0; i < 2 * kPage + 3; ++i) service.add();
  std::vector<std::string> seen;
  std::optional<std::string> from = "";
  while (from) {
    const auto page = service.ask<Items>(AskItems{*from});
    CHECK(page.items.size() <= kPage);
    for (const auto& item : page.items) seen.push_back(item.id);
    from = page.next;
  }
  CHECK(seen.size() == 2 * kPage + 3);
  CHECK(std::is_sorted(seen.begin(), seen.end()));
}

// ---- auctions ---------------------------------------------------------------------------------------------------

TEST_CASE("an auction is led by the highest uid of four nodes, and the item is on offer no longer") {
  DirectoryDriver service(6);
  service.add("lot-7");
  service.events.clear();
  const auto started = service.start("lot-7");
  CHECK(started.auction.id == "lot-7");
  CHECK(started.auction.members == uids({3, 4, 5, 6}));
  CHECK(started.auction.active == Uid{6});
  CHECK(started.clients.at(3) == "tcp://127.0.0.1:36");
  CHECK(started.auction.group > kDirectoryGroup);
  CHECK(started.auction.terms.start == service.now);
  CHECK(started.auction.terms.end == service.now + std::chrono::seconds(60));
  CHECK(started.auction.starter == "olga");
  CHECK(started.failures_survived == 1);
  CHECK(service.machine.items().at("lot-7").state == ItemState::running);
  CHECK(service.machine.auction_of(started.auction.group)->id == "lot-7");
  CHECK(service.machine.auction_of(kDirectoryGroup) == nullptr);
  REQUIRE(service.events.size() == 2);
  CHECK(std::get<AuctionChanged>(service.events[1]).auction.id == "lot-7");
  CHECK(service.expect<Refused>(StartAuction{"lot-7", std::chrono::seconds(60), {}, "olga"}).message ==
        "cannot start the auction: item lot-7 is already running");
}

TEST_CASE("the answer says what few nodes mean for safety") {
  const auto safety_with = [](std::uint64_t nodes) {
    DirectoryDriver service(nodes);
    return service.start(service.add());
  };
  CHECK(safety_with(1).failures_survived == 0);
  CHECK(safety_with(1).safety.starts_with("1 node: no fault tolerance"));
  CHECK(safety_with(2).safety.starts_with("2 nodes: every bid is on both disks, but the auction pauses"));
  CHECK(safety_with(3).safety == "3 nodes: the auction tolerates one node failure");
  CHECK(safety_with(4).failures_survived == 1);
}

TEST_CASE("nodes with the fewest auctions come first, full and dead ones not at all") {
  DirectoryDriver service(6, 2);
  CHECK(service.start(service.add()).auction.members == uids({3, 4, 5, 6}));
  CHECK(service.start(service.add()).auction.members == uids({1, 2, 5, 6}));
  service.expect<Done>(NodeState{Uid{4}, Incarnation{1}, directory::Life::down});
  CHECK(service.start(service.add()).auction.members == uids({1, 2, 3}));
  const auto refused = service.expect<Refused>(StartAuction{service.add(), std::chrono::seconds(60), {}, ""});
  CHECK(refused.refusal == Refusal::no_free_node);
  CHECK(refused.message ==
        "cannot start the auction: no running node has a free slot; wait until an auction ends, or add a node");
  CHECK(service.machine.items().at("lot-4").state == ItemState::on_offer);
}

TEST_CASE("an auction lasts for as long as was said, or until then, within bounds") {
  DirectoryDriver service(1, 9);
  const auto item = service.add();
  const auto with = [&](Duration length, std::optional<WallTime> end) {
    return service.refusal(StartAuction{item, length, end, ""});
  };
  CHECK(with({}, {}) == Refusal::bad_time);
  CHECK(with(std::chrono::seconds(-1), {}) == Refusal::bad_time);
  CHECK(with(Duration::max(), {}) == Refusal::bad_time);
  CHECK(with(Duration::min(), {}) == Refusal::bad_time);
  CHECK(with({}, service.now) == Refusal::bad_time);
  CHECK(with({}, WallTime{std::numeric_limits<std::int64_t>::min()}) == Refusal::bad_time);
  CHECK(with({}, WallTime{std::numeric_limits<std::int64_t>::max()}) == Refusal::bad_time);
  CHECK(service.expect<Refused>(StartAuction{item, std::chrono::milliseconds(5), {}, ""}).message ==
        "invalid auction duration (0.005 s); it must be between 0.100 s and 365 days");
  const WallTime end = service.now + std::chrono::hours(1);
  CHECK(service.expect<AuctionStarted>(StartAuction{item, {}, end, ""}).auction.terms.end == end);
}

TEST_CASE("a closed auction frees its nodes, and its result stays") {
  DirectoryDriver service(4);
  const auto item = service.add();
  service.start(item);
  for (const auto& [uid, each] : service.machine.nodes()) CHECK(each.used == 1);
  CHECK(service.expect<Done>(AuctionClosed{item, service.outcome("ada")}).changed);
  for (const auto& [uid, each] : service.machine.nodes()) CHECK(each.used == 0);
  CHECK(service.machine.items().at(item).state == ItemState::sold);
  CHECK(service.ask<AuctionAnswer>(AskAuction{item}).auction.outcome->winner == "ada");
  CHECK(service.expect<Refused>(StartAuction{item, std::chrono::seconds(60), {}, ""}).message ==
        "cannot start the auction: item lot-1 is already sold");
}

TEST_CASE("a close that is said again changes nothing, and another one is refused") {
  DirectoryDriver service(1);
  const auto item = service.add();
  CHECK(service.refusal(AuctionClosed{item, service.outcome("ada")}) == Refusal::unknown_auction);
  service.start(item);
  service.expect<Done>(AuctionClosed{item, service.outcome("ada")});
  service.events.clear();
  CHECK_FALSE(service.expect<Done>(AuctionClosed{item, service.outcome("ada")}).changed);
  CHECK(service.refusal(AuctionClosed{item, service.outcome("bob")}) == Refusal::conflict);
  CHECK(service.events.empty());
  CHECK(service.machine.nodes().at(Uid{1}).used == 0);
}

TEST_CASE("an unsold item can be tried again, in an auction and a group of its own") {
  DirectoryDriver service(1);
  const auto item = service.add();
  const auto first = service.start(item).auction;
  service.expect<Done>(AuctionClosed{item, service.outcome({})});
  CHECK(service.machine.items().at(item).state == ItemState::unsold);
  const auto second = service.start(item).auction;
  CHECK(second.id == "lot-1.2");
  CHECK(second.terms.auction == "lot-1.2");
  CHECK(second.group > first.group);
  CHECK(service.ask<AuctionAnswer>(AskAuction{"lot-1"}).auction.id == "lot-1.2");
  CHECK(service.ask<AuctionAnswer>(AskAuction{"lot-1.2"}).auction.id == "lot-1.2");
  CHECK(service.ask<AuctionAnswer>(AskAuction{"lot-1.1"}).auction.id == "lot-1");
  CHECK(service.ask<Auctions>(AskAuctions{}).auctions.size() == 2);
  CHECK(service.ask<Auctions>(AskAuctions{Which::running, ""}).auctions.at(0).id == "lot-1.2");
  CHECK(service.ask<Auctions>(AskAuctions{Which::ended, ""}).auctions.at(0).id == "lot-1");
}

TEST_CASE("the directory learns of a new auctioneer, and forgets it for no older view") {
  DirectoryDriver service(4);
  const auto item = service.add();
  service.start(item);
  CHECK(service.expect<Done>(AuctionLed{item, Uid{3}, Slot{8}}).changed);
  CHECK_FALSE(service.expect<Done>(AuctionLed{item, Uid{2}, Slot{8}}).changed);
  CHECK(service.machine.auctions().at(item).active == Uid{3});
  CHECK(service.refusal(AuctionLed{item, Uid{99}, Slot{9}}) == Refusal::unknown_node);
  CHECK(service.refusal(AuctionLed{"lot-9", Uid{3}, Slot{9}}) == Refusal::unknown_auction);
}

TEST_CASE("a member that leaves for good takes no slot with it, and finds its auctions again when it is back") {
  DirectoryDriver service(2);
  const auto item = service.add();
  service.start(item);
  service.expect<Done>(LeaveNode{Uid{1}});
  CHECK(service.ask<AuctionAnswer>(AskAuction{item}).clients == std::vector<std::string>{"", "tcp://127.0.0.1:32"});
  service.expect<Done>(node_record(1));
  CHECK(service.machine.nodes().at(Uid{1}).used == 1);
  service.expect<Done>(LeaveNode{Uid{2}});
  service.expect<Done>(AuctionClosed{item, service.outcome("ada")});
  CHECK(service.machine.nodes().at(Uid{1}).used == 0);
}

TEST_CASE("asking for what is not there is answered in words") {
  DirectoryDriver service;
  const auto item = service.add();
  CHECK(service.ask<Refused>(AskAuction{item}).message == "the auction of item lot-1 has not been started");
  CHECK(service.ask<Refused>(AskAuction{"nope"}).message == "there is no auction 'nope'");
  CHECK(service.expect<Refused>(StartAuction{"nope", std::chrono::seconds(1), {}, ""}).refusal ==
        Refusal::unknown_item);
  const auto garbage = wire::decode_any<Answer>(service.machine.query("garbage"));
  CHECK(std::get<Refused>(garbage.value()).refusal == Refusal::malformed);
}

TEST_CASE("a client may offer items and start auctions, and speak for no node") {
  CHECK(clients_may(AddItem{}));
  CHECK(clients_may(StartAuction{}));
  for (const Command& command :
       std::vector<Command>{RegisterNode{}, NodeState{}, LeaveNode{}, AuctionClosed{}, AuctionLed{}})
    CHECK_FALSE(clients_may(command));
  DirectoryDriver service;
  service.session = SessionId{7};
  const auto refused = service.expect<Refused>(AuctionClosed{});
  CHECK(refused.refusal == Refusal::not_for_clients);
  CHECK(service.add() == "lot-1");
}

// ---- snapshots --------------------------------------------------------------------------------------------------

TEST_CASE("the directory goes on from its snapshot as if nothing had been") {
  DirectoryDriver service(5, 2);
  service.start(service.add());
  service.start(service.add("lamp"));
  service.expect<Done>(AuctionClosed{"lamp", service.outcome({})});
  DirectoryDriver other;
  REQUIRE(other.machine.restore(service.machine.snapshot()).has_value());
  other.slot = service.slot;
  CHECK(other.shown() == service.shown());
  CHECK(other.machine.digest() == service.machine.digest());
  CHECK(other.machine.snapshot() == service.machine.snapshot());
  CHECK(other.start("lamp").auction.group == service.start("lamp").auction.group);
  CHECK(other.add() == service.add());
  CHECK(other.machine.digest() == service.machine.digest());
  CHECK(other.machine.snapshot() == service.machine.snapshot());
}

TEST_CASE("a broken snapshot of the directory is refused and changes nothing") {
  DirectoryDriver service(2);
  service.start(service.add());
  const Bytes good = service.machine.snapshot();
  DirectoryDriver other(1);
  const Bytes before = other.machine.snapshot();
  for (std::size_t length = 0; length < good.size(); ++length)
    REQUIRE_FALSE(other.machine.restore(BytesView(good).substr(0, length)).has_value());
  CHECK_FALSE(other.machine.restore(good + "x").has_value());
  CHECK(other.machine.snapshot() == before);
}

TEST_CASE("how long a node has been down is counted from when it was first called so, whoever leads meanwhile") {
  DirectoryDriver service(1);
  service.now = service.now + std::chrono::seconds(1);
  const auto since = service.now;
  service.seen(1, Life::down);
  CHECK(service.record(1).down_since.micros >= since.micros);
  const auto first = service.record(1).down_since;
  service.now = service.now + std::chrono::seconds(5);
  service.seen(1, Life::lost);
  CHECK(service.record(1).down_since == first);
  service.seen(1, Life::up);
  CHECK(service.record(1).down_since == WallTime{});
}

TEST_CASE("a full directory makes room: what was sold first goes, with its auctions, and nothing that is on offer") {
  DirectoryDriver service(1, 4096);
  const auto sell = [&](const std::string& id, std::optional<std::string> winner) {
    service.start(id);
    service.now = service.now + std::chrono::seconds(1);
    service.expect<Done>(
        AuctionClosed{service.machine.items().at(id).runs == 1 ? id : id + ".2", service.outcome(winner)});
  };
  service.add("unsold");
  sell("unsold", {});
  service.add("twice");
  sell("twice", {});
  sell("twice", "ann");
  for (std::size_t i = 2; i < kMaxItems; ++i) service.add();
  REQUIRE(service.machine.items().size() == kMaxItems);
  service.add("one-more");
  CHECK(service.machine.items().size() == kMaxItems);
  CHECK_FALSE(service.machine.items().contains("twice"));
  CHECK(service.machine.auctions().size() == 1);
  CHECK(service.machine.items().contains("unsold"));
  CHECK(service.refusal(AddItem{"too-many", "A lamp", "selma", eur(10000), eur(500)}) == Refusal::limit_exceeded);
  DirectoryService copy;
  CHECK(copy.restore(service.machine.snapshot()).has_value());
}

TEST_CASE("only the auctions that ended last count as recent") {
  DirectoryDriver service(1, 4096);
  for (std::size_t i = 0; i <= kRecentlyEnded; ++i) {
    const auto id = service.add();
    service.start(id);
    auto outcome = service.outcome("ann");
    outcome.closed_at = service.now = service.now + std::chrono::seconds(1);
    service.expect<Done>(AuctionClosed{id, outcome});
  }
  CHECK_FALSE(service.machine.state().is_recent(service.auction("lot-1")));
  CHECK(service.machine.state().is_recent(service.auction("lot-2")));
}

}  // namespace
}  // namespace gavel::directory_test
