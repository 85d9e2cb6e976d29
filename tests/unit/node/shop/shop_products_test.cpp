#include <unistd.h>

#include <algorithm>
#include <filesystem>
#include <limits>

#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::shop::products_test {
namespace {

using namespace products;

struct ProductsDriver : Driver<ProductsPlay> {
  using Driver::Driver;

  static RegisterItem lamp() {
    return {{"selma", {}}, "A lamp", "Lamps", {"red", "brass"}, Condition::used, eur(2500), 3};
  }
  std::uint64_t add(const RegisterItem& item = lamp()) { return expect<ItemNow>(item).item.id; }
  /// With these keywords, one unit.
  std::uint64_t add_with(const std::vector<std::string>& keywords) {
    RegisterItem item = lamp();
    item.keywords = keywords;
    item.units = 1;
    return add(item);
  }
  std::uint64_t units(std::uint64_t item) const { return ask<ItemNow>(AskItem{item}).item.units; }
  static Buy of(std::uint64_t item, std::uint32_t units = 1, const std::string& key = "key-00001") {
    return {{"ada", {}}, key, {{item, units, eur(2500)}}};
  }
  Purchase buy(const Buy& wish) { return expect<PurchaseNow>(wish).purchase; }
  bool charged(const Purchase& purchase, Charge charge) {
    return expect<Done>(Charged{purchase.number, purchase.attempt, charge}).changed;
  }
  Purchase look(const std::string& key = "key-00001", const std::string& who = "ada") const {
    return ask<PurchaseNow>(AskPurchase{{who, {}}, key}).purchase;
  }
  std::vector<std::uint64_t> find(const std::vector<std::string>& keywords,
                                  const std::string& category = "lamps") const {
    std::vector<std::uint64_t> ids;
    for (const auto& item : ask<Found>(Search{category, keywords, {}}).items) ids.push_back(item.id);
    return ids;
  }
  bool sums_up() const { return machine.digest() == machine.count_digest(); }
};

SettleAuction lot_7() { return {"lot-7", "A chair", "selma", "ada", eur(9900), std::chrono::hours(1)}; }

}  // namespace

TEST_CASE("an item is registered as it was given, and keeps its number") {
  ProductsDriver service;
  CHECK(service.add() == 1);
  CHECK(service.add() == 2);
  const auto item = service.ask<ItemNow>(AskItem{1}).item;
  CHECK(item.name == "A lamp");
  CHECK(item.seller == "selma");
  CHECK(item.category == "Lamps");
  CHECK(item.keywords == std::vector<std::string>{"red", "brass"});
  CHECK(item.condition == Condition::used);
  CHECK(item.price == eur(2500));
  CHECK(item.units == 3);
  CHECK(service.ask<Refused>(AskItem{3}).message == "there is no item 3");
  CHECK(service.sums_up());
}

TEST_CASE("each field of an item has a limit, and the refusal names field, limit and what was given") {
  ProductsDriver service;
  const auto wrong = [&service](auto change) {
    RegisterItem item = ProductsDriver::lamp();
    change(item);
    const auto refused = service.refused(item);
    CHECK(refused.refusal == Refusal::bad_field);
    return refused.message;
  };
  CHECK(wrong([](auto& i) { i.name = std::string(257, 'x'); }).ends_with("' has 257 characters, 1 to 256 are allowed"));
  CHECK(wrong([](auto& i) { i.name = ""; }) == "name: '' has 0 characters, 1 to 256 are allowed");
  CHECK(wrong([](auto& i) { i.name = "a\nb"; }) ==
        "name: 'a?b' is not plain text; use UTF-8 without control characters or a space at either end");
  CHECK(wrong([](auto& i) { i.category = std::string(33, 'x'); }).starts_with("category: "));
  CHECK(wrong([](auto& i) { i.keywords.assign(21, "k"); }) == "keywords: 21 is not within 0 to 20");
  CHECK(wrong([](auto& i) { i.keywords = {std::string(33, 'k')}; }) ==
        "keyword: '" + std::string(33, 'k') + "' has 33 characters, 1 to 32 are allowed");
  CHECK(wrong([](auto& i) { i.keywords = {"two big"}; }) == "keyword: 'two big' is more than one word");
  CHECK(wrong([](auto& i) { i.price = eur(0); }) == "price: 0.00 EUR is not within 0.01 EUR to 10000000000000.00 EUR");
  CHECK(wrong([](auto& i) { i.price = eur(kMaxAmount + 1); }).starts_with("price: "));
  CHECK(wrong([](auto& i) { i.units = 0; }) == "units: 0 is not within 1 to 1000000");
  CHECK(wrong([](auto& i) { i.units = kMaxUnits + 1; }).starts_with("units: "));
  CHECK(wrong([](auto& i) { i.by.account = ""; }).starts_with("account: "));
  CHECK(service.ask<Items>(AskItemsOf{"selma", 0}).items.empty());

  RegisterItem largest = ProductsDriver::lamp();
  largest.name.clear();
  for (int i = 0; i < 32; ++i) largest.name += "ä";  // characters are counted, and not bytes
  largest.keywords = {"schränke", "2", "3", "4", "5"};
  largest.price = eur(kMaxAmount);
  largest.units = kMaxUnits;
  service.add(largest);
}

