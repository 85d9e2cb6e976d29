// What the products' database costs as it grows: `unit_shop "[.million]"` prints the same with a million items. It is
// the processor's time, and the least of several runs: a machine may be busy with something else.
#include <ctime>
#include <iomanip>
#include <iostream>

#include "common/base/random.hpp"
#include "tests/unit/common/store/store_directory.hpp"
#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::shop::cost_test {
namespace {

using namespace products;

template <class Work>
double milliseconds(int runs, Work&& work) {
  double least = 1e9;
  for (int i = 0; i < runs; ++i) {
    const std::clock_t start = std::clock();
    work();
    least = std::min(least, 1e3 * static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC);
  }
  return least;
}

/// A database on the disk, as a host opens it, with so many items. Each keyword stands for a twentieth of them, which
/// is far more than in any shop, and so are ten categories.
class Stock {
 public:
  explicit Stock(std::uint64_t items) : shop(directory_.file("products.db")) {
    shop.database.exec("PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL; PRAGMA cache_size = -262144");
    shop.database.exec("PRAGMA wal_autocheckpoint = 0");  // a host has another thread for that
    for (std::uint64_t i = 0; i < items;) {
      SQLite::Transaction transaction(shop.database);
      for (const std::uint64_t end = std::min(items, i + 10'000); i < end; ++i) apply(Command{item()});
      transaction.commit();
      if (i % 100'000 == 0) shop.database.exec("PRAGMA wal_checkpoint(TRUNCATE)");
    }
  }

  RegisterItem item() {
    std::vector<std::string> words;
    for (int i = 0; i < 5; ++i) words.push_back(word());
    return {{"selma", {}}, "A thing", "c" + std::to_string(random_.between(0, 9)), words, Condition::used, eur(100), 9};
  }
  std::string word() { return "w" + std::to_string(random_.between(0, 99)); }
  Bytes apply(const Command& command) {
    Events events;
    ++shop.slot;
    return shop.machine.apply({shop.slot, shop.now, {}, {}}, wire::encode_any(command), events);
  }

 private:
  store::Directory directory_{store::Directory::on_disk()};
  Random random_{1};

 public:
  Driver<ProductsPlay> shop;
};

struct Costs {
  double search = 0;
  double common_search = 0;
  double write = 0;
  double purchase = 0;
  double digest = 0;
};

Costs costs_at(std::uint64_t items) {
  Stock stock(items);
  Costs costs;
  costs.search = milliseconds(20, [&stock] {
    const auto found =
        stock.shop.ask<Found>(Search{"c3", {stock.word(), stock.word(), stock.word(), stock.word(), stock.word()}, {}});
    REQUIRE(found.items.size() == kPage);
  });
  costs.common_search = milliseconds(20, [&stock] {
    REQUIRE(stock.shop.ask<Found>(Search{"c3", {}, Rank{1, 1}}).items.size() == kPage);
  });
  constexpr int kWrites = 100;
  costs.write = milliseconds(5,
                             [&stock] {
                               SQLite::Transaction transaction(stock.shop.database);
                               for (int i = 0; i < kWrites; ++i) stock.apply(Command{stock.item()});
                               transaction.commit();
                             }) /
                kWrites;
  std::uint64_t number = 0;
  costs.purchase =
      milliseconds(
          5,
          [&stock, &number, items] {
            SQLite::Transaction transaction(stock.shop.database);
            for (int i = 0; i < kWrites; ++i) {
              ++number;
              const std::uint64_t item = number * 7919 % items + 1;
              stock.apply(Command{Buy{{"ada", {}}, "key-" + std::to_string(10'000 + number), {{item, 1, eur(100)}}}});
              stock.apply(Command{Charged{number, 1, Charge::approved}});
              stock.apply(Command{Recorded{number}});
            }
            transaction.commit();
          }) /
      kWrites;
  REQUIRE(stock.shop.ask<PurchaseNow>(AskPurchase{{"ada", {}}, "key-10001"}).purchase.state == PurchaseState::done);
  costs.digest = milliseconds(20, [&stock] { REQUIRE(stock.shop.machine.digest()); });
  const double count =
      milliseconds(1, [&stock] { REQUIRE(stock.shop.machine.count_digest() == stock.shop.machine.digest()); });
  std::cout << std::fixed << std::setprecision(3) << items << " items: search by 5 keywords " << costs.search
            << " ms, page of a category " << costs.common_search << " ms, register " << costs.write << " ms, purchase "
            << costs.purchase << " ms, digest " << costs.digest << " ms, from all rows " << count << " ms\n";
  return costs;
}

}  // namespace

TEST_CASE("a search among 10,000 items takes less than 10 ms, and so does a write") {
  const Costs costs = costs_at(10'000);
  CHECK(costs.search < 10);
  CHECK(costs.common_search < 10);
  CHECK(costs.write < 10);
  CHECK(costs.purchase < 10);
  CHECK(costs.digest < 1);
}

TEST_CASE("a search among a million items takes less than 10 ms, and so does a write", "[.million]") {
  const Costs costs = costs_at(1'000'000);
  CHECK(costs.search < 10);
  CHECK(costs.common_search < 10);
  CHECK(costs.write < 10);
  CHECK(costs.purchase < 10);
  CHECK(costs.digest < 1);
}

}  // namespace gavel::shop::cost_test
