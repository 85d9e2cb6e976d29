// The knock-down, results that staff enter, and what the ledger shows a cashier.
#include "common/house/sale/proof.hpp"
#include "tests/unit/node/sale/handover_driver.hpp"

namespace gavel::sale {
namespace {

/// Lots 1 to 3 start at 100 euros. Lot 1 is on the desk with a floor bid.
void open_with_floor_bid(Saleroom& room) {
  for (const char* number : {"1", "2", "3"}) room.done(PutLot{lot_from(number, 100), {}});
  room.done(clerk(Call::next));
  room.bid("1", "", 100);
}

EnterResults sold_to(const char* lot, Paddle paddle, Amount price, bool replace = false) {
  return {{{lot, paddle, euros(price).minor}}, "on paper", replace};
}

Story audited_story(Saleroom& room, const std::string& lot) {
  REQUIRE(room.sale.restore(*room.sale.snapshot().joined()));
  auto story = room.question<Story>(AskStory{lot});
  CHECK(verify_lot(story, room.question<Bids>(AskBids{lot}).bids, room.sale.book().terms().steps));
  return story;
}

ledger::BuyerAccount cashiers_view(MovingHouse& house, Paddle paddle) {
  house.winter.done(PassResults{});
  const Bytes ask = wire::encode_as<ledger::OfficeQuestion>(ledger::AskBuyerAccount{"winter", paddle});
  return std::get<ledger::BuyerAccount>(wire::decode_any<ledger::OfficeAnswer>(house.books.query(ask)).value());
}

}  // namespace

TEST_CASE("sale day: a knocked-down lot accepts no bid until the clerk undoes the hammer") {
  Saleroom room;
  open_with_floor_bid(room);
  CHECK(room.ask(KnockDown{"2"}).code == "lot_not_on_desk");
  CHECK(room.ask(KnockDown{"1", 10'000, 0}).code == "bid_arrived");
  room.done(KnockDown{"1", 10'000, 1});
  room.done(KnockDown{"1", 10'000, 1});
  CHECK(room.bid("1", "ann", 110).verdict == Verdict::closed);
  CHECK(room.ask(clerk(Call::going)).code == "paused");
  CHECK(room.ask(clerk(Call::hammer, "1", 0, 9)).code == "unknown_paddle");
  SECTION("sold") {
    CHECK(room.done(clerk(Call::hammer, "1", 0, 2)).lot->calls == 0);
    CHECK(room.lead("1") == Lead{"bob", 100});
    CHECK_FALSE(audited_story(room, "1").outcome->entered);
  }
  SECTION("undone, or resumed by an older desk") {
    room.done(GENERATE(true, false) ? Command(clerk(Call::undo)) : Intervene{"1", Action::resume, {}, "go on"});
    CHECK(room.view("1").calls == 0);
    CHECK(room.view("1").bids == 1);
    CHECK(room.bid("1", "ann", 110).verdict == Verdict::accepted);
  }
}

TEST_CASE("sale day: the new commands wait for their feature level") {
  Saleroom room;
  room.level = 3;
  open_with_floor_bid(room);
  CHECK(std::holds_alternative<Refused>(room.apply(KnockDown{"1"})));
  CHECK(std::holds_alternative<Refused>(room.apply(sold_to("2", 1, 100))));
  CHECK(room.bid("1", "ann", 110).verdict == Verdict::accepted);
}

TEST_CASE("sale day: a corrected lot stays closed, and its proof says that staff entered the result") {
  Saleroom room;
  open_with_floor_bid(room);
  room.done(clerk(Call::hammer, "1", 0, 1));
  CHECK(room.ask(sold_to("1", 2, 120)).code == "lot_already_sold");
  room.events.clear();
  room.done(sold_to("1", 2, 120, true));
  CHECK(std::get<LotNews>(room.events.at(0)).lot.state == State::sold);
  CHECK(room.lead("1") == Lead{"bob", 120});
  CHECK(room.question<Mine>(AskMine{"ann"}).committed == 0);
  CHECK(room.question<Notices>(AskNotices{"ann"}).notices.back().occasion == Occasion::revoked);
  CHECK(room.question<Notices>(AskNotices{"bob"}).notices.back().occasion == Occasion::won);
  CHECK(room.ask(clerk(Call::undo)).code == "undo_outdated");

  Story story = audited_story(room, "1");
  CHECK(story.notes.back().what ==
        "entered by staff: sold to paddle 2 for 120.00 EUR (was sold to paddle 1 for 100.00 EUR)");
  story.outcome->price = 1;
  CHECK_FALSE(verify_lot(story, room.question<Bids>(AskBids{"1"}).bids, winter_sale().steps));
  const Query older_audit{wire::encode_any(Question(AskBids{"1"})), 3, true, true};
  CHECK_THAT(room.answer<Refused>(older_audit).message, Catch::Contains("Upgrade gavel"));

  room.done(Intervene{"1", Action::reopen, room.now + 1min, "disputed"});
  room.pass(1h);
  CHECK(room.lead("1") == Lead{"bob", 100});
  CHECK_FALSE(audited_story(room, "1").outcome->entered);
}

TEST_CASE("sale day: from level 5 on, a result that meets the reserve may be below the start price") {
  Saleroom room;
  room.level = GENERATE(Level{4}, Level{5});
  LotTerms lot = lot_from("1", 100);
  lot.reserve = 7'000;
  room.done(PutLot{lot, {}});
  CHECK(room.ask(sold_to("1", 1, 69)).code == "reserve_not_met");
  CHECK(room.ask(sold_to("1", 1, 70)).code == (room.level == 4 ? "reserve_not_met" : ""));
}

TEST_CASE("sale day: results are entered together or not at all, and reveal no maximum bid") {
  Saleroom room;
  open_with_floor_bid(room);
  room.done(Register{"bob", 30'000});
  room.maximum("3", "cleo", 150);
  const std::vector<std::pair<EnteredResult, std::string>> wrong{{{"9", 1, 20'000}, "unknown_lot"},
                                                                 {{"1", 1, 20'000}, "lot_not_ended"},
                                                                 {{"2", 1, 20'000}, "result_repeated"},
                                                                 {{"3", 9, 20'000}, "unknown_paddle"},
                                                                 {{"3", 4, 20'000}, "own_item"},
                                                                 {{"3", 1, -5}, "amount_invalid"},
                                                                 {{"3", 1, 9'000}, "reserve_not_met"},
                                                                 {{"3", 1, 15'000}, "higher_bid_exists"},
                                                                 {{"3", 2, 20'000}, "bidding_limit_exceeded"}};
  for (const auto& [result, code] : wrong)
    CHECK(room.ask(EnterResults{{{"2", 2, 20'000}, result}, "on paper"}).code == code);
  EnterResults both{{{"2", 2, 20'000}, {"3", 1, 16'000}}, "on paper", false, false, true};
  room.done(both);
  CHECK(room.view("2").state == State::planned);
  both.check_only = false;
  room.done(both);
  room.done(both);
  CHECK(audited_story(room, "3").notes.size() == 1);
  CHECK(room.answer<Bids>(AskBids{"3"}).bids.at(0).amount == 0);
  room.done(sold_to("2", 0, 0, true));
  CHECK(audited_story(room, "2").outcome->state == State::passed);
}

TEST_CASE("sale day: a clerk corrects only recent results of the desk, and overrides nothing") {
  Saleroom room;
  room.put_up(lot_from("7", 100));
  room.bid("7", "ann", 200);
  room.pass(1h);
  room.done(PutLot{lot_from("8", 100), {}});
  room.done(sold_to("8", 1, 100));
  const auto as_clerk = [&room](EnterResults enter, bool force = false) {
    enter.by_clerk = true;
    enter.force = force;
    return room.ask(enter).code;
  };
  CHECK(as_clerk(sold_to("7", 1, 100, true)) == "admin_required");
  CHECK(as_clerk(sold_to("8", 2, 1, true), true) == "admin_required");
  CHECK(as_clerk(sold_to("8", 2, 100, true)).empty());
  room.pass(25h);
  CHECK(as_clerk(sold_to("8", 3, 100, true)) == "admin_required");
  CHECK(room.lead("8") == Lead{"bob", 100});
}

TEST_CASE("sale day: a moved lot and an archived sale accept no result") {
  MovingHouse house;
  house.leave_unsold();
  house.complete(handover::MoveLots{{"1"}, {"spring"}});
  CHECK(house.winter.ask(sold_to("1", 1, 100)).code == "lot_moved");
  house.winter.done(Archive{});
  CHECK(house.winter.ask(sold_to("1", 1, 100)).code == "sale_archived");
}

TEST_CASE("sale day: a cashier sees one buyer's documents, and a correction moves the invoice") {
  MovingHouse house;
  Saleroom& room = house.winter;
  open_with_floor_bid(room);
  room.done(sold_to("2", 1, 200));
  room.done(sold_to("3", 3, 300));
  CHECK(ledger::total_of(cashiers_view(house, 1).drafts.at(0)) == 20'000);
  room.done(IssueInvoices{"ann"});
  room.done(IssueSettlements{});
  CHECK(cashiers_view(house, 1).documents.size() == 1);
  CHECK(cashiers_view(house, 3).documents.empty());
  CHECK(cashiers_view(house, 4).documents.empty());
  const ledger::Document settlement = house.books.store().documents().of_sale("winter").back().document;
  REQUIRE(settlement.kind == ledger::DocumentKind::settlement);
  house.to_ledger(
      wire::encode_as<ledger::Command>(ledger::RecordPayment{.document = settlement.number, .by_clerk = true}));
  CHECK(house.document(settlement.number).payments.empty());

  room.done(sold_to("2", 2, 200, true));
  CHECK(cashiers_view(house, 2).drafts.size() == 1);
  room.done(IssueInvoices{"bob"});
  CHECK(ledger::balance_of(cashiers_view(house, 1).documents.at(0)) == 0);
  CHECK(ledger::balance_of(cashiers_view(house, 2).documents.at(0)) == 20'000);
  room.done(CancelSale{"2", "not paid"});
  CHECK(ledger::balance_of(cashiers_view(house, 2).documents.at(0)) == 0);
  CHECK(audited_story(room, "2").outcome->state == State::passed);
}

TEST_CASE("sale day: only an admin changes a result that is invoiced") {
  MovingHouse house;
  Saleroom& room = house.winter;
  open_with_floor_bid(room);
  room.done(clerk(Call::hammer, "1", 0, 1));
  room.done(sold_to("2", 1, 200));
  room.done(sold_to("3", 3, 300));
  room.done(IssueInvoices{"ann"});
  house.pay("winter-0001");
  REQUIRE(room.sale.restore(*room.sale.snapshot().joined()));
  const auto as_clerk = [&room](auto command) {
    command.by_clerk = true;
    return room.ask(command).code;
  };
  CHECK(as_clerk(sold_to("2", 1, 100, true)) == "admin_required");
  CHECK(as_clerk(sold_to("2", 0, 0, true)) == "admin_required");
  CHECK(as_clerk(clerk(Call::undo)) == "admin_required");
  CHECK(as_clerk(sold_to("3", 3, 200, true)).empty());
  room.done(sold_to("2", 1, 100, true));
}

}  // namespace gavel::sale