TEST_CASE("only its seller changes an item, within its limits") {
  ProductsDriver service;
  const auto lamp = service.add();
  CHECK(service.expect<ItemNow>(ChangePrice{{"selma", {}}, lamp, eur(100)}).item.price == eur(100));
  CHECK(service.expect<ItemNow>(ChangeUnits{{"selma", {}}, lamp, -2}).item.units == 1);
  CHECK(service.expect<ItemNow>(ChangeUnits{{"selma", {}}, lamp, 7}).item.units == 8);
  CHECK(service.refused(ChangePrice{{"ada", {}}, lamp, eur(1)}).refusal == Refusal::not_yours);
  CHECK(service.refused(ChangeUnits{{"ada", {}}, lamp, 1}).refusal == Refusal::not_yours);
  CHECK(service.refused(ChangePrice{{"selma", {}}, 99, eur(1)}).refusal == Refusal::unknown_item);
  CHECK(service.refused(ChangePrice{{"selma", {}}, lamp, eur(-1)}).refusal == Refusal::bad_field);
  CHECK(service.refused(ChangeUnits{{"selma", {}}, lamp, -9}).message ==
        "units: cannot change the stock of item 1 by -9; it has 8, and the result must be 0 to 1000000");
  for (const std::int64_t difference :
       {std::numeric_limits<std::int64_t>::min(), std::numeric_limits<std::int64_t>::max(), std::int64_t{kMaxUnits}})
    CHECK(service.refused(ChangeUnits{{"selma", {}}, lamp, difference}).refusal == Refusal::bad_field);
  CHECK(service.units(lamp) == 8);
}

TEST_CASE("a search ranks by how many keywords match, then by id, whatever the case") {
  ProductsDriver service;
  service.add_with({"red"});
  service.add_with({"brass", "RED", "old"});
  service.add_with({"old"});
  service.add_with({"blue"});
  service.add_with({"Red", "brass"});
  service.add_with({"öl", "red"});
  CHECK(service.find({"red", "brass"}) == std::vector<std::uint64_t>{2, 5, 1, 6});
  CHECK(service.find({"red", "brass", "old"}) == std::vector<std::uint64_t>{2, 5, 1, 3, 6});
  CHECK(service.find({"red", "RED", "Red"}) == std::vector<std::uint64_t>{1, 2, 5, 6});
  CHECK(service.find({"ÖL"}) == std::vector<std::uint64_t>{6});
  CHECK(service.find({}, "LAMPS") == std::vector<std::uint64_t>{1, 2, 3, 4, 5, 6});
  CHECK(service.find({"green"}).empty());
  CHECK(service.find({"red"}, "chairs").empty());
  CHECK(service.ask<Found>(Search{"lamps", {"red", "brass"}, {}}).matches == std::vector<std::uint32_t>{2, 2, 1, 1});
  CHECK(service.ask<Refused>(Search{"", {}, {}}).message == "category: '' has 0 characters, 1 to 32 are allowed");
  CHECK(service.ask<Refused>(Search{"lamps", {"1", "2", "3", "4", "5", "6"}, {}}).refusal == Refusal::bad_field);
}

