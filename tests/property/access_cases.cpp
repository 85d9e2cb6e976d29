// Who may do what at a gateway, case by case.
#include "common/wire/family.hpp"
#include "common/wire/services/refusals.hpp"
#include "node/access/likeness.hpp"
#include "node/access/permissions.hpp"
#include "node/gateway/log_ins.hpp"
#include "tests/property/access_house.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::access {
namespace {

using Catch::Matchers::Contains;
using shop::AccountRole;

/// Empty if it was not forbidden.
std::string forbidden(const wire::Answer& answer) {
  return answer.status >= wire::AnswerStatus::forbidden ? answer.message : "";
}
chat::Verdict room_verdict(const wire::Answer& answer) { return GuardedHouse::reply<chat::RoomReply>(answer).verdict; }
chat::Speaker claiming(const std::string& name) { return {name, {Bytes(chat::kSecretBytes, 'p')}, true}; }
bool alike(const char* one, const char* other) { return look_alike(likeness_of(one), likeness_of(other)); }

/// The code of the gateway's or the service's refusal. Empty if the request succeeded.
std::string code_of(const wire::Answer& answer) {
  REQUIRE(answer.status != wire::AnswerStatus::busy);
  return answer.status == wire::AnswerStatus::ok ? wire::refusal_code_in(answer.body) : answer.code;
}

/// An open sale in a cluster that has a key, but does not require accounts. Ann has an account and a paddle. Staff have
/// registered Jones. Bob has registered himself with the public key.
struct OpenSaleHouse : GuardedHouse {
  OpenSaleHouse(std::uint64_t nodes, Level level) : GuardedHouse(nodes, true, 0, 1, level) {
    ann = visit(nodes, 'a', account("ann"));
    stranger = visit(nodes, 'e');
    winter = reply<directory::Sales>(tell(ops, kDirectoryGroup, directory::AddSale{wire::encode(sale::winter_sale())}))
                 .sales.at(0)
                 .group;
    world.run(2s);
    REQUIRE(code_of(tell(ops, winter, sale::PutLot{sale::lot_from("1", 100), {}})) == "");
    REQUIRE(code_of(tell(ops, winter, sale::Schedule{{}, {}, {}, 1h})) == "");
    REQUIRE(code_of(tell(ops, winter, sale::Register{"Jones"})) == "");
    REQUIRE(code_of(tell(ann, winter, sale::Enrol{"ann"})) == "");
    REQUIRE(code_of(tell(stranger, winter, sale::Enrol{"bob"})) == "");
    world.run(1s);
  }

  sale::Bid next_bid(const std::string& name) { return {"1", name, sale::euros(euros += 10)}; }
  std::string bid_in_sale(Visitor& who, const std::string& name) { return code_of(tell(who, winter, next_bid(name))); }
  std::string read(const Visitor& who, const sale::Question& question) {
    send(who, wire::Ping{});  // This selects the visitor's key.
    return code_of(
        world.call(who.node, who.routing_id, host::asking(winter, wire::CallKind::query, wire::encode_any(question))));
  }

  Visitor ann, stranger;
  GroupId winter;
  sale::Amount euros = 100;
};

}  // namespace

