// Text search, descriptions, delisting and deliveries in the shop.
#include <algorithm>
#include <catch2/catch.hpp>
#include <chrono>
#include <iostream>
#include <map>
#include <set>

#include "common/base/random.hpp"
#include "common/wire/family.hpp"
#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::shop::listings_test {
namespace {

using Ids = std::vector<std::uint64_t>;

Caller as(const std::string& account) { return {account, {}}; }

products::RegisterItem item_named(const std::string& name, const std::string& description = {}) {
  return {as("selma"), name, "Lighting", {}, products::Condition::used, eur(100), 1, description};
}

struct ListingShop : Driver<ProductsPlay> {
  std::uint64_t add(const std::string& name, const std::string& description = {}) {
    return expect<products::ItemNow>(item_named(name, description)).item.id;
  }
  Ids find(const std::string& text, const std::string& category = {}) const {
    Ids ids;
    products::FindItems question{text, category};
    do {
      const auto page = ask<products::Items>(question);
      for (const auto& item : page.items) ids.push_back(item.id);
      question.before = page.next.value_or(0);
    } while (question.before != 0);
    return ids;
  }
  products::ShopItem set_listed(std::uint64_t item, bool listed) {
    return expect<products::ItemNow>(products::EditItem{.by = as("selma"), .item = item, .listed = listed}).item;
  }
  std::vector<products::Delivery> seen_by(const std::string& account) const {
    return ask<products::Deliveries>(products::AskDeliveries{as(account), {1}}).deliveries;
  }
};

products::Recipient ada_at_home() { return {"Ada Ash", {"1 Quay", "", "Leith", "", "GB"}}; }

TEST_CASE("a search finds the items that have all its words, in any field and category, newest first") {
  ListingShop shop;
  shop.add("A brass lamp", "Rewired; with its shade (silk).\nÜbersee");
  shop.add("Two LAMPS, art-deco");
  shop.add("青花瓷瓶");
  CHECK(shop.find("lamp") == Ids{2, 1});
  CHECK(shop.find("lamps, SILK übersee") == Ids{1});
  CHECK(shop.find("deco lighting") == Ids{2});
  CHECK(shop.find("瓷瓶") == Ids{3});
  CHECK(shop.find("") == Ids{3, 2, 1});
  CHECK(shop.find("lamp", "LIGHTING") == Ids{2, 1});
  for (const char* text : {"brass deco", "lam", "' OR 1=1 --", "x\xe2"}) CHECK(shop.find(text).empty());
  CHECK(shop.find("lamp", "Light").empty());
  CHECK(shop.ask<products::Refused>(products::FindItems{std::string(201, 'a')}).refusal == Refusal::bad_field);
}

TEST_CASE("the text search agrees with a scan of the items, through edits, sales and delisting") {
  ListingShop shop;
  Random random(42);
  const auto draw_words = [&random] { return std::set{random.next() % 6, random.next() % 6, random.next() % 40}; };
  const auto text_of = [](const std::set<std::uint64_t>& words) {
    std::string text = "thing";
    for (const auto word : words) text += " w" + std::to_string(word);
    return text;
  };
  std::map<std::uint64_t, std::set<std::uint64_t>> on_sale;
  // More items than one block of the index holds.
  for (std::uint64_t count = 1; count <= 4'300; ++count) {
    const auto words = draw_words();
    on_sale[shop.add(text_of(words))] = words;
    const std::uint64_t id = 1 + random.next() % count;
    if (count % 8 != 0 || !on_sale.contains(id)) continue;
    if (count % 3 == 0) {
      on_sale[id] = draw_words();
      shop.apply(products::EditItem{as("selma"), id, text_of(on_sale[id])});
      continue;
    }
    on_sale.erase(id);
    if (count % 3 == 1)
      shop.set_listed(id, false);
    else
      shop.apply(products::Buy{as("ada"), "key-ada-" + std::to_string(count), {{id, 1, eur(100)}}});
  }
  for (int round = 0; round < 20; ++round) {
    const auto wanted = round == 0 ? std::set<std::uint64_t>() : draw_words();
    Ids expected;
    for (const auto& [id, words] : on_sale)
      if (std::ranges::includes(words, wanted)) expected.insert(expected.begin(), id);
    CHECK(shop.find(text_of(wanted)) == expected);
  }
  CHECK(shop.machine.digest() == shop.machine.count_digest());
}

TEST_CASE("below level 3 the released limits hold, and older items enter the text index afterwards") {
  ListingShop shop;
  shop.level = 2;
  CHECK(shop.refused(item_named(std::string(33, 'n'))).refusal == Refusal::bad_field);
  for (const auto& keywords : {std::vector<std::string>(6, "k"), std::vector<std::string>{"ninechars"}}) {
    products::RegisterItem item = item_named("A lamp");
    item.keywords = keywords;
    CHECK(shop.refused(item).refusal == Refusal::bad_field);
  }
  for (int i = 0; i < 70; ++i) shop.add("A lamp");
  CHECK(shop.database.execAndGet("SELECT count(*) FROM words WHERE category = ''").getInt() == 0);
  shop.level = 3;
  shop.add(std::string(251, 'n') + " lamp");
  CHECK(shop.refused(item_named(std::string(257, 'n'))).refusal == Refusal::bad_field);
  CHECK(shop.refused(item_named("A lamp", std::string(32'001, 'd'))).refusal == Refusal::bad_field);
  shop.apply(products::Buy{as("ada"), "key-ada-1", {{1, 1, eur(100)}, {70, 1, eur(100)}}});
  while (shop.ask<products::Items>(products::AskUnindexed{}).next)
    REQUIRE(shop.expect<products::Done>(products::IndexItems{}).changed);
  CHECK(shop.find("lamp").size() == 69);
  CHECK(shop.machine.digest() == shop.machine.count_digest());
}

TEST_CASE("from level 6 a word is also found without its apostrophes, in older and edited items too") {
  ListingShop shop;
  shop.level = 5;
  for (int i = 0; i < 60; ++i) shop.add("O'Brien lamp", "Grandma’s old one");
  CHECK_FALSE(shop.expect<products::Done>(products::IndexItems{}).changed);
  CHECK(shop.find("obrien").empty());
  shop.level = 6;
  while (!shop.ask<products::Items>(products::AskUnindexed{}).items.empty())
    REQUIRE(shop.expect<products::Done>(products::IndexItems{}).changed);
  CHECK(shop.find("obrien grandmas").size() == 60);
  CHECK(shop.find("o'brien").size() == 60);
  CHECK(shop.find("sold").empty());
  shop.add("D’Arcy vase");
  shop.apply(products::EditItem{as("selma"), 1, "D'Arcy lamp"});
  CHECK(shop.find("darcy") == Ids{61, 1});
  CHECK(shop.find("obrien").size() == 59);
  CHECK(shop.machine.digest() == shop.machine.count_digest());
}

TEST_CASE("a delisted item cannot be found or bought, and keeps its stock even if a purchase fails meanwhile") {
  ListingShop shop;
  shop.add("A lamp");
  shop.apply(products::ChangeUnits{as("selma"), 1, 2});
  shop.expect<products::PurchaseNow>(products::Buy{as("ada"), "key-ada-1", {{1, 1, eur(100)}}});
  CHECK(shop.refused(products::EditItem{.by = as("ada"), .item = 1, .listed = false}).refusal == Refusal::not_yours);
  for (int twice = 0; twice < 2; ++twice) CHECK(shop.set_listed(1, false).units == 0);
  shop.apply(products::Charged{1, 1, products::Charge::declined});
  CHECK(shop.find("lamp").empty());
  CHECK(shop.ask<products::Found>(products::Search{"Lighting", {}, {}}).items.empty());
  CHECK(shop.refused(products::Buy{as("ada"), "key-ada-2", {{1, 1, eur(100)}}}).refusal == Refusal::not_enough);
  CHECK(shop.refused(products::ChangeUnits{as("selma"), 1, 1}).refusal == Refusal::conflict);
  CHECK(shop.set_listed(1, true).units == 3);
  CHECK(shop.find("lamp") == Ids{1});
}

TEST_CASE("a seller sees the address only once the purchase is paid, and it is erased after the shipment") {
  ListingShop shop;
  shop.add("A lamp");
  products::Buy buy{as("ada"), "key-ada-1", {{1, 1, eur(100)}}, products::Recipient{"Ada Ash"}};
  CHECK(shop.refused(buy).refusal == Refusal::bad_field);
  buy.recipient = ada_at_home();
  for (int twice = 0; twice < 2; ++twice) shop.expect<products::PurchaseNow>(buy);
  CHECK(shop.seen_by("ada").at(0).recipient == ada_at_home());
  CHECK(shop.seen_by("selma").empty());
  CHECK(shop.refused(products::MarkShipped{as("selma"), 1}).refusal == Refusal::conflict);

  shop.apply(products::Charged{1, 1, products::Charge::approved});
  CHECK(shop.seen_by("selma").at(0).recipient == ada_at_home());
  CHECK(shop.seen_by("eve").empty());
  CHECK(shop.refused(products::MarkShipped{as("ada"), 1}).refusal == Refusal::unknown_purchase);
  CHECK(shop.refused(products::ForgetRecipients{"ada"}).message == "the shipment of purchase 1");

  if (GENERATE(true, false)) {
    shop.expect<products::Done>(products::MarkShipped{as("selma"), 1, "Post 123"});
    CHECK(shop.seen_by("ada").at(0).shipments.at(0).tracking == "Post 123");
  } else {
    shop.pass(DeliveryBook::kShipmentWait);
  }
  CHECK(shop.expect<products::Done>(products::ForgetRecipients{"ada"}).changed);
  CHECK_FALSE(shop.seen_by("selma").at(0).recipient.has_value());
  CHECK(shop.machine.deletions() == 1);
  CHECK(shop.machine.digest() == shop.machine.count_digest());
}

TEST_CASE("the staff log records a retried command once, and pages by sale") {
  Driver<CustomersPlay> accounts;
  for (std::uint64_t request = 1; request <= 120; ++request) {
    const customers::RecordChange record{request,
                                         {.action = "edit_lot", .sale = request % 2 == 0 ? "winter" : "spring"}};
    CHECK(accounts.expect<customers::Done>(record).changed);
    CHECK_FALSE(accounts.expect<customers::Done>(record).changed);
  }
  const auto first = accounts.ask<customers::Changes>(customers::AskChanges{"winter"});
  CHECK(first.changes.front().number == 120);
  const auto second = accounts.ask<customers::Changes>(customers::AskChanges{"winter", first.next.value_or(0)});
  CHECK(second.changes.size() == 10);
  CHECK_FALSE(second.next.has_value());
  CHECK(accounts.machine.digest() == accounts.machine.count_digest());
}

// ctest does not run this. The benchmark page has its command.
TEST_CASE("text search in a million items", "[.search-benchmark]") {
  ListingShop shop;
  Random random(1);
  SQLite::Transaction transaction(shop.database);
  for (std::uint64_t id = 1; id <= 1'000'000; ++id) {
    const std::string name = std::string(id % 2 == 0 ? "brass" : "oak") + " lamp " + (id % 2 == 0 ? "even" : "odd") +
                             " w" + std::to_string(random.next() % 100) + " x" + std::to_string(random.next() % 20'000);
    shop.machine.apply({Slot{id}, shop.now, {}, {}, kLevel}, wire::encode_as<products::Command>(item_named(name)),
                       shop.events);
  }
  transaction.commit();
  REQUIRE(shop.find("brass odd").empty());
  for (const char* text : {"lamp", "brass w7", "x77", "lamp lighting w7 x77", "lamp lighting brass odd"}) {
    std::vector<std::chrono::duration<double, std::milli>> times;
    for (int round = 0; round < 21; ++round) {
      const auto began = std::chrono::steady_clock::now();
      shop.ask<products::Items>(products::FindItems{text});
      times.emplace_back(std::chrono::steady_clock::now() - began);
    }
    std::ranges::sort(times);
    std::cout << text << ": median " << times[times.size() / 2].count() << " ms\n";
  }
}

}  // namespace
}  // namespace gavel::shop::listings_test
