// An object that is imported or copied into another sale is still for sale in one place.
#include "node/house/sale/parties.hpp"
#include "tests/unit/node/sale/handover_driver.hpp"

namespace gavel::sale {
namespace {

Import import_of_lamp(const std::string& number, bool is_copy = false) {
  return {.lots = {lot_from(number, 80)}, .last = true, .reason = {}, .copies_sale = is_copy};
}

}  // namespace

TEST_CASE("importing an unsold lot again takes it from its earlier sale", "[handover]") {
  MovingHouse house;
  house.leave_unsold();
  house.spring.done(import_of_lamp("40"));
  house.run_jobs(GENERATE(1, 2, 3));
  house.run_jobs();
  house.repeat_everything();
  CHECK_FALSE(MovingHouse::reopens(house.winter));
  REQUIRE(house.spring.sale.book().size() == 1);
  LotTerms expected = lot_from("40", 80);
  expected.billing.tax_treatment = "margin";
  CHECK(house.spring.sale.book().lot(0).terms() == expected);
  house.complete(handover::RecallLot{"1"});
  CHECK(house.spring.view("40").state == State::withdrawn);
  CHECK(MovingHouse::reopens(house.winter));
}

TEST_CASE("an import leaves a lot alone that may be another object", "[handover]") {
  MovingHouse house;
  LotTerms earlier = lot_from("1", 100);
  SECTION("it is still planned") { house.winter.done(PutLot{earlier, {}}); }
  SECTION("it has another seller") {
    earlier.seller = "miller";
    house.leave_unsold(earlier);
  }
  SECTION("there are two of them") {
    for (const char* number : {"1", "2"}) house.leave_unsold(lot_from(number, 100));
  }
  house.spring.done(import_of_lamp("40"));
  house.run_jobs();
  CHECK(house.winter.sale.book().record().moves.departures.empty());
  CHECK(house.spring.view("40").state == State::planned);
}

TEST_CASE("an older web server's copy takes a planned lot, but gives it to no namesake of its seller", "[handover]") {
  MovingHouse house;
  house.winter.done(PutLot{lot_from("1", 100), {}});
  Import copy = import_of_lamp("1", true);
  copy.seller_accounts = std::vector{SellerAccount{0, 9}};
  house.spring.done(copy);
  house.run_jobs();
  CHECK(house.winter.view("1").state == State::withdrawn);
  CHECK(house.spring.view("1").state == State::planned);
  const SaleBook& target = house.spring.sale.book();
  CHECK(seller_key(target, target.lot(0).terms().seller) == PartyKey::of_name("winter/selma"));
}

TEST_CASE("an older web server's copy of a lot that is in the shop is withdrawn", "[handover]") {
  MovingHouse house;
  house.leave_unsold();
  house.complete(handover::MoveLots{{"1"}, {.price = 100, .lister = "office"}});
  house.spring.done(import_of_lamp("1", true));
  house.run_jobs();
  CHECK(house.spring.view("1").state == State::withdrawn);
  CHECK(house.item(1).units == 1);
}

}  // namespace gavel::sale
