// The gateway's decision on parties, on whole nodes in virtual time.
#include "tests/property/access_house.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::access {

TEST_CASE("gateways with and without a replica of the accounts choose the same parties, whatever a client claims") {
  GuardedHouse house(8);
  house.account("ann");
  house.account("bob");
  house.tell(house.ops, kDirectoryGroup, directory::AddSale{wire::encode(sale::winter_sale())});
  house.world.run(2s);
  const auto ask = [&house](GroupId group, Bytes question) {
    return house.world.call(1, house.ops.routing_id, {0, group, wire::CallKind::query, {}, {}, std::move(question)});
  };
  const Bytes list_sales = wire::encode_any(directory::Question(directory::AskSales{}));
  const GroupId winter = GuardedHouse::reply<directory::Sales>(ask(kDirectoryGroup, list_sales)).sales.at(0).group;
  for (const auto& [node, name] : {std::pair(1U, "ann"), {1U, "cleo"}, {8U, "bob"}, {8U, "dora"}}) {
    Visitor staff = house.visit(node, 'o');
    GuardedHouse::reply<sale::Done>(
        house.tell(staff, winter, sale::Register{.bidder = name, .identified = {PartyKey::of_person(9)}}));
  }
  house.account("eve");
  house.account("gus");
  house.world.run(1s);
  for (const auto& [node, names] : {std::pair(1U, std::array{"eve", "flo"}), {8U, {"gus", "hal"}}}) {
    Visitor staff = house.visit(node, 'o');
    sale::RegisterBidders batch;
    for (const char* name : names) batch.rows.push_back({.bidder = name, .identified = {PartyKey::of_person(9)}});
    CHECK(GuardedHouse::reply<sale::Done>(house.tell(staff, winter, batch)).remaining == 0);
  }
  const auto page =
      GuardedHouse::reply<sale::Parties>(ask(winter, wire::encode_any(sale::Question(sale::AskParties{}))));
  std::string keys;
  for (const SaleParty& party : page.parties) keys += party.key.text() + ' ';
  CHECK(keys == "account:ann name:cleo account:bob name:dora account:eve name:flo account:gus name:hal ");
}

}  // namespace gavel::access
