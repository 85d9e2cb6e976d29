// Replies are hashed into replica digests, so the shop words them as 1.0.0 did until its groups reach level 3.
#include "tests/unit/node/shop/shop_driver.hpp"

namespace gavel::shop {
namespace {

template <class Play>
struct WordedShop : Driver<Play> {
  void refuses(const typename Play::Command& command, const char* released, const char* current) {
    CHECK(this->refused(command).message == (this->level < 3 ? released : current));
  }
};

}  // namespace

TEST_CASE("purchases are refused in the words of 1.0.0 below level 3, and in the new words from then on") {
  using namespace products;
  WordedShop<ProductsPlay> shop;
  shop.level = GENERATE(2U, 3U);
  shop.apply(RegisterItem{{"selma", {}}, "A lamp", "Lamps", {}, products::Condition::used, eur(2500), 3});
  shop.refuses(Buy{{"selma", {}}, "key-00001", {{1, 1, eur(2500)}}},
               "item 1 (A lamp) is your own: nobody buys from themselves",
               "cannot buy item 1 (A lamp): it is your own item");
  shop.refuses(Buy{{"ada", {}}, "key-00001", {{1, 4, eur(2500)}}}, "of item 1 (A lamp) 3 are left, not 4",
               "not enough stock of item 1 (A lamp): you requested 4, but the seller has 3");
  shop.refuses(ChangeUnits{{"selma", {}}, 1, -9},
               "units: item 1 has 3, and 0 to 1000000 are allowed: a difference of -9 is too much",
               "units: cannot change the stock of item 1 by -9; it has 3, and the result must be 0 to 1000000");
  shop.refuses(ChangeUnits{{"ada", {}}, 1, 1}, "item 1 is not yours to change",
               "cannot change item 1: it belongs to another seller");
}

TEST_CASE("accounts are refused in the words of the group's level") {
  using namespace customers;
  WordedShop<CustomersPlay> shop;
  shop.level = GENERATE(2U, 3U);
  shop.apply(CreateAccount{"ada", {"hash"}});
  shop.refuses(CreateAccount{"ada", {"hash"}}, "there is an account 'ada' already",
               "account 'ada' already exists; choose another name, or log in");
  shop.refuses(SaveCart{{"ada", {}}},
               "you are not logged in: a session ends with the log-out or after 5 minutes of silence",
               "you are not logged in: your login was revoked, has expired, or was unused for 5 minutes; log in again");
}

}  // namespace gavel::shop
