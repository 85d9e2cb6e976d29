// The reasons for declined payments: who reads them, how long they stay, and what they do to the digest.
#include <catch2/catch.hpp>

#include "common/wire/payment.hpp"
#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::shop::declines_test {
namespace {

/// Ada has reserved purchase 1, and has won an auction, whose order is purchase 2.
struct DecliningShop : Driver<ProductsPlay> {
  DecliningShop() {
    apply(products::RegisterItem{{"selma", {}}, "A lamp", "Lamps", {}, products::Condition::used, eur(100), 5});
    expect<products::PurchaseNow>(products::Buy{{"ada", {}}, "key-ada-1", {{1, 1, eur(100)}}});
    expect<products::PurchaseNow>(products::SettleAuction{"lot-1", "A chair", "selma", "ada", eur(700)});
  }
  std::string reason(const std::string& key, const std::string& who = "ada") const {
    const auto found = ask<products::Declines>(products::AskDeclines{{who, {}}, {"no-such-key", key}}).declines;
    return found.empty() ? "" : found.front().reason;
  }
  void decline(std::uint64_t purchase, std::uint32_t attempt, const std::string& why) {
    REQUIRE(expect<products::Done>(products::Charged{purchase, attempt, products::Charge::declined, why}).changed);
    CHECK(machine.digest() == machine.count_digest());
  }
};

TEST_CASE("only the buyer reads why a purchase was declined") {
  DecliningShop shop;
  shop.decline(1, 1, "insufficient funds");
  CHECK(shop.reason("key-ada-1") == "insufficient funds");
  CHECK(shop.reason("key-ada-1", "selma").empty());
  const std::vector<std::string> too_many(products::kPage + 1, "key-ada-1");
  CHECK(shop.ask<products::Refused>(products::AskDeclines{{"ada", {}}, too_many}).refusal == Refusal::bad_field);
}

TEST_CASE("an auction's order shows the reason of its latest attempt, and none once it is paid") {
  DecliningShop shop;
  std::uint32_t attempt = 0;
  for (const char* why : {"insufficient funds", "", "the card has expired"}) {
    shop.apply(products::Pay{{"ada", {}}, "auction:lot-1"});
    shop.decline(2, ++attempt, why);
    CHECK(shop.reason("auction:lot-1") == why);
  }
  shop.apply(products::Pay{{"ada", {}}, "auction:lot-1"});
  shop.apply(products::Charged{2, ++attempt, products::Charge::approved});
  CHECK(shop.reason("auction:lot-1").empty());
}

TEST_CASE("a reason that is too long or not plain text is dropped, and the decline still counts") {
  for (const auto& why : {std::string(payment::kMaxReason + 1, 'x'), std::string("a\x1b[2J")}) {
    DecliningShop shop;
    shop.decline(1, 1, why);
    CHECK(shop.reason("key-ada-1").empty());
  }
}

TEST_CASE("a group of level 2 stores no reason, so its digest covers only the tables of that level") {
  DecliningShop shop;
  const products::Command command = products::Charged{1, 1, products::Charge::declined, "insufficient funds"};
  for (const Level encoded_at : {Level{3}, Level{2}})
    shop.machine.apply({Slot{9}, shop.now, {}, {}, 2}, wire::encode_any_at(command, encoded_at), shop.events);
  CHECK(shop.ask<products::PurchaseNow>(products::AskPurchase{{"ada", {}}, "key-ada-1"}).purchase.state ==
        PurchaseState::declined);
  CHECK(shop.database.execAndGet("SELECT count(*) FROM declines").getInt() == 0);

  shop.database.exec("DROP TABLE declines");
  const ProductsService reopened(shop.database);
  CHECK(reopened.digest() == shop.machine.digest());
  CHECK(reopened.count_digest() == reopened.digest());
}

}  // namespace
}  // namespace gavel::shop::declines_test
