#include <algorithm>

#include "common/wire/describe.hpp"
#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::shop::customers_test {
namespace {

using namespace customers;

SessionKey key_of(const std::string& session) {
  SessionKey key{session};
  key.bytes.resize(kSessionKeyBytes, '.');
  return key;
}
Caller as(const std::string& account, const std::string& session = "1") { return {account, key_of(account + session)}; }

struct CustomersDriver : Driver<CustomersPlay> {
  /// Ada and Bob have accounts.
  CustomersDriver() {
    for (const char* name : {"Ada", "Bob"}) expect<Done>(CreateAccount{name, {std::string("hash of ") + name}});
  }
  Reply try_in(const std::string& name, bool matched = true, const std::string& place = "10.0.0.1",
               const std::string& session = "1") {
    return apply(LogIn{name, key_of(name + session), matched, place});
  }
  void log_in(const std::string& name, const std::string& session = "1") {
    REQUIRE(std::holds_alternative<SessionNow>(try_in(name, true, "10.0.0.1", session)));
  }
  Refusal refusal(const Reply& reply) const {
    REQUIRE(std::holds_alternative<Refused>(reply));
    return std::get<Refused>(reply).refusal;
  }
  std::vector<CartLine> cart(const Caller& by) const { return ask<CartNow>(AskCart{by}).lines; }
  bool is_in(const Caller& by) const {
    return std::holds_alternative<SessionNow>(
        wire::decode_any<Answer>(machine.query(wire::encode_any(Question{AskSession{by}}))).value());
  }
  bool sums_up() const { return machine.digest() == machine.count_digest(); }
};

Purchase paid(std::uint64_t number, const std::string& key, const std::string& buyer = "Ada") {
  Purchase purchase;
  purchase.number = number;
  purchase.key = key;
  purchase.buyer = buyer;
  purchase.lines = {{7, "A lamp", "Bob", 2, eur(2500)}, {8, "A chair", "Bob", 1, eur(100)}};
  purchase.total = eur(5100);
  purchase.state = PurchaseState::paid;
  purchase.made = WallTime{5};
  return purchase;
}

}  // namespace

TEST_CASE("an account has a name of its own, whatever the case") {
  CustomersDriver service;
  CHECK(service.refused(CreateAccount{"ADA", {"hash"}}).message ==
        "account 'ADA' already exists; choose another name, or log in");
  CHECK(service.refused(CreateAccount{std::string(33, 'x'), {"hash"}}).message ==
        "account: '" + std::string(33, 'x') + "' has 33 characters, 1 to 32 are allowed");
  std::string wide;
  for (int i = 0; i < 32; ++i) wide += "語";
  CHECK(service.refused(CreateAccount{wide, {"hash"}}).message == "bytes of the account: 96 is not within 1 to 64");
  CHECK(service.refused(CreateAccount{"", {"hash"}}).refusal == Refusal::bad_field);
  CHECK(service.refused(CreateAccount{" carl", {"hash"}}).refusal == Refusal::bad_field);
  CHECK(service.refused(CreateAccount{"carl", {""}}).message ==
        "bytes of the password's hash: 0 is not within 1 to 128");
  CHECK(service.refused(CreateAccount{"carl", {std::string(129, 'x')}}).refusal == Refusal::bad_field);
  service.expect<Done>(CreateAccount{std::string(32, 'x'), {std::string(128, 'x')}});
  const auto password = service.ask<Password>(AskPassword{"ada", ""});
  REQUIRE(password.hash.has_value());
  CHECK(password.hash->bytes == "hash of Ada");
  CHECK_FALSE(service.ask<Password>(AskPassword{"nobody", ""}).hash.has_value());
}