TEST_CASE("what users type is text, in whatever a database might take for its own") {
  ProductsDriver service;
  for (const char* text : {"'); DROP", "\" OR 1=1", "%", "_", "*", "NOT", "a;b", "--", "?1"}) {
    RegisterItem item = ProductsDriver::lamp();
    item.name = item.category = text;
    item.keywords.clear();
    if (item.name.find(' ') == std::string::npos) item.keywords = {text};
    const auto id = service.add(item);
    CHECK(service.ask<ItemNow>(AskItem{id}).item.name == text);
    CHECK(service.find(item.keywords, text) == std::vector<std::uint64_t>{id});
  }
  CHECK(service.find({"%"}).empty());
  CHECK(service.sums_up());
}

TEST_CASE("results are read in pages, each beginning where the last one ended") {
  ProductsDriver service;
  for (int i = 0; i < 130; ++i)
    service.add_with(i % 3 == 0 ? std::vector<std::string>{"red", "old"} : std::vector<std::string>{"red"});
  std::vector<std::uint64_t> twice;
  std::vector<std::uint64_t> once;
  std::optional<Rank> after;
  std::size_t pages = 0;
  do {
    const auto page = service.ask<Found>(Search{"lamps", {"red", "old"}, after});
    REQUIRE(page.items.size() <= kPage);
    for (std::size_t i = 0; i < page.items.size(); ++i)
      (page.matches[i] == 2 ? twice : once).push_back(page.items[i].id);
    after = page.next;
    ++pages;
  } while (after);
  CHECK(pages == 3);
  CHECK(twice.size() == 44);
  CHECK(once.size() == 86);
  CHECK(std::is_sorted(twice.begin(), twice.end()));
  CHECK(std::is_sorted(once.begin(), once.end()));

  const auto first = service.ask<Items>(AskItemsOf{"selma", 0});
  CHECK(first.items.size() == kPage);
  CHECK(first.next == 51);
  CHECK(service.ask<Items>(AskItemsOf{"selma", 101}).items.size() == 30);
}

TEST_CASE("categories are those in which there is something to buy") {
  ProductsDriver service;
  RegisterItem item = ProductsDriver::lamp();
  for (int i = 0; i < 60; ++i) {
    item.category = "C" + std::to_string(100 + i);
    service.add(item);
  }
  const auto first = service.ask<Categories>(AskCategories{});
  CHECK(first.categories.size() == kPage);
  CHECK(first.categories.front() == "c100");
  REQUIRE(first.next == "c149");
  const auto second = service.ask<Categories>(AskCategories{*first.next});
  CHECK(second.categories.size() == 10);
  CHECK_FALSE(second.next.has_value());
  service.expect<ItemNow>(ChangeUnits{{"selma", {}}, 1, -3});
  CHECK(service.ask<Categories>(AskCategories{}).categories.front() == "c101");
}

TEST_CASE("a purchase is reserved, paid, recorded and done, and may be said again at each step") {
  ProductsDriver service;
  const auto lamp = service.add();
  const auto purchase = service.buy(ProductsDriver::of(lamp, 2));
  CHECK(purchase.state == PurchaseState::reserved);
  CHECK(purchase.total == eur(5000));
  CHECK(service.units(lamp) == 1);
  CHECK(service.buy(ProductsDriver::of(lamp, 2)).number == purchase.number);
  CHECK(service.units(lamp) == 1);
  CHECK(service.ask<Purchases>(AskDue{}).purchases.at(0).state == PurchaseState::reserved);

  CHECK(service.charged(purchase, Charge::approved));
  CHECK_FALSE(service.charged(purchase, Charge::approved));
  CHECK_FALSE(service.charged(purchase, Charge::declined));
  CHECK(service.ask<Purchases>(AskDue{}).purchases.at(0).state == PurchaseState::paid);
  CHECK(service.expect<Done>(Recorded{purchase.number}).changed);
  CHECK_FALSE(service.expect<Done>(Recorded{purchase.number}).changed);
  CHECK(service.look().state == PurchaseState::done);
  CHECK(service.ask<Purchases>(AskDue{}).purchases.empty());
  CHECK(service.buy(ProductsDriver::of(lamp, 2)).state == PurchaseState::done);
  CHECK(service.units(lamp) == 1);
  CHECK_FALSE(service.machine.next_deadline().has_value());
  CHECK(service.sums_up());
}

