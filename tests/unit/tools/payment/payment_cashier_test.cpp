#include <catch2/catch.hpp>
#include <map>

#include "tests/unit/common/store/store_directory.hpp"
#include "tools/payment/cashier.hpp"

namespace gavel::payment {
namespace {

constexpr WallTime kNoon{1'700'000'000'000'000};
const Money kPrice{1250, {}};

/// A cashier with its journal, which another one goes on with after reopen().
struct Desk {
  explicit Desk(Chances given = {}) : chances(given) { reopen(given); }

  void reopen(Chances given) {
    cashier.reset();
    journal.reset();
    auto opened = Journal::open(directory.path() + "/payments.db");
    REQUIRE(opened);
    journal = *std::move(opened);
    cashier.emplace(*journal, given);
  }
  std::vector<Answer> serve(const std::vector<Request>& requests) {
    auto answers = cashier->serve(requests, kNoon);
    REQUIRE(answers);
    REQUIRE(answers->size() == requests.size());
    return *std::move(answers);
  }
  Charged charge(const std::string& key, Money amount = kPrice, const std::string& payer = "ann") {
    return std::get<Charged>(serve({Charge{key, payer, amount}}).front());
  }
  Refunded refund(const std::string& key) { return std::get<Refunded>(serve({Refund{key}}).front()); }

  store::Directory directory;
  Chances chances;
  std::unique_ptr<Journal> journal;
  std::optional<Cashier> cashier;
};

constexpr Chances kAll{.seed = 1, .percent = 100};
constexpr Chances kNone{.seed = 1, .percent = 0};

}  // namespace

TEST_CASE("nine of ten charges are approved, by the seed and the key alone") {
  int approved = 0;
  int other_seed = 0;
  for (int i = 0; i < 10'000; ++i) {
    const std::string key = "purchase-" + std::to_string(i);
    approved += approves({}, key) ? 1 : 0;
    other_seed += approves({.seed = 2, .percent = 90}, key) != approves({}, key) ? 1 : 0;
    CHECK(approves(kAll, key));
    CHECK_FALSE(approves(kNone, key));
  }
  CHECK(approved > 8'900);
  CHECK(approved < 9'100);
  CHECK(other_seed > 1'000);
}

TEST_CASE("verdicts do not depend on the order of the charges, nor on what is asked together") {
  Desk together;
  Desk apart;
  std::vector<Request> requests;
  for (int i = 0; i < 40; ++i) requests.emplace_back(Charge{"k" + std::to_string(i), "ann", kPrice});
  const auto answers = together.serve(requests);
  for (std::size_t i = requests.size(); i-- > 0;)
    CHECK(apart.charge("k" + std::to_string(i)).verdict == std::get<Charged>(answers[i]).verdict);
}

TEST_CASE("a charge is decided once, also when it is asked for twice at once, and after a restart by other rules") {
  Desk desk(kAll);
  const auto both = desk.serve({Charge{"one", "ann", kPrice}, Charge{"one", "ann", kPrice}});
  for (const auto& answer : both) CHECK(std::get<Charged>(answer).verdict == Verdict::approved);
  desk.reopen(kNone);
  const auto again = desk.charge("one");
  CHECK(again.verdict == Verdict::approved);
  CHECK(again.amount == kPrice);
  CHECK(desk.charge("two").verdict == Verdict::declined);
  desk.reopen(kAll);
  CHECK(desk.charge("two").verdict == Verdict::declined);
}

TEST_CASE("a declined charge has a reason, and the same one after a restart") {
  Desk desk(kNone);
  const std::string reason = desk.charge("one").message;
  CHECK_FALSE(reason.empty());
  desk.reopen(kAll);
  CHECK(desk.charge("one").message == reason);
  CHECK(desk.charge("two").message.empty());
}

TEST_CASE("a key that stands for another amount or payer is refused, and told what it stands for") {
  Desk desk(kAll);
  REQUIRE(desk.charge("one").verdict == Verdict::approved);
  for (const auto& other : {desk.charge("one", {1251, {}}), desk.charge("one", {1250, *Currency::parse("USD")}),
                            desk.charge("one", kPrice, "ben")}) {
    CHECK(other.verdict == Verdict::other_charge);
    CHECK(other.amount == kPrice);
    CHECK(other.message.find("12.50 EUR from ann") != std::string::npos);
  }
  CHECK(desk.charge("one").verdict == Verdict::approved);
}

TEST_CASE("a refund gives back what was charged, once, and ends the key") {
  Desk desk(kAll);
  REQUIRE(desk.charge("one").verdict == Verdict::approved);
  for (int i = 0; i < 2; ++i) {
    const auto refunded = desk.refund("one");
    CHECK(refunded.verdict == Verdict::undone);
    CHECK(refunded.amount == kPrice);
    desk.reopen(kAll);
  }
  CHECK(desk.charge("one").verdict == Verdict::undone);
}

TEST_CASE("a refund that comes before its charge keeps it from being made") {
  Desk desk(kAll);
  CHECK(desk.refund("one").amount == std::nullopt);
  desk.reopen(kAll);
  const auto late = desk.charge("one");
  CHECK(late.verdict == Verdict::undone);
  CHECK(late.amount == std::nullopt);
  CHECK(desk.refund("one").amount == std::nullopt);
}

TEST_CASE("nothing is given back of a charge that was declined, which stays declined") {
  Desk desk(kNone);
  REQUIRE(desk.charge("one").verdict == Verdict::declined);
  CHECK(desk.refund("one").amount == std::nullopt);
  CHECK(desk.charge("one").verdict == Verdict::declined);
}

TEST_CASE("what can be no charge is refused with what would be right, and leaves no trace") {
  Desk desk(kAll);
  for (const auto& wrong :
       {desk.charge(""), desk.charge("a key"), desk.charge(std::string(kMaxKey + 1, 'k')), desk.charge("k\n"),
        desk.charge("k", {0, {}}), desk.charge("k", {-5, {}}), desk.charge("k", kPrice, ""),
        desk.charge("k", kPrice, std::string("a\0b", 3)), desk.charge("k", kPrice, std::string(kMaxPayer + 1, 'p'))}) {
    CHECK(wrong.verdict == Verdict::bad_request);
    CHECK_FALSE(wrong.message.empty());
  }
  CHECK(desk.refund("a key").verdict == Verdict::bad_request);
  CHECK(desk.charge("k").verdict == Verdict::approved);
}

TEST_CASE("text of users is text to the journal") {
  Desk desk(kAll);
  const std::string payer = "Robert'); DROP TABLE charges;--";
  REQUIRE(desk.charge("';--", kPrice, payer).verdict == Verdict::approved);
  desk.reopen(kNone);
  CHECK(desk.charge("';--", kPrice, payer).verdict == Verdict::approved);
}

TEST_CASE("whatever is asked in whatever order over restarts, the journal agrees with a plain list") {
  for (std::uint64_t seed = 1; seed <= 5; ++seed) {
    Random random(seed);
    Desk desk;
    std::map<std::string, Verdict> stands;
    for (int round = 0; round < 30; ++round) {
      std::vector<Request> requests;
      std::vector<Verdict> expected;
      for (auto count = random.between(1, 8); count > 0; --count) {
        const std::string key = std::to_string(random.between(0, 40));
        if (random.chance(0.7)) {
          const auto first = approves({}, key) ? Verdict::approved : Verdict::declined;
          expected.push_back(stands.emplace(key, first).first->second);
          requests.emplace_back(Charge{key, "ann", kPrice});
        } else {
          auto& verdict = stands.emplace(key, Verdict::undone).first->second;
          if (verdict == Verdict::approved) verdict = Verdict::undone;
          expected.push_back(Verdict::undone);
          requests.emplace_back(Refund{key});
        }
      }
      const auto answers = desk.serve(requests);
      for (std::size_t i = 0; i < answers.size(); ++i)
        CHECK(std::visit(
                  [](const auto& one) -> std::optional<Verdict> {
                    if constexpr (requires { one.verdict; }) return one.verdict;
                    return {};
                  },
                  answers[i]) == expected[i]);
      if (random.chance(0.2)) desk.reopen({});
    }
  }
}

TEST_CASE("a journal has one writer at a time") {
  const store::Directory directory;
  const std::string path = directory.path() + "/payments.db";
  auto first = Journal::open(path);
  REQUIRE(first);
  const auto second = Journal::open(path);
  REQUIRE_FALSE(second);
  CHECK(second.error().message.find("another gavel-payment") != std::string::npos);
  first->reset();
  CHECK(Journal::open(path));
}

TEST_CASE("a file that is no journal, or of a later version, is refused by name") {
  store::Directory directory;
  const std::string path = directory.path() + "/payments.db";
  REQUIRE(Journal::open(path));
  auto bytes = store::read_file(path);
  constexpr std::size_t kFormatAt = 63;  // the last byte of SQLite's user_version
  REQUIRE(bytes[kFormatAt] == 1);
  bytes[kFormatAt] = 3;
  for (const auto& unusable : {bytes, Bytes(8192, 'x')}) {
    store::write_file(path, unusable);
    const auto opened = Journal::open(path);
    REQUIRE_FALSE(opened);
    CHECK(opened.error().message.find(path) == 0);
    CHECK(store::read_file(path) == unusable);
  }
}

}  // namespace gavel::payment
