// A person who is to be deleted stays while the house is selling their lot elsewhere.
#include "tests/unit/node/sale/handover_driver.hpp"

namespace gavel::sale {

TEST_CASE("a consignor's deletion waits while their lot is moving or in the shop", "[handover]") {
  MovingHouse house;
  LotTerms lot = lot_from("1", 100);
  lot.seller = "person:7";
  house.leave_unsold(lot);
  const auto items_of = [&house](std::uint64_t person) {
    const Bytes ask = wire::encode_as<consigned::ShopQuestion>(consigned::AskConsignedItem{{person}});
    return wire::Decoded<products::Answer>(house.market.machine.query(ask)).get_if<products::Items>()->items.size();
  };
  REQUIRE(house.tell(handover::MoveLots{{"1"}, {.price = 100, .lister = "office"}}).empty());
  CHECK(house.winter.question<Obligations>(AskObligations{{7}}).what == "the move of consigned lot 1");
  house.run_jobs();
  CHECK(items_of(7) == 1);
  CHECK(items_of(8) == 0);
  lot.seller = "person:8";
  house.winter.done(PutLot{lot, "wrong consignor"});
  house.run_jobs();
  CHECK(items_of(7) == 0);
  CHECK(items_of(8) == 1);
  house.complete(handover::RecallLot{"1"});
  CHECK(items_of(8) == 0);
}

}  // namespace gavel::sale