TEST_CASE("whoever knows its key hears how a purchase goes on") {
  ProductsDriver service;
  const auto purchase = service.buy(ProductsDriver::of(service.add()));
  service.charged(purchase, Charge::approved);
  REQUIRE(service.events.size() == 2);
  CHECK(service.events[1].topic == "purchase:key-00001");
  CHECK_FALSE(service.events[1].replaces);  // those are held back for up to 50 ms
  const auto event = std::get<PurchaseChanged>(wire::decode_any<Event>(service.events[1].body).value());
  CHECK(event.state == PurchaseState::paid);
  service.expect<PurchaseNow>(SettleAuction{std::string(45, 'x'), "A chair", "selma", "ada", eur(1), 1h});
  service.expect<PurchaseNow>(Pay{{"ada", {}}, "auction:" + std::string(45, 'x')});
  CHECK(service.events.back().topic.size() <= kMaxTopic);
}

TEST_CASE("a purchase takes all that was wanted, or nothing") {
  ProductsDriver service;
  const auto lamp = service.add();
  const auto other = service.add();
  Buy both = ProductsDriver::of(lamp, 2);
  both.wanted.push_back({other, 4, eur(2500)});
  const auto refused = service.refused(both);
  CHECK(refused.refusal == Refusal::not_enough);
  CHECK(refused.message == "not enough stock of item 2 (A lamp): you requested 4, but the seller has 3");
  CHECK(service.units(lamp) == 3);
  both.wanted[1].units = 3;
  CHECK(service.buy(both).total == eur(12500));
  CHECK(service.units(lamp) == 1);
  CHECK(service.units(other) == 0);
}

TEST_CASE("what cannot be bought is refused in words") {
  ProductsDriver service;
  const auto lamp = service.add();
  const auto why = [&service](const Buy& buy) { return service.refused(buy).refusal; };
  const auto with = [lamp](auto change) {
    Buy buy = ProductsDriver::of(lamp);
    change(buy);
    return buy;
  };
  CHECK(why(with([](Buy& b) { b.wanted[0].item = 9; })) == Refusal::unknown_item);
  CHECK(why(with([](Buy& b) { b.wanted[0].price = eur(2400); })) == Refusal::price_changed);
  CHECK(why(with([](Buy& b) { b.wanted[0].price = usd(2500); })) == Refusal::price_changed);
  CHECK(why(with([](Buy& b) { b.wanted[0].units = 0; })) == Refusal::bad_field);
  CHECK(why(with([](Buy& b) { b.wanted.clear(); })) == Refusal::bad_field);
  CHECK(why(with([](Buy& b) { b.wanted.push_back(b.wanted[0]); })) == Refusal::bad_field);
  CHECK(why(with([](Buy& b) { b.by.account = "selma"; })) == Refusal::own_item);
  CHECK(why(with([](Buy& b) { b.wanted.resize(kMaxLines + 1, b.wanted[0]); })) == Refusal::bad_field);
  for (const char* key : {"", "short", "auction:lot-7", "with space", "0123456789012345678901234567890123456789x"})
    CHECK(why(with([key](Buy& b) { b.key = key; })) == Refusal::bad_field);

  RegisterItem foreign = ProductsDriver::lamp();
  foreign.price = usd(2500);
  const auto dollars = service.add(foreign);
  CHECK(why(with([dollars](Buy& b) { b.wanted.push_back({dollars, 1, usd(2500)}); })) == Refusal::conflict);
  RegisterItem dear = ProductsDriver::lamp();
  dear.price = eur(kMaxAmount);
  const auto castle = service.add(dear);
  CHECK(why({{"ada", {}}, "key-00001", {{castle, 2, eur(kMaxAmount)}}}) == Refusal::limit_exceeded);
  CHECK(why(with([castle](Buy& b) { b.wanted.push_back({castle, 1, eur(kMaxAmount)}); })) == Refusal::limit_exceeded);

  service.buy(ProductsDriver::of(lamp));
  CHECK(why(with([](Buy& b) { b.by.account = "bob"; })) == Refusal::conflict);
  CHECK(why(ProductsDriver::of(lamp, 2)) == Refusal::conflict);
  CHECK(service.ask<Refused>(AskPurchase{{"bob", {}}, "key-00001"}).refusal == Refusal::unknown_purchase);
  CHECK(service.units(lamp) == 2);
}