TEST_CASE("in a sale, the public key alone cannot use the name of an account or of a bidder whom staff registered") {
  const auto [nodes, level] = GENERATE(std::pair(1U, Level{10}), std::pair(1U, kLevel), std::pair(8U, kLevel));
  CAPTURE(nodes, level);
  OpenSaleHouse house(nodes, level);
  Visitor& stranger = house.stranger;
  for (const std::string name : {"ann", "Jones", "person:1"}) {
    CAPTURE(name);
    CHECK(house.bid_in_sale(stranger, name) == "name_reserved");
    CHECK(code_of(house.tell(stranger, house.winter, sale::Enrol{name})) == "name_reserved");
    CHECK(code_of(house.tell(stranger, house.winter, sale::Respond{"1", name})) == "name_reserved");
    for (const sale::Question& question : std::vector<sale::Question>{
             sale::AskMine{name}, sale::AskNotices{name}, sale::AskInvoices{name}, sale::AskReceipt{"1", 0, name, {}}})
      CHECK(house.read(stranger, question) == "name_reserved");
  }
  for (const char* name : {"ann", "Jones"})
    CHECK(code_of(house.tell(stranger, house.winter, chat::Enter{"winter", claiming(name)})) == "name_reserved");
  CHECK(house.read(stranger, sale::AskInvoices{}) == "staff_required");
  CHECK(house.read(stranger, sale::AskNotices{}) == "staff_required");

  Visitor namesake = house.visit(nodes, 'n', house.account("Jones"));
  CHECK(house.bid_in_sale(namesake, "Jones") == "name_reserved");
  CHECK(house.read(namesake, sale::AskMine{"Jones"}) == "name_reserved");
  CHECK(house.bid_in_sale(namesake, "ann") == "name_reserved");

  Visitor admin = house.visit(nodes, 'b', house.account("boss", AccountRole::house));
  CHECK(code_of(house.tell(admin, house.winter, sale::Register{"bob", 900'000})) == "");
  for (const auto& [who, name] :
       {std::pair(&stranger, "bob"), {&house.ann, "ann"}, {&admin, "Jones"}, {&house.ops, "ann"}}) {
    CAPTURE(name);
    CHECK(house.bid_in_sale(*who, name) == "");
    CHECK(house.read(*who, sale::AskMine{name}) == "");
  }
}

TEST_CASE("a name that staff registered stays reserved after the operator has accepted the terms under it") {
  OpenSaleHouse house(1, kLevel);
  REQUIRE(code_of(house.tell(house.ops, house.winter, sale::Enrol{"Jones"})) == "");
  CHECK(house.bid_in_sale(house.stranger, "Jones") == "name_reserved");
}

TEST_CASE("a node without the accounts decides a bid in a sale without waiting for them") {
  OpenSaleHouse house(8, kLevel);
  house.world.run(2 * gateway::LogIns::kBelieved);
  for (const auto& [name, code] : {std::pair("bob", ""), {"ann", "name_reserved"}}) {
    const auto busy = house.world.node(8).counters().calls_busy;
    CHECK(house.bid_in_sale(house.stranger, name) == code);
    CHECK(house.world.node(8).counters().calls_busy == busy);
  }
}

TEST_CASE("a node without the accounts hides a paddle once its bidder has created an account of that name") {
  OpenSaleHouse house(8, kLevel);
  house.account("bob");
  house.world.run(2 * gateway::LogIns::kBelieved);
  CHECK(house.read(house.stranger, sale::AskMine{"bob"}) == "name_reserved");
}

TEST_CASE("an account whose name differs in case keeps no bidder from their paddle, and allows no new one") {
  OpenSaleHouse house(1, kLevel);
  house.account("Bob");
  CHECK(house.bid_in_sale(house.stranger, "bob") == "");
  CHECK(house.read(house.stranger, sale::AskMine{"bob"}) == "");
  CHECK(code_of(house.tell(house.stranger, house.winter, sale::Enrol{"BOB"})) == "name_reserved");
}

TEST_CASE("outside sales, the public key alone cannot use an account's name or alias") {
  const std::uint64_t nodes = GENERATE(1U, 8U);
  GuardedHouse house(nodes);
  auto stranger = house.visit(nodes, 'e');
  CHECK(code_of(house.bid(stranger, "ann")) == "");
  const auto login = house.account("ann");
  auto ann = house.visit(nodes, 'a', login);
  house.tell(ann, house.people, customers::TakeAlias{login, "magpie"});
  house.world.run(gateway::LogIns::kBelieved);
  for (const std::string name : {"ann", "ANN", "magpie"}) {
    CAPTURE(name);
    CHECK(code_of(house.bid(stranger, name)) == "name_reserved");
    CHECK(code_of(house.tell(stranger, house.lot, auction::Leave{name})) == "name_reserved");
    CHECK(code_of(house.tell(stranger, house.lobby, chat::Enter{"lobby", claiming(name)})) == "name_reserved");
    CHECK(code_of(house.tell(stranger, kDirectoryGroup,
                             directory::AddItem{"vase", "A vase", name, {100, {}}, {1, {}}})) == "name_reserved");
    CHECK(code_of(house.bid(ann, name)) == "");
  }
  CHECK(code_of(house.bid(stranger, "anna")) == "");
  CHECK(code_of(house.bid(house.ops, "ann")) == "");

  const chat::Speaker owner = claiming("bob");
  REQUIRE(code_of(house.tell(stranger, house.lobby, chat::OpenRoom{"@den", owner, {Bytes(chat::kSecretBytes, 'k')}})) ==
          "");
  REQUIRE(code_of(house.tell(stranger, house.lobby, chat::Invite{"@den", owner, "ann"})) == "");
  const auto sees_invitation = [&house](const Visitor& who) {
    house.send(who, wire::Ping{});
    const Bytes question = wire::encode_as<chat::Question>(chat::AskRooms{claiming("ann"), {}});
    const auto response =
        house.world.call(who.node, who.routing_id, host::asking(house.lobby, wire::CallKind::query, question));
    return std::ranges::any_of(house.reply<chat::Rooms>(response).rooms, &chat::RoomBrief::invited);
  };
  CHECK(sees_invitation(ann));
  CHECK_FALSE(sees_invitation(house.visit(nodes, 'm')));
}

TEST_CASE("the gateway finds the subject field of a request") {
  sale::Bid bid;
  CHECK(name_in(bid) == &bid.bidder);
}

TEST_CASE("names that look alike are one, and others are not") {
  for (const char* name : {"ANN-MARIE", "annmarie", "Ann Marie", "ann\u2011marie", "ann_marie", "\u0430nn-m\u0430rie",
                           "ANN-\u041cARIE", "\uff41nn-marie", "an\u200dn-marie", "ann-rnarie"}) {
    INFO(name);
    CHECK(alike("ann-marie", name));
  }
  CHECK(alike("ben", "\u0412en"));
  CHECK(alike("paul", "pauI"));
  CHECK(alike("bob", "b0b"));
  CHECK(alike("Jos\u00e9", "jose\u0301"));
  CHECK_FALSE(alike("ali", "all"));
  CHECK_FALSE(alike("ann", "anna"));
  CHECK_FALSE(alike("lot-1-11", "lot-11-1"));
  CHECK_FALSE(alike("ann", "\xff\xfe"));
}

TEST_CASE("a name is given out once, whatever its spelling, as an account's or as an alias") {
  GuardedHouse house;
  const auto ann = house.account("ann");
  const auto ben = house.account("ben");
  const auto refusal = [&](const auto& message) {
    return house.reply<customers::Refused>(house.tell(house.ops, house.people, message)).message;
  };
  CHECK_THAT(refusal(desk::Enrol{"\u0430nn", {kRightPassword}}), Contains("looks like 'ann'"));
  CHECK_THAT(refusal(customers::TakeAlias{ben, "A-nn"}), Contains("looks like 'ann'"));
  house.tell(house.ops, house.people, customers::TakeAlias{ann, "magpie"});
  house.tell(house.ops, house.people, customers::TakeAlias{ann, ""});
  CHECK_THAT(refusal(customers::TakeAlias{ben, "magpie"}), Contains("taken") && !Contains("ann"));
  CHECK_THAT(refusal(desk::Enrol{"Magpie", {kRightPassword}}), Contains("taken") && !Contains("ann"));
  CHECK_THAT(refusal(desk::Enrol{"Aucti0neer", {kRightPassword}}), Contains("reserved for the auctioneer"));
  house.world.on_effects = [](const auto& /*member*/, const host::NodeEffects& effects) {
    for (const auto& [id, password, compared_with] : effects.hashing)
      CHECK(compared_with == "");  // or it could be guessed without a limit
  };
  CHECK_THAT(refusal(desk::Enter{"magpie", {kRightPassword}, {Bytes(32, 'x')}}), Contains("no account"));
}

TEST_CASE("the seller is the seller under another spelling, and under an alias") {
  GuardedHouse house;
  CHECK(host::verdict_of(house.bid(house.ops, "S\u0456d")).verdict == auction::Verdict::own_item);
  house.require_accounts();
  const auto sid = house.account("SID");
  auto visitor = house.visit(1, 'a', sid);
  house.tell(visitor, house.people, customers::TakeAlias{sid, "magpie"});
  CHECK(host::verdict_of(house.bid(visitor)).verdict == auction::Verdict::own_item);
}

TEST_CASE("only the operator key operates a cluster with a key") {
  GuardedHouse house;
  auto boss = house.visit(1, 'a', house.account("boss", AccountRole::house));
  for (const auto& message :
       std::vector<wire::FromClient>{wire::SetLogLevel{1, "trace"}, wire::SetFaults{}, wire::ClientsQuery{},
                                     wire::BackupQuery{}, wire::SyncTime{}, wire::TransferLead{},
                                     wire::RestorePiece{1, {}, false, 0, 0, {}, std::make_shared<const Bytes>()}}) {
    house.send(boss, message);
    CHECK_THAT(forbidden(house.world.next<wire::Answer>(boss.routing_id).value()), Contains("operator key"));
  }
  CHECK(house.world.node(1).log_level() == LogLevel::info);
  CHECK(forbidden(house.tell(boss, kDirectoryGroup, directory::DrainNode{{1}})) != "");
  CHECK(forbidden(house.tell(boss, house.people, desk::ResetPassword{"boss", {kRightPassword}})) != "");
  CHECK(forbidden(house.tell(boss, kDirectoryGroup, directory::SetHouseRules{true})) == "");
  house.send(house.ops, wire::SetLogLevel{1, "warn"});
  CHECK(house.world.node(1).log_level() == LogLevel::warn);
}

TEST_CASE("each visitor in a batch is checked separately, and only a web server may send one") {
  GuardedHouse house(1, true, 10);
  const Visitor web = house.visit(1, 'w');
  wire::VisitorCalls batch;
  const auto add = [&](Bytes secret, GroupId group, const auto& request) {
    batch.calls.push_back({{{std::move(secret)}, "192.0.2.1"},
                           {batch.calls.size() + 1, group, wire::CallKind::local, {}, {}, wire::encode_any(request)}});
  };
  const directory::Question nodes = directory::AskNodes{};
  for (int i = 0; i < 61; ++i) add(Bytes(wire::kLeastSecret, 'a'), kDirectoryGroup, nodes);
  add("short", kDirectoryGroup, nodes);
  add(Bytes(wire::kLeastSecret, 'b'), house.lot, auction::Command(auction::Bid{}));
  add(Bytes(wire::kLeastSecret, 'c'), kDirectoryGroup, nodes);

  const Visitor other = house.visit(1, 'x');
  house.send(other, batch);
  CHECK_THAT(house.world.next<wire::Refused>(other.routing_id).value().reason, Contains("only a web server"));

  house.send(web, wire::Hello{{77}, "web", false, 0, true});
  house.send(web, batch);
  std::vector<wire::AnswerStatus> statuses;
  for (const auto& message : house.world.received(web.routing_id))
    if (const auto* answer = std::get_if<wire::Answer>(&message); answer && answer->id > 60)
      statuses.push_back(answer->status);
  using enum wire::AnswerStatus;
  CHECK(statuses == std::vector{busy, malformed, needs_log_in, ok});

  batch.calls.resize(wire::kMostGathered + 1, batch.calls.front());
  house.send(web, batch);
  CHECK_THAT(house.world.next<wire::Refused>(web.routing_id).value().reason, Contains("at most 512"));
}

TEST_CASE("a web server's visitors have their own rates, and none of its rights") {
  const bool keyed = GENERATE(true, false);
  GuardedHouse house(1, keyed, 10);
  const Visitor web = house.visit(1, 'w');
  const auto ask = [&](const Visitor& server, char who, GroupId group, const auto& question) {
    house.send(server, wire::VisitorCall{{{Bytes(wire::kLeastSecret, who)}, "192.0.2.1"},
                                         {1, group, wire::CallKind::local, {}, {}, wire::encode_any(question)}});
    return house.world.next<wire::Answer>(server.routing_id).value();
  };
  const auto look = [&](const Visitor& server, char who) {
    return ask(server, who, kDirectoryGroup, directory::Question(directory::AskNodes{})).status;
  };
  const Visitor other = house.visit(1, 'x');
  CHECK(look(web, 'a') == wire::AnswerStatus::forbidden);
  for (const Visitor& server : {web, other}) house.send(server, wire::Hello{{77}, "web", false, 0, true});
  CHECK(house.world.next<wire::Refused>(other.routing_id).has_value() == keyed);

  for (int i = 0; i < 60; ++i) look(web, 'a');
  CHECK(look(web, 'a') == wire::AnswerStatus::busy);
  CHECK(look(web, 'b') == wire::AnswerStatus::ok);
  CHECK_THAT(forbidden(ask(web, 'b', house.people, customers::Question(customers::AskAccounts{}))),
             Contains("an admin or clerk account"));
  CHECK(ask(web, 'b', house.lot, auction::Command(auction::Bid{})).status == wire::AnswerStatus::needs_log_in);
}

TEST_CASE("without a key accounts are managed by the house, or from the node's own machine") {
  GuardedHouse house(1, false);
  auto boss = house.visit(1, 'a', house.account("boss", AccountRole::house));
  auto ann = house.visit(1, 'a', house.account("ann", AccountRole::seller));
  house.local = false;
  CHECK_THAT(forbidden(house.tell(ann, house.people, desk::ResetPassword{"boss", {"my own word"}})),
             Contains("own machine"));
  CHECK_THAT(forbidden(house.tell(ann, house.people, customers::SetRights{"ann", AccountRole::house})),
             Contains("an admin account"));
  CHECK(forbidden(house.tell(boss, house.people, customers::SetRights{"ann", AccountRole::guest})) == "");
}

TEST_CASE("sellers offer and start their own items, the house everybody's, and bidders none") {
  GuardedHouse house;
  house.require_accounts();
  const auto as_ann = house.account("ann");
  auto ann = house.visit(1, 'a', as_ann);
  auto sue = house.visit(1, 'b', house.account("sue", AccountRole::seller));
  auto boss = house.visit(1, 'c', house.account("boss", AccountRole::house));
  const auto add = [&](Visitor& who, const char* id) {
    return forbidden(house.tell(who, kDirectoryGroup, directory::AddItem{id, "A vase", "tom", {100, {}}, {1, {}}}));
  };
  const auto start = [&](Visitor& who, const char* id) {
    return forbidden(house.tell(who, kDirectoryGroup, directory::StartAuction{id, 1h, {}, "tom"}));
  };
  CHECK(add(ann, "a") ==
        "selling needs the role seller, but ann has the role bidder. Ask the auction house to change it");
  CHECK(add(sue, "b") == "");
  CHECK(add(boss, "c") == "");
  CHECK(house.world.node(1).directory()->items().at("b").seller == "sue");
  CHECK(house.world.node(1).directory()->items().at("c").seller == "tom");
  CHECK_THAT(start(sue, "c"), Contains("not an item of sue"));
  CHECK(start(sue, "b") == "");
  CHECK(start(boss, "c") == "");
  // In the shop the caller's role counts, on whose connection ever.
  CHECK(house.reply<products::Refused>(house.tell(boss, house.wares, products::ChangeUnits{as_ann, 1, 1})).refusal ==
        shop::Refusal::forbidden);
}

TEST_CASE("the house keeps the public rooms, bidders talk there as themselves, and guests listen") {
  GuardedHouse house;
  house.require_accounts();
  auto ann = house.visit(1, 'a', house.account("ann"));
  auto gus = house.visit(1, 'b', house.account("gus", AccountRole::guest));
  auto boss = house.visit(1, 'c', house.account("boss", AccountRole::house));
  const auto who = claiming("boss");
  for (Visitor* one : {&ann, &gus, &boss})
    CHECK(room_verdict(house.tell(*one, house.lobby, chat::Enter{"lobby", who})) == chat::Verdict::done);
  CHECK_THAT(forbidden(house.tell(gus, house.lobby, chat::Say{"lobby", who, "hello"})),
             Contains("gus has the role guest"));
  CHECK_THAT(forbidden(house.tell(ann, house.lobby, chat::SetRules{"lobby", who, {}})), Contains("an admin account"));
  CHECK_THAT(forbidden(house.tell(ann, house.lot, chat::Appoint{"", who, "ann"})), Contains("an admin account"));
  CHECK(room_verdict(house.tell(ann, house.lobby, chat::Mute{"lobby", who, "gus", 1h})) ==
        chat::Verdict::not_moderator);
  CHECK(room_verdict(house.tell(boss, house.lobby, chat::Mute{"lobby", who, "ann", 1h})) == chat::Verdict::done);
  auto elsewhere = house.visit(1, 'd', house.log_in("ann"));
  CHECK(room_verdict(house.tell(elsewhere, house.lobby, chat::Say{"lobby", who, "hello"})) == chat::Verdict::muted);
}

TEST_CASE("a session, a place in a room and a routing id are of no use with another key") {
  GuardedHouse house;
  auto ann = house.visit(1, 'a');
  auto eve = house.visit(1, 'e');
  CHECK(room_verdict(house.tell(ann, house.lobby, chat::Enter{"lobby", claiming("ann")})) == chat::Verdict::done);
  CHECK(room_verdict(house.tell(eve, house.lobby, chat::Leave{"lobby", claiming("ann")})) == chat::Verdict::name_taken);
  eve.sessions = ann.sessions;
  CHECK_THAT(house.tell(eve, house.lobby, chat::Leave{"lobby", claiming("ann")}).message,
             Contains("belongs to another client"));

  house.send(house.ops, host::asking(house.people, wire::CallKind::query,
                                     wire::encode_any(customers::Question(customers::AskAccounts{}))));
  eve.routing_id = house.ops.routing_id;
  house.send(eve, wire::SetLogLevel{1, "trace"});
  CHECK(house.world.next<wire::Refused>(eve.routing_id).value().why == wire::RefusedFor::unknown_client);
  house.send(eve, wire::Hello{{1}, "eve"});
  CHECK_FALSE(house.world.next<wire::Answer>(eve.routing_id));
}

TEST_CASE("a client is not taken for a node by its routing id") {
  GuardedHouse house;
  house.account("ann");
  const Visitor eve{1, Bytes(17, '\0'), Bytes(32, 'e')};
  const auto calls = house.world.node(1).counters().calls;
  house.send(eve, wire::Hello{{1}, "eve"});
  house.send(eve, host::asking(house.people, wire::CallKind::local,
                               wire::encode_any(customers::Question(customers::AskPassword{"ann", {}}))));
  CHECK(house.world.node(1).counters().calls == calls);
}

TEST_CASE("an open connection keeps a log-in alive, at a node without the customers too") {
  GuardedHouse house(8, true, 0, kIdleSlowdown);
  house.require_accounts();
  std::vector<Visitor> there{house.visit(2, 'a', house.account("ann")), house.visit(8, 'b', house.account("ben"))};
  const auto away = house.account("cy");
  for (Duration passed{}; passed < customers::kIdle + 1min; passed += 15s) {
    house.world.run(15s);
    for (const Visitor& one : there) house.send(one, wire::Ping{});
  }
  for (Visitor& one : there) CHECK(host::verdict_of(house.bid(one)).verdict == auction::Verdict::accepted);
  auto back = house.visit(8, 'c', away);
  CHECK_THAT(forbidden(house.bid(back)), Contains("gavel login"));
}

TEST_CASE("a node that has just started takes no bid before it knows the house rules") {
  GuardedHouse house(3);
  auto eve = house.visit(2, 'e');
  house.bid(eve);
  house.world.kill(2);
  house.require_accounts();
  house.start(2);
  auto again = house.visit(2, 'e');
  again.sessions = eve.sessions;
  house.send(again, host::command(house.lot, eve.sessions.at(house.lot), 99, host::bid_of(5000)));
  CHECK_THAT(house.world.next<wire::Answer>(again.routing_id).value().message, Contains("cluster settings"));
  CHECK(forbidden(house.bid(again)) != "");
}

TEST_CASE("a new password ends the other log-ins, and one that was being compared with the old") {
  GuardedHouse house;
  house.require_accounts();
  auto before = house.visit(1, 'a', house.account("ann"));
  auto after = house.visit(1, 'a', house.log_in("ann", kRightPassword, "another horse"));
  CHECK(forbidden(house.bid(before)) != "");
  CHECK(forbidden(house.bid(after)) == "");
  house.tell(before, house.people, customers::Stay{});  // which opens its session
  const desk::Request reset = desk::ResetPassword{"ann", {"a third horse"}};
  house.send(house.ops, host::command(house.people, house.ops.sessions.at(house.people), 50, wire::encode_any(reset)));
  const auto late = house.tell(before, house.people, desk::Enter{"ann", {"another horse"}, {Bytes(32, 'x')}});
  CHECK(house.reply<customers::Refused>(late).refusal == shop::Refusal::wrong_password);
}

TEST_CASE("who sends too much is told the limit and when to come again, and others go on") {
  GuardedHouse house(1, true, 10);
  const auto look =
      host::asking(house.lot, wire::CallKind::local, wire::encode_any(auction::Question(auction::AskResult{})));
  wire::Answer last;
  const auto taken = [&](const Visitor& visitor, std::size_t calls) {
    house.send(visitor, wire::Calls{std::vector(calls, look)});
    int count = 0;
    for (const auto& message : house.world.received(visitor.routing_id))
      if (const auto* answer = std::get_if<wire::Answer>(&message))
        count += (last = *answer).status == wire::AnswerStatus::ok ? 1 : 0;
    return count;
  };
  const auto eve = house.visit(1, 'e');
  CHECK(taken(eve, 100) == 50);
  CHECK_THAT(last.message, Contains("a client may make 10 requests a second"));
  house.world.run(last.retry_after);
  CHECK(taken(eve, 100) == 10);

  int of_key = 0;
  for (int i = 0; i < 8; ++i) of_key += taken(house.visit(1, 'k'), 50);
  CHECK(of_key == 250);
  CHECK_THAT(last.message, Contains("one key may make 50 requests a second"));

  for (int i = 0; i < 100; ++i) taken(eve, 500);
  CHECK(house.world.node(1).counters().frames_unread > 70);
  CHECK(taken(house.visit(1, 'a'), 50) == 50);
  CHECK(taken(house.ops, 500) == 500);
}

}  // namespace gavel::access
