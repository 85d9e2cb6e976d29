#include <optional>

#include "common/base/random.hpp"
#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::shop::deferred_test {
namespace {

using namespace products;

RegisterItem lamps() { return {{"selma", {}}, "A lamp", "Lamps", {"red"}, Condition::used, eur(100), 50}; }
std::string key_of(std::uint64_t number) { return "purchase-" + std::to_string(number); }

std::vector<Command> commands_about(std::uint64_t number) {
  const std::string lot = "lot-" + std::to_string(number / 4);
  EditItem edit;
  edit.by.account = "selma";
  edit.item = 1;
  edit.listed = number % 4 != 0;
  return {Buy{{"ada", {}}, key_of(number), {{1, 1, eur(100)}, {2, 2, eur(100)}}},
          SettleAuction{lot, "A chair", "selma", "ada", eur(700), 100s},
          Pay{{"ada", {}}, "auction:" + lot},
          Charged{number, 1, Charge::approved},
          Charged{number, 1, Charge::declined},
          Recorded{number},
          CancelCheckout{{"ada", {}}, key_of(number)},
          Expire{},
          edit};
}

std::vector<Question> questions_about(std::uint64_t number) {
  return {AskDue{number / 2},
          AskPurchase{{"ada", {}}, key_of(number)},
          AskPurchases{{"ada", {}}, 0},
          AskSales{{"selma", {}}, 0},
          AskItem{1},
          AskItemsOf{"selma", 0},
          Search{"Lamps", {"red"}, {}}};
}

}  // namespace

TEST_CASE("deferred writes change no reply, event, deadline or digest, even across restarts") {
  Random random(GENERATE(range<std::uint64_t>(1, 21)));
  const auto any_of = [&random](const auto& all) { return wire::encode_any(all[random.next() % all.size()]); };
  Driver<ProductsPlay> plain;
  SQLite::Database database(":memory:", SQLite::OPEN_READWRITE);
  std::optional<ProductsService> deferred(std::in_place, database);
  deferred->defer_writes();
  Events events;
  for (std::uint64_t step = 0; step < 500; ++step) {
    const std::uint64_t number = 1 + step / 20 + random.next() % 6;
    const Bytes command = step < 2 ? wire::encode_any(Command{lamps()}) : any_of(commands_about(number));
    plain.pass(1s);
    const Bytes reply = plain.bytes(command);
    REQUIRE(deferred->apply({plain.slot, plain.now, {}, {}, kLevel}, command, events) == reply);
    REQUIRE(deferred->digest() == plain.machine.digest());
    REQUIRE(deferred->next_deadline() == plain.machine.next_deadline());
    const Bytes question = any_of(questions_about(number));
    if (random.chance(0.3)) REQUIRE(deferred->query(question) == plain.machine.query(question));
    if (!random.chance(0.03)) continue;
    deferred->flush();
    deferred.emplace(database).defer_writes();
    REQUIRE(deferred->count_digest() == plain.machine.digest());
  }
  CHECK(events == plain.events);
}

TEST_CASE("a batch of purchases writes each row once") {
  Driver<ProductsPlay> shop;
  shop.apply(lamps());
  shop.machine.defer_writes();
  const int before = shop.database.getTotalChanges();
  for (std::uint64_t number = 1; number <= 10; ++number) {
    shop.expect<PurchaseNow>(Buy{{"ada", {}}, key_of(number), {{1, 1, eur(100)}}});
    shop.expect<Done>(Charged{number, 1, Charge::approved});
    shop.expect<Done>(Recorded{number});
  }
  shop.machine.flush();
  // Each purchase has its own row, a line and a note for the ledger. They share the item and the sum.
  CHECK(shop.database.getTotalChanges() - before == 10 * 3 + 2);
}

}  // namespace gavel::shop::deferred_test
