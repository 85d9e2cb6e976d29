// The marketplace's front desk at a gateway: passwords and sessions' ids stop there, and what a client says of itself
// is checked before the products hear it.
#include <set>

#include "node/gateway/desk.hpp"
#include "node/gateway/password_requests.hpp"
#include "tests/unit/node/host/host_market.hpp"

namespace gavel::gateway {

TEST_CASE("who has logged in at one gateway sells and asks at any, and no secret leaves the desk") {
  Market market(3);
  const Bytes id = id_of('s').bytes;
  std::size_t leaks = 0;
  std::size_t looked = 0;
  market.world.on_effects = [&](const SmallWorld::Member&, const host::NodeEffects& effects) {
    const auto look = [&](BytesView bytes) {
      ++looked;
      if (bytes.find(kPassword) != BytesView::npos || bytes.find(id) != BytesView::npos) ++leaks;
    };
    for (const auto& one : effects.publishes) look(one.frame);
    for (const auto& one : effects.peers) look(one.frame);
    for (const auto& one : effects.clients) look(one.frame);
    for (const auto& one : effects.notes) look(one.text);
  };
  market.greet(1, "ann");
  CHECK(std::get<customers::Done>(market.enrol(1, "ann")).changed);
  CHECK(std::get<customers::SessionNow>(market.enter(1, "ann", 's')).account == "ann");

  market.greet(3, "ann");
  const auto item = std::get<products::ItemNow>(market.tell_products(3, "ann", said(lamp("ann", 's')))).item;
  CHECK(item.seller == "ann");
  const shop::Caller by{"ann", id_of('s')};
  for (const auto kind : {wire::CallKind::query, wire::CallKind::local}) {
    CHECK(std::holds_alternative<customers::CartNow>(
        market.ask<customers::Answer>(3, "ann", market.people, asked(customers::AskCart{by}), kind)));
    CHECK(std::holds_alternative<products::Purchases>(
        market.ask<products::Answer>(3, "ann", market.wares, asked(products::AskSales{by, 0}), kind)));
  }
  CHECK(looked > 0);
  CHECK(leaks == 0);
}

TEST_CASE("a wrong password and an unknown name are refused in the same words, after the same work") {
  Market market;
  std::vector<host::HashPassword> work;
  market.world.on_effects = [&](const SmallWorld::Member&, const host::NodeEffects& effects) {
    work.insert(work.end(), effects.hashing.begin(), effects.hashing.end());
  };
  market.greet(1, "ann");
  market.greet(1, "bob");
  market.enrol(1, "ann");
  const auto wrong = std::get<customers::Refused>(market.enter(1, "ann", 's', "wrong horse"));
  const auto unknown = std::get<customers::Refused>(market.enter(1, "bob", 's'));
  CHECK(wrong.refusal == shop::Refusal::wrong_password);
  CHECK(unknown.refusal == wrong.refusal);
  CHECK(unknown.message == wrong.message);
  REQUIRE(work.size() == 3);
  CHECK_FALSE(work[0].compare_with);
  CHECK(work[1].compare_with);
  CHECK(work[2].compare_with);
}

TEST_CASE("after five wrong passwords their place waits, without any work, and the owner elsewhere does not") {
  Market market;
  market.greet(1, "ann");
  market.enrol(1, "ann");
  market.address = "10.6.6.6";
  for (std::uint32_t i = 0; i < customers::kMaxWrong; ++i) market.enter(1, "ann", 'x', "wrong horse");
  std::size_t work = 0;
  market.world.on_effects = [&](const SmallWorld::Member&, const host::NodeEffects& effects) {
    work += effects.hashing.size();
  };
  CHECK(refusal_in<customers::Refused>(market.enter(1, "ann", 'x')) == shop::Refusal::wait);
  CHECK(work == 0);
  market.address = "10.0.0.1";
  CHECK(std::holds_alternative<customers::SessionNow>(market.enter(1, "ann", 's')));
  market.address = "10.6.6.6";
  market.world.run(customers::kWrongWait + 1s);
  CHECK(std::holds_alternative<customers::SessionNow>(market.enter(1, "ann", 't')));
}

TEST_CASE("a password or a session's id of another length is refused by the name of its field") {
  Market market;
  market.greet(1, "ann");
  const auto words = [](const customers::Reply& reply) {
    CHECK(refusal_in<customers::Refused>(reply) == shop::Refusal::bad_field);
    return std::get<customers::Refused>(reply).message;
  };
  CHECK(words(market.enrol(1, "ann", "short")) == "password: expected 8 to 256 bytes, got 5");
  CHECK(words(market.enrol(1, "ann", std::string(257, 'p'))) == "password: expected 8 to 256 bytes, got 257");
  const desk::Request enter = desk::Enter{"ann", {kPassword}, {"guessable"}};
  CHECK(words(market.tell_customers(1, "ann", wire::encode_any(enter))) == "session: expected 32 random bytes, got 9");
}

TEST_CASE("what only nodes may say to the marketplace is refused, and so is what nobody understands") {
  Market market;
  market.greet(1, "eve");
  const auto before = market.world.node(1).replica(market.people)->digest();
  const auto is_refused = [&](wire::Call call) {
    const auto answer = market.world.call(1, "eve", std::move(call));
    return answer.status == wire::AnswerStatus::forbidden && answer.body.empty() &&
           answer.message == "an internal message needs one of the cluster's own nodes";
  };
  for (const Bytes& body :
       {said(customers::CreateAccount{"eve", {"hash"}}), said(customers::LogIn{"ann", id_of('e'), true, {}}),
        said(customers::ReplacePassword{"ann", {"hash"}}), said(customers::Sweep{})})
    CHECK(is_refused(market.order("eve", market.people, body)));
  CHECK(refusal_in<customers::Refused>(market.tell_customers(1, "eve", Bytes("nonsense ") + kPassword)) ==
        shop::Refusal::malformed);
  CHECK(market.world.node(1).replica(market.people)->digest() == before);
  CHECK(is_refused(market.order("eve", market.wares, said(products::Charged{1, 1, {}}))));
  for (const auto kind : {wire::CallKind::query, wire::CallKind::local}) {
    CHECK(is_refused(host::asking(market.people, kind, asked(customers::AskPassword{"ann", {}}))));
    CHECK(is_refused(host::asking(market.wares, kind, asked(products::AskDue{}))));
  }
}

TEST_CASE("the products hear nobody who is not logged in, and a session that is not known yet has a moment") {
  Market market;
  market.greet(1, "ann");
  market.enrol(1, "ann");
  const auto call = [&] {
    auto out = market.order("ann", market.wares, said(lamp("ann", 's')));
    out.id = 4711;
    market.world.client_sends(1, "ann", out);
    return market.world.next<wire::Answer>("ann").value();
  };
  const auto early = call();
  CHECK(early.status == wire::AnswerStatus::busy);
  CHECK(early.retry_after > 0us);
  market.world.run(LogIns::kUnheard);
  const auto late = call();
  REQUIRE(late.status == wire::AnswerStatus::ok);
  CHECK(refusal_in<products::Refused>(wire::decode_any<products::Reply>(late.body).value()) ==
        shop::Refusal::no_session);

  market.enter(1, "ann", 's');
  CHECK(std::holds_alternative<products::ItemNow>(market.tell_products(1, "ann", said(lamp("ann", 's')))));
  // Neither the digest nor another's name makes a session.
  products::RegisterItem item = lamp("ann", 's');
  item.by.session = digest_of_session(item.by.session);
  CHECK(refusal_in<products::Refused>(market.tell_products(1, "ann", said(item))) == shop::Refusal::no_session);
  CHECK(refusal_in<products::Refused>(market.tell_products(1, "ann", said(lamp("bob", 's')))) ==
        shop::Refusal::no_session);
  // Whoever only looks round needs none.
  CHECK(std::holds_alternative<products::Categories>(
      market.ask<products::Answer>(1, "ann", market.wares, asked(products::AskCategories{}))));
}

TEST_CASE("whoever buys and sells stays logged in, for one command to the customers a minute") {
  Market market;
  market.greet(1, "ann");
  market.enrol(1, "ann");
  market.enter(1, "ann", 's');
  const shop::Caller by{"ann", id_of('s')};
  std::set<std::int64_t> ends;
  constexpr int kMinutes = 8;
  for (int i = 0; i < kMinutes * 6; ++i) {
    market.world.run(10s);
    const auto sales = market.ask<products::Answer>(1, "ann", market.wares, asked(products::AskSales{by, 0}));
    REQUIRE(std::holds_alternative<products::Purchases>(sales));
    market.world.run(100ms);
    const auto now = market.ask<customers::Answer>(1, "ann", market.people, asked(customers::AskSession{by}));
    ends.insert(std::get<customers::SessionNow>(now).until.micros);
  }
  CHECK(ends.size() > 2);
  CHECK(ends.size() <= kMinutes + 1);
  for (int i = 0; i < 7; ++i) {  // its connection lives, and it says nothing
    market.world.run(50s);
    market.world.client_sends(1, "ann", wire::Ping{1});
  }
  CHECK(refusal_in<products::Refused>(market.tell_products(1, "ann", said(lamp("ann", 's')))) ==
        shop::Refusal::no_session);
}

TEST_CASE("P10 boundedness: passwords wait in a short row, and who finds it full is told when to come again") {
  Market market;
  constexpr std::size_t kPeople = 12;
  constexpr std::size_t kTries = 6;
  for (std::size_t i = 0; i < kPeople; ++i) market.greet(1, "p" + std::to_string(i));
  std::size_t work = 0;
  market.world.on_effects = [&](const SmallWorld::Member&, const host::NodeEffects& effects) {
    work += effects.hashing.size();
  };
  for (std::size_t i = 0; i < kPeople; ++i) {
    const auto who = "p" + std::to_string(i);
    for (std::size_t n = 0; n < kTries; ++n) {
      auto call = market.order(who, market.people, wire::encode_any(desk::Request(desk::Enrol{who, {kPassword}})));
      call.id = 1 + n;
      market.world.client_sends(1, who, call);
      market.world.client_sends(1, who, call);  // said again, it waits for the same hash
    }
  }
  CHECK(work == gateway::PasswordRequests::kMost);
  market.world.run(2s);
  std::size_t done = 0;
  std::size_t busy = 0;
  for (std::size_t i = 0; i < kPeople; ++i)
    for (const auto& message : market.world.received("p" + std::to_string(i))) {
      const auto* answer = std::get_if<wire::Answer>(&message);
      if (!answer) continue;
      if (answer->status == wire::AnswerStatus::busy) CHECK(answer->retry_after >= 60ms);
      ++(answer->status == wire::AnswerStatus::busy ? busy : done);
    }
  CHECK(done == gateway::PasswordRequests::kMost);
  CHECK(busy == 2 * (kPeople * kTries - gateway::PasswordRequests::kMost));
}

TEST_CASE("an account that was opened elsewhere a moment ago is known when its password was compared") {
  Market market(3);
  market.greet(1, "ann");
  market.greet(2, "bob");
  auto enter =
      market.order("bob", market.people, wire::encode_any(desk::Request(desk::Enter{"ann", {kPassword}, id_of('s')})));
  auto enrol = market.order("ann", market.people, wire::encode_any(desk::Request(desk::Enrol{"ann", {kPassword}})));
  enter.id = enrol.id = 1;
  market.world.client_sends(1, "ann", enrol);
  market.world.run(50ms);
  market.world.client_sends(2, "bob", enter);
  const auto answer = market.world.next<wire::Answer>("bob").value();
  CHECK(std::holds_alternative<customers::SessionNow>(wire::decode_any<customers::Reply>(answer.body).value()));
}

}  // namespace gavel::gateway