TEST_CASE("a right password begins a session, which any node honours by its key") {
  CustomersDriver service;
  CHECK_FALSE(service.is_in(as("Ada")));
  const auto session = service.expect<SessionNow>(LogIn{"ada", key_of("Ada1"), true, "10.0.0.1"});
  CHECK(session.account == "Ada");
  CHECK(session.until == service.now + kIdle);
  CHECK(service.is_in(as("Ada")));
  CHECK_FALSE(service.is_in(as("Ada", "2")));
  CHECK_FALSE(service.is_in({"Bob", key_of("Ada1")}));
  // Said again, also under the name in another case, it is the same session.
  service.expect<SessionNow>(LogIn{"ADA", key_of("Ada1"), true, "10.0.0.1"});
  CHECK(service.refused(LogIn{"Bob", key_of("Ada1"), true, "10.0.0.1"}).refusal == Refusal::conflict);
  CHECK(service.refused(LogIn{"Ada", {"short"}, true, ""}).message ==
        "bytes of the session's key: 5 is not within 32 to 32");
  CHECK(service.refused(LogIn{"Ada", key_of("x"), true, std::string(65, 'x')}).refusal == Refusal::bad_field);
  CHECK(service.sums_up());
}

TEST_CASE("a session ends after five minutes of silence, and not before") {
  CustomersDriver service;
  service.log_in("Ada");
  for (int i = 0; i < 3; ++i) {
    service.pass(kIdle - Duration(1));
    service.meet_deadlines();
    CHECK(service.expect<SessionNow>(Stay{as("Ada")}).until == service.now + kIdle);
  }
  service.pass(kIdle);
  CHECK(service.refused(Stay{as("Ada")}).message ==
        "you are not logged in: your login was revoked, has expired, or was unused for 5 minutes; log in again");
  CHECK(service.machine.next_deadline() == service.now);
  service.meet_deadlines();
  CHECK_FALSE(service.is_in(as("Ada")));
  CHECK_FALSE(service.machine.next_deadline().has_value());
  CHECK(service.sums_up());
}

TEST_CASE("one is logged in on several hosts at once, and logs out of one or of all") {
  CustomersDriver service;
  for (const char* session : {"1", "2", "3"}) service.log_in("Ada", session);
  service.log_in("Bob");
  CHECK(service.expect<LoggedOut>(LogOut{as("Ada", "1"), false}).sessions == 1);
  CHECK_FALSE(service.is_in(as("Ada", "1")));
  CHECK(service.is_in(as("Ada", "2")));
  CHECK(service.refused(LogOut{as("Ada", "1"), false}).refusal == Refusal::no_session);
  CHECK(service.expect<LoggedOut>(LogOut{as("Ada", "2"), true}).sessions == 2);
  CHECK_FALSE(service.is_in(as("Ada", "3")));
  CHECK(service.is_in(as("Bob")));
}

TEST_CASE("an account has a bounded number of sessions, and the one that was silent longest goes") {
  CustomersDriver service;
  for (std::size_t i = 0; i < kMaxSessions; ++i) {
    service.log_in("Ada", std::to_string(i));
    service.pass(1s);
  }
  service.expect<CartNow>(AddToCart{as("Ada", "1"), {7, 1}});
  service.expect<SessionNow>(Stay{as("Ada", "0")});
  service.log_in("Ada", "one more");
  CHECK(service.is_in(as("Ada", "0")));
  CHECK(service.is_in(as("Ada", "1")));
  CHECK_FALSE(service.is_in(as("Ada", "2")));
  CHECK(service.sums_up());
}