TEST_CASE("a declined purchase gives its stock back, and the buyer may try under a new key") {
  ProductsDriver service;
  const auto lamp = service.add();
  const auto purchase = service.buy(ProductsDriver::of(lamp, 3));
  CHECK(service.find({}).empty());
  CHECK(service.charged(purchase, Charge::declined));
  CHECK(service.units(lamp) == 3);
  CHECK(service.find({}) == std::vector<std::uint64_t>{lamp});
  CHECK(service.buy(ProductsDriver::of(lamp, 3)).state == PurchaseState::declined);
  CHECK(service.buy(ProductsDriver::of(lamp, 3, "key-00002")).state == PurchaseState::reserved);
}

TEST_CASE("a reservation ends, but its stock comes back only when no charge can come any more") {
  ProductsDriver service;
  const auto lamp = service.add();
  const auto first = service.buy(ProductsDriver::of(lamp, 1, "key-00001"));
  service.pass(1s);
  const auto second = service.buy(ProductsDriver::of(lamp, 1, "key-00002"));
  CHECK(service.machine.next_deadline() == first.until);
  service.pass(kReserved - 1s - Duration(1));
  CHECK_FALSE(service.expect<Done>(Expire{}).changed);
  service.pass(Duration(1));
  service.meet_deadlines();
  CHECK(service.look("key-00001").state == PurchaseState::cancelling);
  CHECK(service.look("key-00002").state == PurchaseState::reserved);
  CHECK(service.units(lamp) == 1);
  service.pass(1s);
  service.meet_deadlines();
  CHECK_FALSE(service.machine.next_deadline().has_value());

  // The one was approved before it was to be refunded, the other never came to the payment service.
  CHECK_FALSE(service.charged(first, Charge::approved));
  CHECK(service.look("key-00001").state == PurchaseState::cancelling);
  CHECK(service.charged(first, Charge::undone));
  CHECK(service.charged(second, Charge::undone));
  CHECK_FALSE(service.charged(second, Charge::approved));
  CHECK(service.look("key-00001").state == PurchaseState::expired);
  CHECK(service.look("key-00002").state == PurchaseState::expired);
  CHECK(service.units(lamp) == 3);
  CHECK(service.sums_up());
}

TEST_CASE("an auction's result is an order of its winner, to be paid in time") {
  ProductsDriver service;
  const auto order = service.expect<PurchaseNow>(lot_7()).purchase;
  CHECK(order.state == PurchaseState::due);
  CHECK(order.buyer == "ada");
  CHECK(order.due == service.now + 1h);
  CHECK(service.expect<PurchaseNow>(lot_7()).purchase.number == order.number);
  CHECK(service.ask<Purchases>(AskPurchases{{"ada", {}}, 0}).purchases.size() == 1);
  CHECK(service.ask<Purchases>(AskDue{}).purchases.empty());
  CHECK(service.refused(Pay{{"bob", {}}, order.key}).refusal == Refusal::unknown_purchase);

  const Pay pay{{"ada", {}}, order.key};
  const auto first = service.expect<PurchaseNow>(pay).purchase;
  CHECK(first.state == PurchaseState::reserved);
  CHECK(service.expect<PurchaseNow>(pay).purchase.attempt == 1);
  CHECK(service.charged(first, Charge::declined));
  CHECK(service.look(order.key).state == PurchaseState::due);
  CHECK(service.machine.next_deadline() == order.due);

  const auto second = service.expect<PurchaseNow>(pay).purchase;
  CHECK(charge_key(second) != charge_key(first));
  CHECK_FALSE(service.charged(first, Charge::declined));
  CHECK(service.charged(second, Charge::approved));
  CHECK(service.look(order.key).state == PurchaseState::paid);
  const auto sales = service.ask<Purchases>(AskSales{{"selma", {}}, 0}).purchases;
  REQUIRE(sales.size() == 1);
  CHECK(sales[0].key == "auction:lot-7");
  CHECK(service.sums_up());
}

