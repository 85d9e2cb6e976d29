// The marketplace's two databases after a backup that copied them one after the other.
#include <filesystem>

#include "node/shop/rejoined.hpp"
#include "tests/unit/common/store/store_directory.hpp"
#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::shop::rejoined_test {
namespace {

using namespace products;

struct Files : store::Directory {
  std::string products() const { return file("products.db"); }
  std::string customers() const { return file("customers.db"); }
};

/// Buys one of item 1, which is charged.
Purchase bought(Driver<ProductsPlay>& products, const std::string& key) {
  const auto made = products.expect<PurchaseNow>(Buy{{"ada", {}}, key, {{1, 1, eur(100)}}}).purchase;
  products.expect<Done>(Charged{made.number, 1, Charge::approved});
  return products.ask<PurchaseNow>(AskPurchase{{"ada", {}}, key}).purchase;
}
PurchaseState state_of(const Driver<ProductsPlay>& products, const std::string& key) {
  return products.ask<PurchaseNow>(AskPurchase{{"ada", {}}, key}).purchase.state;
}

}  // namespace

TEST_CASE("purchases of which the customers know less or more than the products are recorded again, and no others") {
  const Files files;
  {
    Driver<ProductsPlay> products(files.products());
    Driver<CustomersPlay> customers(files.customers());
    products.expect<ItemNow>(RegisterItem{{"selma", {}}, "A lamp", "Lamps", {}, Condition::used, eur(100), 10});
    const auto both = bought(products, "both-know-it");
    customers.apply(customers::RecordPurchase{both});
    products.expect<Done>(Recorded{both.number});
    const auto newer = bought(products, "recorded-during-the-backup");
    products.expect<Done>(Recorded{newer.number});
    products.expect<PurchaseNow>(Buy{{"ada", {}}, "nothing-charged", {{1, 1, eur(100)}}});
    auto older = products.expect<PurchaseNow>(Buy{{"ada", {}}, "only-customers", {{1, 1, eur(100)}}}).purchase;
    customers.apply(customers::RecordPurchase{older});
  }
  CHECK(record_again(files.products(), files.customers()) == 2);
  CHECK_FALSE(std::filesystem::exists(files.products() + "-wal"));

  Driver<ProductsPlay> products(files.products());
  CHECK(state_of(products, "both-know-it") == PurchaseState::done);
  CHECK(state_of(products, "recorded-during-the-backup") == PurchaseState::paid);
  CHECK(state_of(products, "nothing-charged") == PurchaseState::reserved);
  CHECK(state_of(products, "only-customers") == PurchaseState::paid);
  CHECK(products.machine.digest() == products.machine.count_digest());
  // It is over in the end, and nobody is asked for money again.
  products.pass(std::chrono::hours(1));
  products.meet_deadlines();
  CHECK(state_of(products, "only-customers") == PurchaseState::paid);
  CHECK(record_again(files.products(), files.customers()) == 0);
}

}  // namespace gavel::shop::rejoined_test
