// A node that serves no database and whose clients deal with the marketplace: it asks a node that does, and copies
// nothing.
#include "common/hosting/calls.hpp"
#include "common/wire/passed_messages.hpp"
#include "tests/unit/node/host/host_market.hpp"

namespace gavel::gateway {
namespace {

using Catch::Matchers::Contains;

constexpr std::uint64_t kFront = 8;

/// Seven nodes that serve the marketplace, an eighth that does not, and Ann, who has an account and is there.
struct Front {
  explicit Front(const std::function<void(host::NodeSetup&)>& change = {}) : market(7, change) {
    market.world.start(kFront, false, [this](host::NodeSetup& setup) {
      setup.client_address = [this] { return market.address; };
      setup.client_is_local = [this] { return is_local; };
    });
    REQUIRE(market.world.run_until([&] {
      const auto* directory = market.world.node(kFront).directory();
      return directory && directory->nodes().size() == kFront;
    }));
    market.world.run(1s);
    market.greet(kFront, "ann");
    REQUIRE(std::get<customers::Done>(market.enrol(kFront, "ann")).changed);
  }
  std::size_t sales() {
    const products::Question question = products::AskItemsOf{"ann", 0};
    return std::get<products::Items>(market.ask<products::Answer>(kFront, "ann", market.wares, asked(question)))
        .items.size();
  }
  /// Whom it asks.
  Uid server() {
    Uid to;
    market.world.on_effects = [&](const SmallWorld::Member& member, const host::NodeEffects& effects) {
      if (member.uid == Uid{kFront})
        for (const auto& sent : effects.peers)
          if (wire::open(sent.frame, "gavel")->kind == wire::PassedCalls::kKind) to = sent.to;
    };
    sales();
    market.world.on_effects = {};
    REQUIRE(to);
    return to;
  }