TEST_CASE("wrong passwords make their place wait, for half a minute, and nobody else") {
  CustomersDriver service;
  CHECK(service.refusal(service.try_in("nobody", false)) == Refusal::wrong_password);
  for (std::uint32_t i = 0; i < kMaxWrong; ++i)
    CHECK(service.refusal(service.try_in("Ada", false, "6.6.6.6")) == Refusal::wrong_password);
  CHECK(service.refused(LogIn{"Ada", key_of("x"), true, "6.6.6.6"}).message ==
        "too many wrong passwords: try again in 30 s");
  CHECK(service.ask<Password>(AskPassword{"Ada", "6.6.6.6"}).wait == service.now + kWrongWait);
  CHECK(service.ask<Password>(AskPassword{"Ada", "10.0.0.1"}).wait == WallTime{});
  service.log_in("Ada");

  // Who guesses on does not make it longer, and has one guess each time.
  service.pass(kWrongWait - Duration(1));
  CHECK(service.refusal(service.try_in("Ada", false, "6.6.6.6")) == Refusal::wait);
  service.pass(Duration(1));
  CHECK(service.refusal(service.try_in("Ada", false, "6.6.6.6")) == Refusal::wrong_password);
  CHECK(service.refusal(service.try_in("Ada", true, "6.6.6.6")) == Refusal::wait);
  service.pass(kWrongWait);
  CHECK(std::holds_alternative<SessionNow>(service.try_in("Ada", true, "6.6.6.6", "2")));
  CHECK(service.refusal(service.try_in("Ada", false, "6.6.6.6")) == Refusal::wrong_password);
  CHECK(std::holds_alternative<SessionNow>(service.try_in("Ada", true, "6.6.6.6", "3")));

  service.try_in("Ada", false, "6.6.6.6");
  service.pass(1h);
  service.meet_deadlines();
  CHECK_FALSE(service.machine.next_deadline().has_value());
  CHECK(service.sums_up());
}

TEST_CASE("a cart lives in its session until it is saved, and then begins the next one") {
  CustomersDriver service;
  service.log_in("Ada");
  CHECK(service.expect<CartNow>(AddToCart{as("Ada"), {8, 1}}).lines == std::vector<CartLine>{{8, 1}});
  CHECK(service.expect<CartNow>(AddToCart{as("Ada"), {7, 2}}).lines == std::vector<CartLine>{{7, 2}, {8, 1}});
  service.expect<CartNow>(AddToCart{as("Ada"), {7, 2}});
  CHECK(service.expect<CartNow>(RemoveFromCart{as("Ada"), {7, 1}}).lines == std::vector<CartLine>{{7, 3}, {8, 1}});
  service.log_in("Ada", "2");
  CHECK(service.cart(as("Ada", "2")).empty());
  service.expect<CartNow>(SaveCart{as("Ada")});
  CHECK(service.expect<CartNow>(RemoveFromCart{as("Ada"), {7, 99}}).lines == std::vector<CartLine>{{8, 1}});
  CHECK(service.expect<CartNow>(ClearCart{as("Ada")}).lines.empty());
  service.expect<LoggedOut>(LogOut{as("Ada"), true});

  service.log_in("Ada", "3");
  CHECK(service.cart(as("Ada", "3")) == std::vector<CartLine>{{7, 3}, {8, 1}});
  // A log-in that is said again does not fill it twice.
  service.expect<CartNow>(ClearCart{as("Ada", "3")});
  service.log_in("Ada", "3");
  CHECK(service.cart(as("Ada", "3")).empty());
  service.expect<CartNow>(SaveCart{as("Ada", "3")});
  service.log_in("Ada", "4");
  CHECK(service.cart(as("Ada", "4")).empty());
  CHECK(service.sums_up());
}

TEST_CASE("a cart has limits, which its refusals name") {
  CustomersDriver service;
  service.log_in("Ada");
  for (std::uint64_t item = 1; item <= kMaxLines; ++item) service.expect<CartNow>(AddToCart{as("Ada"), {item, 1}});
  const auto why = [&service](const CartLine& line) { return service.refused(AddToCart{as("Ada"), line}).message; };
  CHECK(why({99, 1}) == "different items in the cart: 51 is not within 1 to 50");
  CHECK(why({1, kMaxUnits}) == "units in the cart: 1000001 is not within 1 to 1000000");
  CHECK(why({1, 0}) == "units: 0 is not within 1 to 1000000");
  CHECK(why({0, 1}).starts_with("item: 0 is not within 1 to "));
  CHECK(service.refused(RemoveFromCart{as("Ada"), {99, 1}}).message == "there is no item 99 in the cart");
  CHECK(service.refused(RemoveFromCart{as("Ada"), {1, 0}}).refusal == Refusal::bad_field);
  CHECK(service.refused(AddToCart{as("Bob"), {1, 1}}).refusal == Refusal::no_session);
  CHECK(service.cart(as("Ada")).size() == kMaxLines);
}

