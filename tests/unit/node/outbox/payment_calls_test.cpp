#include "node/outbox/payment_calls.hpp"

#include <catch2/catch.hpp>

namespace gavel::outbox {
namespace {

using payment::Charge;
using payment::Charged;
using payment::Refund;
using payment::Refunded;
using payment::Verdict;

struct Asker {
  explicit Asker(PaymentOptions options = {}) : calls(options, Random(1)) {}

  /// Keys of what leaves at that time.
  std::vector<std::string> sent_at(TimePoint now, std::size_t room = 1'000) {
    std::vector<std::string> keys;
    calls.send_due(now, [&](const PaymentCalls::Call& call) {
      if (keys.size() == room) return false;
      keys.push_back(std::visit([](const auto& one) { return one.key; }, call));
      return true;
    });
    return keys;
  }

  PaymentCalls calls;
};

using Keys = std::vector<std::string>;
const TimePoint kStart{};
const Money kPrice{1250, {}};
const Charge kOne{"one", "ann", kPrice};

}  // namespace

TEST_CASE("a payment call is repeated, more and more seldom, until it is answered, and its outcome is told once") {
  Asker asker({.most = 10, .first_repeat = 1s, .last_repeat = 5s});
  CHECK(asker.calls.next() == kNever);
  REQUIRE(asker.calls.ask(kOne, kStart));
  CHECK(asker.calls.next() == kStart);
  TimePoint last = kStart;
  REQUIRE(asker.sent_at(last) == Keys{"one"});
  Duration before{};
  for (int i = 0; i < 12; ++i) {
    const TimePoint next = asker.calls.next();
    CHECK(asker.sent_at(next - 1us).empty());
    CHECK(asker.sent_at(next) == Keys{"one"});
    CHECK(next - last >= std::min<Duration>(before, 5s));
    CHECK(next - last <= 6s);
    before = next - last;
    last = next;
  }
  CHECK(before >= 5s);
  CHECK_FALSE(asker.calls.take(Charged{"one", Verdict::unavailable, {}, "later"}));
  CHECK_FALSE(asker.calls.take(Refunded{"one", Verdict::undone, {}, {}}));
  CHECK_FALSE(asker.calls.take(Charged{"two", Verdict::approved, {}, {}}));
  CHECK(asker.calls.take(Charged{"one", Verdict::approved, kPrice, {}}));
  CHECK_FALSE(asker.calls.take(Charged{"one", Verdict::approved, kPrice, {}}));
  CHECK(asker.calls.next() == kNever);
}

TEST_CASE("payment calls under way have a bound, and what is asked for again takes no second place") {
  Asker asker({.most = 2});
  REQUIRE(asker.calls.ask(kOne, kStart));
  REQUIRE(asker.calls.ask(kOne, kStart));
  REQUIRE(asker.calls.ask(Charge{"two", "ben", kPrice}, kStart));
  CHECK_FALSE(asker.calls.ask(Charge{"three", "ben", kPrice}, kStart));
  CHECK(asker.sent_at(kStart) == Keys{"one", "two"});
  REQUIRE(asker.calls.take(Charged{"one", Verdict::approved, kPrice, {}}));
  CHECK(asker.calls.ask(Charge{"three", "ben", kPrice}, kStart));
  CHECK(asker.calls.under_way() == 2);
}

TEST_CASE("a refund takes the place of its charge, also where there is no room") {
  Asker asker({.most = 1});
  REQUIRE(asker.calls.ask(kOne, kStart));
  REQUIRE(asker.sent_at(kStart).size() == 1);
  REQUIRE(asker.calls.ask(Refund{"one"}, kStart));
  CHECK(asker.calls.under_way() == 1);
  CHECK_FALSE(asker.calls.take(Charged{"one", Verdict::approved, kPrice, {}}));
  CHECK(asker.calls.take(Refunded{"one", Verdict::undone, kPrice, {}}));
}

TEST_CASE("a refund stays open after every verdict but undone, backs off, and raises an alarm until it succeeds") {
  for (const auto verdict :
       {Verdict::approved, Verdict::declined, Verdict::other_charge, Verdict::bad_request, Verdict::unavailable}) {
    Asker asker({.most = 1});
    REQUIRE(asker.calls.ask(Refund{"one"}, kStart));
    TimePoint now = kStart;
    Duration pause{};
    for (int i = 0; i < 5; ++i) {
      REQUIRE(asker.sent_at(now) == Keys{"one"});
      CHECK_FALSE(asker.calls.take(Refunded{"one", verdict, {}, "no\nfunds"}));
      REQUIRE(asker.calls.ask(Refund{"one"}, now));
      CHECK(asker.calls.next() - now > pause);
      pause = asker.calls.next() - now;
      now += pause;
    }
    std::vector<wire::Alarm> alarms;
    asker.calls.add_alarms(alarms, [](const std::string& key) { return "invoice " + key; });
    REQUIRE(alarms.size() == 1);
    CHECK(alarms.front().code == "refund_failed");
    CHECK_THAT(
        alarms.front().text,
        Catch::StartsWith("cannot refund the payment for invoice one: the payment service reports \"no funds\""));
    CHECK(asker.calls.ask(Charge{"two", "ben", kPrice}, now));  // It does not block charges.
    CHECK(asker.calls.take(Refunded{"one", Verdict::undone, kPrice, {}}));
    CHECK_FALSE(asker.calls.take(Refunded{"one", verdict, {}, "a late duplicate"}));
    CHECK(asker.calls.failed_refunds().empty());
  }
}

TEST_CASE("the alarms for failed refunds are bounded, and count those that they do not name") {
  Asker asker;
  for (int i = 0; i < 500; ++i) {
    REQUIRE(asker.calls.ask(Refund{std::to_string(i)}, kStart));
    asker.calls.take(Refunded{std::to_string(i), Verdict::declined, {}, {}});
  }
  std::vector<wire::Alarm> alarms;
  asker.calls.add_alarms(alarms, [](const std::string& /*key*/) { return std::string(); });
  REQUIRE(alarms.size() == 11);
  CHECK_THAT(alarms.front().text, Catch::Contains("a payment: the payment service reports \"declined\""));
  CHECK_THAT(alarms.back().text, Catch::StartsWith("500 refunds"));
}

TEST_CASE("a provider's reason becomes bounded plain text, and never shows another payer's charge") {
  CHECK(plain_reason(" Karte\tungültig\r\n") == "Karte ungültig");
  CHECK(plain_reason("\x1b[2Jbad \xff") == "[2Jbad ?");
  CHECK(plain_reason(" \n ").empty());
  const std::string most(payment::kMaxReason - 1, 'x');
  CHECK(plain_reason(most + "ü") == most);
  CHECK(decline_reason({"one", Verdict::declined, kPrice, "insufficient funds"}) == "insufficient funds");
  CHECK(decline_reason({"one", Verdict::approved, kPrice, "thank you"}).empty());
  CHECK_THAT(decline_reason({"one", Verdict::other_charge, kPrice, "12.50 EUR from Ada"}), !Catch::Contains("Ada"));
}

TEST_CASE("what finds no room in the socket waits a moment, and everything leaves again on another connection") {
  Asker asker;
  for (const char* key : {"a", "b", "c"}) REQUIRE(asker.calls.ask(Charge{key, "ann", kPrice}, kStart));
  CHECK(asker.sent_at(kStart, 1) == Keys{"a"});
  const TimePoint next = asker.calls.next();
  CHECK(next > kStart);
  CHECK(next < kStart + 100ms);
  CHECK(asker.sent_at(kStart).empty());
  CHECK(asker.sent_at(next) == Keys{"b", "c"});
  CHECK(asker.sent_at(next).empty());
  asker.calls.send_all_again(next);
  CHECK(asker.sent_at(next).size() == 3);
}

}  // namespace gavel::outbox