TEST_CASE("an order that its winner does not pay in time is over") {
  ProductsDriver service;
  const auto order = service.expect<PurchaseNow>(lot_7()).purchase;
  const auto paying = service.expect<PurchaseNow>(Pay{{"ada", {}}, order.key}).purchase;
  service.pass(1h);
  service.meet_deadlines();
  CHECK(service.look(order.key).state == PurchaseState::cancelling);
  service.charged(paying, Charge::undone);
  CHECK(service.look(order.key).state == PurchaseState::expired);
  CHECK(service.refused(Pay{{"ada", {}}, order.key}).refusal == Refusal::not_due);

  SettleAuction other = lot_7();
  other.auction = "lot-8";
  service.expect<PurchaseNow>(other);
  service.pass(1h);
  CHECK(service.refused(Pay{{"ada", {}}, "auction:lot-8"}).refusal == Refusal::not_due);
  service.meet_deadlines();
  CHECK(service.look("auction:lot-8").state == PurchaseState::expired);
}

TEST_CASE("an auction's result that makes no order is refused") {
  ProductsDriver service;
  const auto why = [&service](auto change) {
    SettleAuction settle = lot_7();
    change(settle);
    return service.refused(settle).refusal;
  };
  CHECK(why([](auto& s) { s.auction = ""; }) == Refusal::bad_field);
  CHECK(why([](auto& s) { s.auction = std::string(46, 'x'); }) == Refusal::bad_field);
  CHECK(why([](auto& s) { s.winner = ""; }) == Refusal::bad_field);
  CHECK(why([](auto& s) { s.seller = ""; }) == Refusal::bad_field);
  CHECK(why([](auto& s) { s.title = "\x01"; }) == Refusal::bad_field);
  CHECK(why([](auto& s) { s.price = eur(0); }) == Refusal::bad_field);
  CHECK(why([](auto& s) { s.time_to_pay = Duration(0); }) == Refusal::bad_field);
  CHECK(why([](auto& s) { s.time_to_pay = kMaxDue + Duration(1); }) == Refusal::bad_field);
}

TEST_CASE("a seller sees what was bought of theirs, and nothing that is the buyer's alone") {
  ProductsDriver service;
  const auto lamp = service.add();
  RegisterItem chair = ProductsDriver::lamp();
  chair.by.account = "carl";
  const auto other = service.add(chair);
  Buy both = ProductsDriver::of(lamp, 2);
  both.wanted.push_back({other, 1, eur(2500)});
  service.buy(both);
  const auto sales = service.ask<Purchases>(AskSales{{"selma", {}}, 0}).purchases;
  REQUIRE(sales.size() == 1);
  CHECK(sales[0].lines.size() == 1);
  CHECK(sales[0].total == eur(5000));
  CHECK(sales[0].buyer == "ada");
  CHECK(sales[0].key.empty());
  CHECK(service.ask<Purchases>(AskSales{{"ada", {}}, 0}).purchases.empty());
}