  bool is_local = false;
  Market market;
  const shop::Caller by{"ann", id_of('s')};
};

}  // namespace

TEST_CASE("a node without the marketplace serves its clients all of it, copies nothing, and tells no secret") {
  Front front;
  auto& market = front.market;
  std::size_t leaks = 0;
  market.world.on_effects = [&](const SmallWorld::Member&, const host::NodeEffects& effects) {
    for (const auto& sent : effects.peers)
      for (const BytesView secret : {BytesView(kPassword), BytesView(front.by.session.bytes)})
        leaks += sent.frame.find(secret) == Bytes::npos ? 0 : 1;
  };
  CHECK(refusal_in<customers::Refused>(market.enter(kFront, "ann", 's', "wrong horse")) ==
        shop::Refusal::wrong_password);
  CHECK(std::get<customers::SessionNow>(market.enter(kFront, "ann", 's')).account == "ann");
  const auto item = std::get<products::ItemNow>(market.tell_products(kFront, "ann", said(lamp("ann", 's')))).item;
  CHECK(item.seller == "ann");
  for (const auto kind : {wire::CallKind::query, wire::CallKind::local}) {
    CHECK(std::holds_alternative<customers::CartNow>(
        market.ask<customers::Answer>(kFront, "ann", market.people, asked(customers::AskCart{front.by}), kind)));
    CHECK(std::holds_alternative<products::ItemNow>(
        market.ask<products::Answer>(kFront, "ann", market.wares, asked(products::AskItem{item.id}), kind)));
  }
  CHECK(market.world.call(kFront, "ann", host::asking(market.wares, wire::CallKind::mark, {})).slot);
  CHECK_THAT(market.world.call(kFront, "ann", market.order("ann", market.people, said(customers::Sweep{}))).message,
             Contains("own nodes"));
  CHECK(leaks == 0);
  for (const GroupId group : {market.wares, market.people}) CHECK_FALSE(market.world.node(kFront).replica(group));
}

TEST_CASE("a node without the accounts logs an admin's change once, even if it is retried, and no refused one") {
  Front front;
  auto& market = front.market;
  const auto make_admin = [](const char* name) { return said(customers::SetRights{name, shop::AccountRole::house}); };
  front.is_local = true;
  market.tell_customers(kFront, "ann", make_admin("ann"));
  front.is_local = false;
  market.enter(kFront, "ann", 's');
  market.world.client_sends(kFront, "ann",
                            wire::Credential{Bytes(wire::kLeastSecret, 'a'), "ann", front.by.session.bytes});
  market.world.run(500ms);
  CHECK(refusal_in<customers::Refused>(market.tell_customers(kFront, "ann", make_admin("nobody"))) ==
        shop::Refusal::unknown_account);
  const wire::Call change = market.order("ann", market.people, make_admin("ann"));
  for (int twice = 0; twice < 2; ++twice) market.world.call(kFront, "ann", change);
  market.world.run(1s);
  const auto log = std::get<customers::Changes>(
      market.ask<customers::Answer>(kFront, "ann", market.people, asked(customers::AskChanges{})));
  REQUIRE(log.changes.size() == 2);
  CHECK(log.changes.back().account.empty());  // The local operator made Ann an admin.
  CHECK(log.changes.front().account == "ann");
  CHECK(log.changes.front().action == "change_rights");
}

TEST_CASE("an operator's commands do not wait for the check of a login, but the log names the admin") {
  Front front;
  auto& market = front.market;
  front.is_local = true;
  market.tell_customers(kFront, "ann", said(customers::SetRights{"ann", shop::AccountRole::house}));
  market.enter(kFront, "ann", 's');
  const wire::Call drain = host::command(kDirectoryGroup, market.world.open_session(kFront, "ann", kDirectoryGroup), 1,
                                         wire::encode_any(directory::Command(directory::DrainNode{Uid{2}, false})));
  market.world.client_sends(kFront, "ann",
                            wire::Credential{Bytes(wire::kLeastSecret, 'a'), "ann", front.by.session.bytes});
  market.world.client_sends(kFront, "ann", wire::SetLogLevel{901, "info"});
  market.world.client_sends(kFront, "ann", wire::SetLogLevel{902, "no such level"});
  CHECK(market.world.call(kFront, "ann", drain).status == wire::AnswerStatus::ok);
  market.world.run(1s);
  const auto log = std::get<customers::Changes>(
      market.ask<customers::Answer>(kFront, "ann", market.people, asked(customers::AskChanges{})));
  std::vector<std::string> lines;
  for (const auto& change : log.changes) lines.push_back(change.account + ": " + change.action + " " + change.subject);
  CHECK_THAT(lines, Catch::UnorderedEquals<std::string>(
                        {": change_rights ann", "ann: change_log_level info", "ann: undrain_node n2"}));
}

TEST_CASE("a session that another client opened is not taken by way of a node without the marketplace either") {
  Front front;
  auto& market = front.market;
  market.world.client_sends(kFront, "eve", wire::Hello{{77}, "eve"});
  market.world.client_sends(kFront, "eve", wire::Credential{Bytes(wire::kLeastSecret, 'e')});
  market.world.client_sends(kFront, "ann", wire::Credential{Bytes(wire::kLeastSecret, 'a')});
  const auto session = market.world.open_session(kFront, "ann", market.people);
  auto call = host::command(market.people, session, 1, said(customers::SaveCart{front.by}));
  const auto status_for = [&](const std::string& who) { return market.world.next<wire::Answer>(who).value().status; };
  call.id = 4711;
  market.world.client_sends(kFront, "ann", call);
  market.world.client_sends(kFront, "eve", call);  // nor does she hear what becomes of the command
  CHECK(status_for("eve") == wire::AnswerStatus::malformed);
  CHECK(status_for("ann") == wire::AnswerStatus::ok);
}

TEST_CASE("when the node dies that answers, another one does, and what was under way counts once") {
  Front front;
  auto& market = front.market;
  market.enter(kFront, "ann", 's');
  std::size_t items = 0;
  for (const Duration early : {500us, 2500us, 4500us}) {
    const Uid server = front.server();
    auto call = market.order("ann", market.wares, said(lamp("ann", 's')));
    call.id = 4711;
    market.world.client_sends(kFront, "ann", call);
    market.world.run(early);
    market.world.kill(server.value);
    const auto answer = market.world.next<wire::Answer>("ann", 10s);
    REQUIRE(answer);
    CHECK(answer->id == 4711);
    CHECK(answer->status == wire::AnswerStatus::ok);
    CHECK(front.sales() == ++items);
    CHECK(front.server() != server);
  }
}

TEST_CASE("when the node that answers stands still, or hears none of the others, another one does") {
  Front front;
  auto& market = front.market;
  market.enter(kFront, "ann", 's');
  std::size_t items = 0;
  const auto goes_on = [&](Uid former) {
    auto call = market.order("ann", market.wares, said(lamp("ann", 's')));
    call.id = 4711;
    market.world.client_sends(kFront, "ann", call);
    const auto answer = market.world.next<wire::Answer>("ann", 5s);
    REQUIRE(answer);
    CHECK(answer->status == wire::AnswerStatus::ok);
    CHECK(front.sales() == ++items);
    CHECK(front.server() != former);
  };
  const Uid still = front.server();
  market.world.at(still.value).stopped = true;
  goes_on(still);
  const Uid lonely = front.server();
  wire::SetFaults deaf;
  for (std::uint64_t uid = 1; uid < kFront; ++uid)
    if (Uid{uid} != lonely) deaf.blocked.push_back({uid});
  market.world.client_sends(lonely.value, "operator", wire::Hello{{6}, "operator"});
  market.world.client_sends(lonely.value, "operator", deaf);
  goes_on(lonely);
}

TEST_CASE("when no node of the marketplace is heard, its clients are told at once, and served when one is back") {
  Front front;
  auto& market = front.market;
  market.world.at(kFront).cut_off = true;
  market.world.run(2s);
  auto call = host::asking(market.wares, wire::CallKind::query, asked(products::AskCategories{}));
  call.id = 4711;
  market.world.client_sends(kFront, "ann", call);
  const auto answer = market.world.next<wire::Answer>("ann", 1ms);
  REQUIRE(answer);
  CHECK(answer->status == wire::AnswerStatus::busy);
  CHECK_THAT(answer->message, Contains("cannot reach any replica of shop/products") && Contains("n3"));
  market.world.at(kFront).cut_off = false;
  CHECK(std::holds_alternative<products::Categories>(
      market.ask<products::Answer>(kFront, "ann", market.wares, asked(products::AskCategories{}))));
}

TEST_CASE("a forwarded command that gets no response is not reported as unexecuted") {
  Front front;
  auto& market = front.market;
  market.enter(kFront, "ann", 's');
  wire::Call call = market.order("ann", market.wares, said(lamp("ann", 's')));
  const auto status_of_attempt = [&](std::uint64_t id) {
    call.id = id;
    market.world.client_sends(kFront, "ann", call);
    const auto answer = market.world.next<wire::Answer>("ann", 5s);
    REQUIRE(answer);
    return answer->status;
  };
  market.world.at(kFront).cut_off = true;
  CHECK(status_of_attempt(4711) == wire::AnswerStatus::lost);
  CHECK(status_of_attempt(4712) == wire::AnswerStatus::busy);  // The node now knows that it is cut off.
}

TEST_CASE("P10 boundedness: calls that are passed on are as few as others, and end when nobody answers them") {
  Front front;
  auto& market = front.market;
  constexpr std::size_t kCalls = Calls::kMostOfOne + 88;
  market.world.at(kFront).cut_off = true;  // which it has yet to find out
  const auto busy = [&] {
    std::size_t count = 0;
    for (const auto& message : market.world.received("ann"))
      if (const auto* answer = std::get_if<wire::Answer>(&message))
        count += answer->status == wire::AnswerStatus::busy ? 1 : 0;
    return count;
  };
  for (std::size_t i = 1; i <= kCalls; ++i) {
    auto call = host::asking(market.wares, wire::CallKind::query, asked(products::AskCategories{}));
    call.id = i;
    market.world.client_sends(kFront, "ann", call);
  }
  CHECK(busy() == kCalls - Calls::kMostOfOne);
  market.world.run(2s);
  CHECK(busy() == Calls::kMostOfOne);
}

TEST_CASE("after five wrong passwords their place waits at a node without the marketplace too") {
  Front front;
  auto& market = front.market;
  for (std::uint32_t i = 0; i < customers::kMaxWrong; ++i) market.enter(kFront, "ann", 'x', "wrong horse");
  std::size_t work = 0;
  market.world.on_effects = [&](const SmallWorld::Member&, const host::NodeEffects& effects) {
    work += effects.hashing.size();
  };
  CHECK(refusal_in<customers::Refused>(market.enter(kFront, "ann", 's')) == shop::Refusal::wait);
  CHECK(work == 0);
  market.address = "10.0.0.2";
  CHECK(std::holds_alternative<customers::SessionNow>(market.enter(kFront, "ann", 's')));
}

TEST_CASE("a forwarded query has a position, and each reply has the level of the frame that asked for it") {
  Front front;
  auto& market = front.market;
  const auto send = [&market](Level level, const wire::FromClient& message) {
    market.world.client_sends_bytes(kFront, "ann", wire::seal(wire::Envelope{"gavel", {}, {99}, {level}}, message));
  };
  const auto next_answer = [&market] { return market.world.next<wire::Answer>("ann").value(); };
  market.enter(kFront, "ann", 's');
  const auto item = std::get<products::ItemNow>(market.tell_products(kFront, "ann", said(lamp("ann", 's')))).item;
  send(kLevel, wire::Hello{{99}, "ann"});
  const SessionId session = market.world.open_session(kFront, "ann", market.wares);
  send(kLevel, host::asking(market.wares, wire::CallKind::query, asked(products::AskItem{item.id})));
  CHECK(next_answer().index.has_value());

  products::SetItemPhotos stale{.by = front.by, .item = item.id};
  stale.seen.emplace(1);
  for (const Level level : {3U, kLevel}) {
    send(level, host::command(market.wares, session, level, said(stale)));
    send(level == kLevel ? 3 : kLevel, wire::Ping{1});
    const auto reply = wire::decode_any<products::Reply>(next_answer().body).value();
    CHECK(std::get<products::Refused>(reply).code == (level == kLevel ? "edit_conflict" : ""));
  }
}

TEST_CASE("nodes send each other no position while one of them runs the previous release") {
  Front front([](host::NodeSetup& setup) { setup.level = setup.self.uid == Uid{1} ? 10 : kLevel; });
  std::size_t responses = 0;
  front.market.world.on_effects = [&responses](const SmallWorld::Member&, const host::NodeEffects& effects) {
    for (const auto& sent : effects.peers) {
      const auto opened = wire::open(sent.frame, "gavel");
      if (opened->kind != wire::PassedAnswers::kKind) continue;
      ++responses;
      CHECK_FALSE(std::get<wire::PassedAnswers>(*opened->body<wire::Passed>()).answers.at(0).index.has_value());
    }
  };
  front.sales();
  CHECK(responses > 0);
}

TEST_CASE("who watches the marketplace at a node without it is sent to one that has it") {
  Front front;
  front.market.world.client_sends(kFront, "ann", wire::Watch{front.market.wares, {}, 0, {}});
  const auto redirect = front.market.world.next<wire::Redirect>("ann");
  REQUIRE(redirect);
  CHECK(redirect->gateways.size() == 7);
}

}  // namespace gavel::gateway