TEST_CASE("a paid purchase is recorded once, and its buyer reads it") {
  CustomersDriver service;
  service.log_in("Ada");
  CHECK(service.expect<Done>(RecordPurchase{paid(3, "key-00003")}).changed);
  CHECK_FALSE(service.expect<Done>(RecordPurchase{paid(3, "key-00003")}).changed);
  CHECK(service.expect<Done>(RecordPurchase{paid(1, "key-00001")}).changed);
  // The products' group went on from a backup, and gave out a number again.
  CHECK(service.expect<Done>(RecordPurchase{paid(3, "key-00004")}).changed);
  service.expect<Done>(RecordPurchase{paid(9, "key-00009", "Bob")});
  const auto history = service.ask<History>(AskHistory{as("Ada"), 0}).purchases;
  REQUIRE(history.size() == 3);
  CHECK(history[0].key == "key-00004");
  CHECK(history[1].number == 3);
  CHECK(history[1].lines == paid(3, "").lines);
  CHECK(history[1].state == PurchaseState::done);
  CHECK(history[2].number == 1);
  CHECK(service.ask<History>(AskHistory{as("Ada"), 3}).purchases.size() == 1);
  CHECK(service.ask<Refused>(AskHistory{as("Bob"), 0}).refusal == Refusal::no_session);
  CHECK(service.sums_up());
}

TEST_CASE("a buyer gives feedback once for each item, and it makes the seller's rating") {
  CustomersDriver service;
  service.log_in("Ada");
  CHECK(service.refused(GiveFeedback{as("Ada"), 7, true}).refusal == Refusal::not_bought);
  service.expect<Done>(RecordPurchase{paid(1, "key-00001")});
  service.expect<Done>(GiveFeedback{as("Ada"), 7, true});
  CHECK(service.refused(GiveFeedback{as("Ada"), 7, false}).refusal == Refusal::given_already);
  service.expect<Done>(RecordPurchase{paid(2, "key-00002")});
  CHECK(service.refused(GiveFeedback{as("Ada"), 7, false}).refusal == Refusal::given_already);
  service.expect<Done>(GiveFeedback{as("Ada"), 8, false});
  const auto rating = service.ask<Rating>(AskRating{"Bob"});
  CHECK(rating.thumbs_up == 1);
  CHECK(rating.thumbs_down == 1);
  CHECK(service.ask<Rating>(AskRating{"nobody"}).thumbs_up == 0);

  REQUIRE(service.ask<Uncounted>(AskUncounted{}).feedback.size() == 2);
  CHECK(service.expect<Done>(FeedbackCounted{"Ada", 7}).changed);
  CHECK_FALSE(service.expect<Done>(FeedbackCounted{"Ada", 7}).changed);
  CHECK_FALSE(service.expect<Done>(FeedbackCounted{"Ada", 99}).changed);
  const auto left = service.ask<Uncounted>(AskUncounted{}).feedback;
  REQUIRE(left.size() == 1);
  CHECK(left[0].item == 8);
  CHECK_FALSE(left[0].up);
  CHECK(service.sums_up());
}

TEST_CASE("no secret is printed") {
  const Command create = CreateAccount{"Ada", {"$argon2id$v=19$m=65536"}};
  CHECK(wire::describe(create).find("argon2id") == std::string::npos);
  const Command stay = Stay{{"Ada", {"abcdefgh"}}};
  CHECK(wire::describe(stay).find("abcdefgh") == std::string::npos);
}

TEST_CASE("what is no command or question of the customers is refused in words") {
  CustomersDriver service;
  const auto reply = wire::decode_any<Reply>(service.bytes("garbage"));
  CHECK(std::get<Refused>(reply.value()).message.starts_with("invalid account command: "));
  const auto answer = wire::decode_any<Answer>(service.machine.query("garbage"));
  CHECK(std::get<Refused>(answer.value()).message.starts_with("invalid account query: "));
}

}  // namespace gavel::shop::customers_test