TEST_CASE("purchases are read in pages, the latest first") {
  ProductsDriver service;
  RegisterItem many = ProductsDriver::lamp();
  many.units = 1000;
  const auto lamp = service.add(many);
  for (int i = 0; i < 60; ++i) service.buy(ProductsDriver::of(lamp, 1, "key-" + std::to_string(10000 + i)));
  const auto first = service.ask<Purchases>(AskPurchases{{"ada", {}}, 0});
  CHECK(first.purchases.size() == kPage);
  CHECK(first.purchases.front().number == 60);
  REQUIRE(first.next == 11);
  const auto second = service.ask<Purchases>(AskPurchases{{"ada", {}}, *first.next});
  CHECK(second.purchases.size() == 10);
  CHECK_FALSE(second.next.has_value());
  const auto due = service.ask<Purchases>(AskDue{});
  CHECK(due.purchases.front().number == 1);
  CHECK(service.ask<Purchases>(AskDue{due.next.value()}).purchases.size() == 10);
}

TEST_CASE("feedback counts once for each buyer and item") {
  ProductsDriver service;
  const auto lamp = service.add();
  CHECK(service.expect<Done>(CountFeedback{"ada", lamp, true}).changed);
  CHECK_FALSE(service.expect<Done>(CountFeedback{"ada", lamp, false}).changed);
  CHECK(service.expect<Done>(CountFeedback{"bob", lamp, false}).changed);
  const auto item = service.ask<ItemNow>(AskItem{lamp}).item;
  CHECK(item.thumbs_up == 1);
  CHECK(item.thumbs_down == 1);
  CHECK(service.refused(CountFeedback{"ada", 9, true}).refusal == Refusal::unknown_item);
}

TEST_CASE("of a cart, what is there is shown, sold out or not") {
  ProductsDriver service;
  const auto lamp = service.add();
  const auto other = service.add();
  service.buy(ProductsDriver::of(lamp, 3));
  const auto items = service.ask<Items>(AskItems{{other, 99, lamp, other}}).items;
  REQUIRE(items.size() == 2);
  CHECK(items[0].units == 0);
  CHECK(items[1].units == 3);
  CHECK(service.ask<Refused>(AskItems{std::vector<std::uint64_t>(kPage + 1, 1)}).refusal == Refusal::bad_field);
}

TEST_CASE("what is no command or question of the products is refused in words") {
  ProductsDriver service;
  const auto reply = wire::decode_any<Reply>(service.bytes("garbage"));
  CHECK(std::get<Refused>(reply.value()).message.starts_with("invalid shop command: "));
  const auto answer = wire::decode_any<Answer>(service.machine.query("garbage"));
  CHECK(std::get<Refused>(answer.value()).message.starts_with("invalid shop query: "));
}

TEST_CASE("a transaction that is taken back leaves nothing, and what was committed outlives the process") {
  const auto file = std::filesystem::temp_directory_path() / ("shop_products_" + std::to_string(getpid()) + ".db");
  std::filesystem::remove(file);
  Digest digest;
  {
    ProductsDriver service(file.string());
    service.add();
    digest = service.machine.digest();
    {
      const SQLite::Transaction transaction(service.database);
      Events events;
      service.machine.apply({Slot{9}, service.now, {}, {}}, wire::encode_any(Command{ProductsDriver::lamp()}), events);
      CHECK(service.machine.digest() != digest);
    }
    CHECK(service.machine.digest() == digest);
    CHECK(service.add() == 2);
    digest = service.machine.digest();
  }
  ProductsDriver again(file.string());
  CHECK(again.machine.digest() == digest);
  CHECK(again.sums_up());
  CHECK(again.add() == 3);

  // Searches have a connection of their own, which only reads.
  SQLite::Database reading(file.string(), SQLite::OPEN_READONLY);
  const ProductsService searches(reading);
  CHECK(searches.digest() == again.machine.digest());
  std::filesystem::remove(file);
}

TEST_CASE("a row that somebody changed in the file shows in the count, and an error of the database is no reply") {
  ProductsDriver service;
  service.add();
  service.database.exec("UPDATE items SET price = 1");
  CHECK_FALSE(service.sums_up());
  service.database.exec("DROP TABLE items");
  CHECK_THROWS_AS(service.apply(ProductsDriver::lamp()), SQLite::Exception);
}

}  // namespace gavel::shop::products_test
