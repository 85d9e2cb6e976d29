// An object is for sale in one place, and its owner receives the proceeds.
#include "common/house/sale/proof.hpp"
#include "tests/unit/client/photo/photo_fixtures.hpp"
#include "tests/unit/node/sale/handover_driver.hpp"

namespace gavel::sale {
namespace {

using handover::MoveState;
using handover::RecallLot;

const handover::MoveLots kToSpring{{"1"}, {"spring"}};
const handover::MoveLots kToShop{{"1"}, {.price = 1000'00, .lister = "office"}};

}  // namespace

TEST_CASE("a lot arrives once with its consignor, tax treatment and pictures, wherever the leader dies", "[handover]") {
  MovingHouse house;
  LotTerms lot = lot_from("1", 100);
  const Bytes picture(kPicturePiece + 1, 'p');
  lot.description.assign(kMaxDescription, 'd');
  lot.picture = "lamp.jpg";
  lot.picture_hash = hash_of(picture);
  house.winter.done(PutPicture{lot.picture_hash, kPicturePiece + 1, 0, picture});
  house.leave_unsold(lot);
  for (std::size_t count = 0; count < kMaxPhotos;) {
    Photos part;
    while (part.size() < kMaxPhotosInCommand) part.push_back(photo_named(std::to_string(count++)));
    house.winter.done(SetPhotos{"1", part, true, {}, receipts_for(part, house.winter.now + 1min)});
  }
  const Photos& photos = house.winter.sale.book().galleries().of(0);
  REQUIRE(house.tell(kToSpring).empty());
  house.run_jobs(GENERATE(1, 3, 5, 7));
  CHECK_FALSE(MovingHouse::reopens(house.winter));
  house.run_jobs();
  for (const auto& step : house.sent) CHECK(step.body.size() <= wire::kMaxRequestBytes);
  house.repeat_everything();

  const SaleBook& target = house.spring.sale.book();
  lot.billing.tax_treatment = "margin";
  REQUIRE(target.size() == 1);
  CHECK(target.lot(0).terms() == lot);
  CHECK(target.galleries().of(0) == photos);
  CHECK(target.pictures().find(lot.picture_hash) == picture);
  CHECK_THAT(house.tell(kToShop), Catch::Contains("has moved to sale spring"));
  CHECK_THAT(house.tell(handover::MoveLots{{"1"}, {"spring", "7"}}), Catch::Contains("gavel lot recall"));
  house.complete(kToShop, MovingHouse::kSpring);
  CHECK(house.market.ask<products::ItemPhotos>(products::AskItemPhotos{{1}}).items.at(0).photos == photos);
  CHECK(house.market.ask<products::Listings>(products::AskListings{{1}}).listings.at(0).description == lot.description);
  house.complete(RecallLot{"1"});
  CHECK_THAT(house.last_move().reason, Catch::Contains("moved on to the shop"));
}

TEST_CASE("only the target's decision frees a lot, and a late delivery cannot undo a recall", "[handover]") {
  MovingHouse house;
  house.leave_unsold();
  house.spring_is_down = true;
  house.complete(kToSpring);
  house.complete(RecallLot{"1"});
  house.winter.pass(2400h);
  house.market.pass(2400h);
  house.run_jobs();
  CHECK_FALSE(MovingHouse::reopens(house.winter));
  CHECK_THAT(house.winter.refusal(Archive{true}), Catch::Contains("waiting for a response from sale spring"));
  house.spring_is_down = false;
  house.run_jobs();
  house.repeat_everything();
  CHECK(house.spring.sale.book().size() == 0);
  CHECK(MovingHouse::reopens(house.winter));
}

TEST_CASE("a refused lot returns to its place in the schedule", "[handover]") {
  MovingHouse house;
  house.winter.done(PutLot{lot_from("1", 100), {}});
  house.winter.done(Schedule{house.winter.now + 1h, house.winter.now + 2h, {}});
  REQUIRE(house.tell(kToSpring).empty());
  CHECK(house.winter.maximum("1", "ann", 200).verdict == Verdict::withdrawn);
  SECTION("its number is taken") { house.spring.done(PutLot{lot_from("01", 5), {}}); }
  SECTION("the target is archived meanwhile") { house.spring.done(Archive{}); }
  SECTION("the target no longer runs") {
    house.metadata.sales["spring"].archived = house.spring.now;
    house.spring_is_down = true;
  }
  house.run_jobs();
  CHECK(house.last_move().state == MoveState::refused);
  REQUIRE(house.winter.sale.restore(*house.winter.sale.snapshot().joined()));
  house.winter.pass(1h);
  CHECK(house.winter.bid("1", "ann", 100).verdict == Verdict::accepted);
}

TEST_CASE("a lot that a bidder has or may get neither moves nor returns, until its sale is cancelled", "[handover]") {
  MovingHouse house;
  house.winter.put_up(lot_from("1", 100));
  house.winter.bid("1", "ann", 100);
  CHECK_THAT(house.tell(kToSpring), Catch::Contains("is open"));
  house.winter.pass(1h);
  CHECK_THAT(house.tell(kToSpring), Catch::Contains("is sold"));
  house.winter.done(CancelSale{"1", "not paid"});
  house.complete(kToSpring);
  CHECK_THAT(house.winter.refusal(VoidBid{"1", 1, "a slip"}), Catch::Contains("has moved"));
  house.spring.maximum("1", "bob", 200);
  house.complete(RecallLot{"1"});
  CHECK(house.last_move().state == MoveState::moved);
  house.spring.done(Intervene{"1", Action::withdraw, {}, "recalled"});
  house.complete(RecallLot{"1"});
  CHECK_FALSE(MovingHouse::reopens(house.spring));
  CHECK(MovingHouse::reopens(house.winter));
}

TEST_CASE("the clerk cannot undo the pass of a lot that has moved", "[handover]") {
  MovingHouse house;
  house.winter.done(PutLot{lot_from("1", 100), {}});
  house.winter.done(clerk(Call::next));
  house.winter.done(clerk(Call::pass));
  house.complete(kToShop);
  CHECK(house.winter.refusal(clerk(Call::undo)) == "there is nothing to undo");
}

TEST_CASE("a restored source does not bill a lot that has left it, even if the target no longer runs", "[handover]") {
  MovingHouse house;
  house.winter.put_up(lot_from("1", 100));
  house.winter.bid("1", "ann", 100);
  house.winter.pass(1h);
  const Bytes backup = *house.winter.sale.snapshot().joined();
  house.winter.done(CancelSale{"1", "not paid"});
  house.complete(kToSpring);
  house.spring_is_down = true;
  house.restore(house.winter, backup);
  CHECK_THAT(house.tell(kToShop), Catch::Contains("was restored"));
  CHECK(house.winter.done(IssueInvoices{}).invoice == 0);
  CHECK(house.winter.view("1").state == State::withdrawn);
  CHECK_FALSE(MovingHouse::reopens(house.winter));
}

TEST_CASE("a restored target gets a lost lot again, and gives up one that was recalled", "[handover]") {
  MovingHouse house;
  house.leave_unsold();
  const Bytes empty = *house.spring.sale.snapshot().joined();
  house.complete(kToSpring);
  house.restore(house.spring, empty);
  house.complete(kToSpring);
  REQUIRE(house.spring.view("1").state == State::planned);
  const Bytes with_lot = *house.spring.sale.snapshot().joined();
  house.complete(RecallLot{"1"});
  house.restore(house.spring, with_lot);
  house.run_jobs();
  CHECK(house.spring.view("1").state == State::withdrawn);
  CHECK_FALSE(MovingHouse::reopens(house.spring));
}

TEST_CASE("a recall that waits for a target's restore does not cancel the bids there", "[handover]") {
  MovingHouse house;
  house.leave_unsold();
  house.complete(kToSpring);
  house.spring.maximum("1", "bob", 200);
  house.spring_is_down = true;
  house.complete(RecallLot{"1"});
  house.restore(house.spring, *house.spring.sale.snapshot().joined());
  house.spring_is_down = false;
  house.run_jobs();
  CHECK(house.spring.sale.book().lot(0).size() == 1);
  CHECK(house.last_move().state == MoveState::moved);
}

TEST_CASE("a lot that moved during a backup is in one sale after the cluster is restored", "[handover]") {
  MovingHouse before;
  before.leave_unsold();
  MovingHouse house;
  house.restore(house.winter, *before.winter.sale.snapshot().joined());
  house.winter.now = before.winter.now;
  before.complete(kToSpring);
  house.restore(house.spring, *before.spring.sale.snapshot().joined());
  house.run_jobs();
  CHECK_FALSE(MovingHouse::reopens(house.winter));
  CHECK(house.spring.view("1").state == State::planned);
}

TEST_CASE("the shop sells a lot once under its tax treatment, and its consignor is settled", "[handover]") {
  MovingHouse house;
  house.leave_unsold();
  SECTION("from a running sale") { house.complete(kToShop); }
  SECTION("from an archived sale") {
    house.winter.done(Archive{});
    house.complete(kToShop);
  }
  SECTION("listed by an older client, before or after the upgrade") {
    house.market.level = GENERATE(3U, kLevel);
    house.market.apply(products::ListLot{MovingHouse::admin(), "winter", "1", "A lamp", "", "Lamps", euros(1000)});
    if (std::exchange(house.market.level, kLevel) == kLevel) house.market.refused(house.order({1}));
    house.run_jobs();
  }
  house.buy({1});
  CHECK(house.document("SHOP-0001").document.lines.at(0).treatment.name == "margin");
  CHECK(house.summary().income == 0);
  house.market.refused(products::ChangeUnits{MovingHouse::admin(), 1, 1});
  house.complete(RecallLot{"1"});
  CHECK(house.last_move().state == MoveState::moved);
  house.settle_shop();
  house.settle_shop();
  house.repeat_everything();
  CHECK(house.document("SHOP-S0001").document.party.account == "selma");
  CHECK(house.summary().owed_to_consignors == 900'00);
  CHECK(house.summary().income == 100'00);
  CHECK(house.books.digest() == house.books.count_digest());
  CHECK(house.market.machine.digest() == house.market.machine.count_digest());
}

TEST_CASE("an older client cannot put a lot in the shop that has moved to another sale", "[handover]") {
  MovingHouse house;
  house.leave_unsold();
  house.complete(kToSpring);
  house.market.apply(products::ListLot{MovingHouse::admin(), "winter", "1", "A lamp", "", "Lamps", euros(1000)});
  house.run_jobs();
  house.market.refused(products::EditItem{.by = MovingHouse::admin(), .item = 1, .listed = true});
  CHECK(house.item(1).units == 0);
}

TEST_CASE("a corrected consignor and an agreed commission follow a lot into the shop", "[handover]") {
  MovingHouse house;
  house.leave_unsold();
  house.complete(kToShop);
  house.buy({1});
  LotTerms lot = lot_from("1", 100);
  lot.seller = "person:7";
  house.winter.done(PutLot{lot, "wrong consignor"});
  house.run_jobs();
  house.in_office(ledger::PutAgreement{{"winter", 0, {7, "person:7"}, {}, Bands{{0, 5'000}}}});
  const wire::Decoded<ledger::Reply> unpaid(
      house.deliver({ServiceKind::ledger, wire::encode_as<ledger::Command>(ledger::CheckUnpaid{{7}})}));
  CHECK(unpaid.get_if<ledger::Unpaid>()->what == "the settlement of shop purchase 1");
  house.settle_shop();
  CHECK(house.document("SHOP-S0001").document.party.key == PartyKey::of_person(7));
  CHECK(ledger::balance_of(house.document("SHOP-S0001")) == 950'00);
}

TEST_CASE("a seller is owed their sales since the upgrade, and the house keeps its own", "[handover]") {
  MovingHouse house;
  house.market.level = 3;
  house.add_item({"sue", {}}, 119);
  house.add_item({"office", {}}, 238);
  house.buy({1, 2});
  CHECK(house.summary().income == 300'00);
  house.market.level = kLevel;
  house.buy({1, 2});
  house.settle_shop();
  CHECK(house.summary().income == 500'00);
  CHECK(house.summary().owed_to_consignors == 100'00);
  CHECK(house.document("SHOP-S0001").document.party.key == PartyKey::of_account("sue"));
  const auto listed = house.market.ask<products::Purchases>(products::AskSalesForOthers{}).purchases;
  CHECK(listed.at(1).total == euros(119));
}

TEST_CASE("a refund credits the invoice, corrects the settlement and frees the lot", "[handover]") {
  MovingHouse house;
  house.leave_unsold();
  house.complete(kToShop);
  house.add_item({"sue", {}}, 119);
  const std::string payment = house.buy({1, 2});
  house.settle_shop();
  house.refund(payment, 1000'00);
  CHECK(ledger::balance_of(house.document("SHOP-0001")) == 0);
  CHECK(house.summary().owed_to_consignors == 100'00);
  house.complete(RecallLot{"1"});
  house.market.refused(products::EditItem{.by = MovingHouse::admin(), .item = 1, .listed = true});
  CHECK(MovingHouse::reopens(house.winter));
  for (const Amount part : {33'33, 1, 85'66}) house.refund(payment, part);
  const ledger::Summary sum = house.summary();
  CHECK(std::vector{sum.buyers_owe, sum.income, sum.tax, sum.unsettled, sum.owed_to_consignors} ==
        std::vector<Amount>(5));
}

TEST_CASE("a credit note by staff is not repeated by its refund, and lowers the seller's next payout", "[handover]") {
  MovingHouse house;
  house.add_item(MovingHouse::admin(), 119);
  house.add_item({"sue", {}}, 119);
  const std::string payment = house.buy({1, 2});
  house.settle_shop();
  house.pay("SHOP-S0001");
  house.in_office(ledger::CorrectDocument{"SHOP-0001", {"2"}, 59'50, "scratched"});
  house.refund(payment, 59'50);
  CHECK(house.document("SHOP-0001").credited == 59'50);
  CHECK(house.summary().buyers_owe == 0);
  house.buy({2});
  house.settle_shop();
  CHECK(ledger::balance_of(house.document("SHOP-S0001")) == 0);
  CHECK(ledger::balance_of(house.document("SHOP-S0003")) == 50'00);
  CHECK(house.summary().income == 100'00);
}

TEST_CASE("admins manage all items and orders, and a former admin manages none of the house's", "[handover]") {
  MovingHouse house;
  const shop::Caller former{"former", {}};
  const shop::Caller admin = MovingHouse::admin();
  house.add_item(MovingHouse::admin("former"), 10);
  house.add_item({"sue", {}}, 10);
  house.buy({1, 2});
  auto& market = house.market;
  CHECK(market.ask<products::Deliveries>(products::AskDeliveries{former, {1}}).deliveries.empty());
  CHECK(market.ask<products::Purchases>(products::AskSales{former}).purchases.empty());
  CHECK(market.ask<products::Items>(products::AskManagedItems{former}).items.empty());
  market.refused(products::ChangePrice{former, 1, euros(1)});
  market.refused(products::MarkShipped{former, 1});

  CHECK(market.ask<products::Items>(products::AskManagedItems{admin}).items.size() == 2);
  CHECK(market.expect<products::ItemNow>(products::ChangePrice{admin, 2, euros(9)}).item.price == euros(9));
  const auto delivery = [&] {
    return market.ask<products::Deliveries>(products::AskDeliveries{admin, {1}}).deliveries.at(0);
  };
  CHECK(delivery().recipient.value().address.street == "Road 2");
  market.apply(products::MarkShipped{admin, 1});
  CHECK(delivery().shipments.size() == 1);
  market.apply(products::MarkShipped{admin, 1, {}, "sue"});
  CHECK(delivery().shipments.size() == 2);
}

TEST_CASE("archiving waits for the consignors, and later payments show in the sale's invoices", "[handover]") {
  MovingHouse house;
  house.winter.put_up(lot_from("1", 100));
  house.winter.bid("1", "ann", 100);
  house.winter.pass(1h);
  house.winter.done(IssueInvoices{});
  const bool pays_first = GENERATE(false, true);
  if (pays_first) {
    house.pay("winter-0001");
    CHECK_THAT(house.winter.refusal(Archive{}), Catch::Contains("consignors are not settled"));
  }
  house.winter.done(Archive{true});
  if (!pays_first) house.pay("winter-0001");
  CHECK(house.winter.question<Invoices>(AskInvoices{}).invoices.at(0).payments.size() == 1);
}

TEST_CASE("one command gives each lot its own new number, and a repetition moves nothing twice", "[handover]") {
  MovingHouse house;
  for (const char* number : {"1", "2"}) house.leave_unsold(lot_from(number, number[0] == '1' ? 100 : 200));
  using Numbers = std::vector<std::string>;
  for (const Numbers& invalid : {Numbers{"7"}, Numbers{"7", ""}, Numbers{"7", "8", "9"}})
    CHECK_THAT(house.tell(handover::MoveLots{{"2", "1"}, {"spring"}, {}, invalid}), Catch::Contains("each lot one"));
  const handover::MoveLots command{{"2", "1"}, {"spring"}, {}, {"7", "8"}};
  house.complete(command);
  house.complete(command);
  CHECK_THAT(house.tell(handover::MoveLots{{"2", "1"}, {"spring"}, {}, {"9", "10"}}), Catch::Contains("lot recall"));
  const SaleBook& target = house.spring.sale.book();
  REQUIRE(target.size() == 2);
  CHECK(target.lot(target.find("7").value()).terms().start_price == euros(200));
  CHECK(target.lot(target.find("8").value()).terms().start_price == euros(100));
}

TEST_CASE("a moved lot's typed seller stays apart from a namesake in the target", "[handover]") {
  MovingHouse house;
  house.spring.done(PutLot{lot_from("9", 100), {}});
  for (const char* number : {"1", "2"}) house.leave_unsold(lot_from(number, 100));
  house.complete(handover::MoveLots{{"1", "2"}, {"spring"}});
  house.spring.put_up(lot_from("9", 100));
  for (const char* number : {"1", "2", "9"}) house.spring.bid(number, "ann", 100);
  house.spring.pass(1h);
  house.spring.done(IssueInvoices{});
  house.spring.done(IssueSettlements{});
  CHECK(ledger::balance_of(house.document("spring-S0001")) == 180'00);
  CHECK(ledger::balance_of(house.document("spring-S0002")) == 90'00);
}

TEST_CASE("a settlement of the shop follows the match of its seller, also in an archived sale", "[handover]") {
  MovingHouse house;
  house.leave_unsold();
  house.complete(kToShop);
  house.buy({1});
  house.settle_shop();
  if (GENERATE(false, true)) {
    house.winter.done(Archive{});
    house.to_ledger(wire::encode_as<ledger::Command>(ledger::ConfirmRecipient{"winter", 0, "selma", 7}));
  } else {
    house.winter.done(ConfirmParty{0, "selma", 7, {}, {PartyKey::of_person(7), {7}}});
    house.run_jobs();
  }
  CHECK(house.document("SHOP-S0001").document.party.key == PartyKey::of_person(7));
}

TEST_CASE("a late message from an earlier restore does not lock a sale out of the ledger", "[handover]") {
  MovingHouse house;
  house.leave_unsold();
  house.restore(house.winter, *house.winter.sale.snapshot().joined());
  house.run_jobs();
  house.deliver(
      {ServiceKind::ledger, wire::encode_as<consigned::Command>(consigned::ReadMoves{"winter", "R0", {}, GroupId{9}})});
  house.complete(kToSpring);
  CHECK(house.last_move().state == MoveState::moved);
}

}  // namespace gavel::sale
