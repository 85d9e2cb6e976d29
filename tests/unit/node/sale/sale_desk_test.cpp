// The desk's commands name what the clerk saw. tests/property/desk_model.cpp plays them with two clerks.
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale {
namespace {

/// Lot 1 starts at 100 euros, has a reserve of 300, and is open.
struct OpenDesk : Saleroom {
  explicit OpenDesk(Level at = kLevel) {
    level = at;
    LotTerms lot = lot_from("1", 100);
    lot.reserve = euros(300).minor;
    done(PutLot{lot, {}});
    done(clerk(Call::next));
  }

  DeskView desk() const { return question<DeskView>(AskDesk{}); }
  Desk undo_as_seen() const { return {.call = Call::undo, .lot = {}, .step = desk().step.value().id}; }
  Desk hammer_as_seen() const { return {.call = Call::hammer, .lot = "1", .leading = desk().leading}; }
  Amount reserve() const { return sale.book().lot(0).terms().reserve / 100; }
};

}  // namespace

TEST_CASE("desk: undo reverses a wrong asking price, but older entries still skip it") {
  const bool is_step = GENERATE(true, false);
  OpenDesk room(level_of(Feature::named_steps) - (is_step ? 0 : 1));
  room.bid("1", "", 580);
  room.bid("1", "", 630);
  room.done(clerk(Call::ask, {}, euros(6'400).minor));
  const LotView after = room.done(clerk(Call::undo)).lot.value();
  CHECK(after.price == euros(is_step ? 630 : 580));
  CHECK(after.enough == euros(is_step ? 640 : 590).minor);
}

TEST_CASE("desk: online bids do not block an undo, and the same undo works only once") {
  OpenDesk room;
  room.bid("1", "", 100);
  room.bid("1", "", 110);
  const Desk undo = room.undo_as_seen();
  room.bid("1", "ann", 120);
  room.bid("1", "bob", 130);
  room.done(undo);
  CHECK(room.ask(undo).code == "undo_outdated");
  CHECK(room.view("1").bids == 3);
}

TEST_CASE("desk: undoing a step that an online bid has ended succeeds once, and keeps every bid") {
  const bool lasts = GENERATE(true, false);
  OpenDesk room(level_of(Feature::lasting_steps) - (lasts ? 0 : 1));
  room.bid("1", "", 100);
  room.done(GENERATE(clerk(Call::going), clerk(Call::ask, {}, euros(105).minor)));
  const ClerkStep shown = room.desk().step.value();
  const Desk undo = room.undo_as_seen();
  room.bid("1", "ann", 110);
  room.bid("1", "bob", 120);
  CHECK((room.desk().step == shown) == lasts);
  CHECK(room.ask(undo).code == (lasts ? "" : "undo_outdated"));
  CHECK(room.ask(undo).code == "undo_outdated");
  CHECK(room.desk().step.value().kind == StepKind::floor_bid);
  CHECK(room.view("1").bids == 3);
  CHECK(room.view("1").enough == euros(130).minor);
}

TEST_CASE("desk: an online bid waits for its lot after the opening is undone") {
  const bool lasts = GENERATE(true, false);
  OpenDesk room(level_of(Feature::lasting_steps) - (lasts ? 0 : 1));
  const Desk undo = room.undo_as_seen();
  room.bid("1", "ann", 300);
  CHECK(room.ask(undo).code == (lasts ? "" : "lot_has_bids"));
  CHECK(room.view("1").state == (lasts ? State::planned : State::open));
  if (lasts) room.done(clerk(Call::next));
  room.done(room.hammer_as_seen());
  CHECK(room.lead("1") == Lead{"ann", 300});
}

TEST_CASE("desk: a delayed Resume ends neither a later pause nor a colleague's hammer") {
  OpenDesk room;
  const std::string lot = GENERATE("", "1");
  const auto pause = [&] {
    room.pass(std::chrono::seconds(1));
    room.done(Intervene{lot, Action::pause, {}, "a dispute"});
    return Intervene{.lot = lot, .action = Action::resume, .until = {}, .reason = "go", .paused = room.desk().paused};
  };
  room.bid("1", "", 300);
  const Intervene first = pause();
  room.done(first);
  const Intervene second = pause();
  CHECK(room.ask(first).code == "edit_conflict");
  room.done(second);
  room.done(KnockDown{.lot = "1"});
  CHECK(room.ask(second).code == "edit_conflict");
  CHECK(room.desk().step.value().kind == StepKind::knock_down);
}

TEST_CASE("desk: two clerks' calls count once, and a correction fails after a colleague's") {
  OpenDesk room;
  room.bid("1", "ann", 300);
  const Desk going{.call = Call::going, .lot = "1", .calls = 0};
  room.done(going);
  CHECK(room.ask(going).code == "edit_conflict");
  CHECK(room.view("1").calls == 1);

  room.done(room.hammer_as_seen());
  const LotView sold = room.view("1");
  const auto correction = [&sold](Amount more) {
    const SeenResult seen{.paddle = sold.leader, .price = sold.price.minor};
    return EnterResults{.results = {{.lot = "1", .paddle = seen.paddle, .price = seen.price + more, .seen = seen}},
                        .reason = "slip",
                        .replace = true};
  };
  room.done(correction(1000));
  CHECK(room.ask(correction(2000)).code == "edit_conflict");
  CHECK(room.view("1").price.minor == sold.price.minor + 1000);
}

TEST_CASE("desk: the hammer falls although the high bidder has raised their maximum bid unseen") {
  OpenDesk room;
  room.maximum("1", "ann", 400);
  const Desk hammer = room.hammer_as_seen();
  room.maximum("1", "ann", 500);
  room.done(hammer);
  CHECK(room.lead("1") == Lead{"ann", 300});
}

TEST_CASE("desk: only an admin's successful hammer lowers the reserve, and undo restores it") {
  OpenDesk room;
  room.bid("1", "bob", 100);
  room.maximum("1", "ann", 200);
  Desk hammer = room.hammer_as_seen();
  hammer.below_reserve = "the seller agrees";
  hammer.by_clerk = true;
  CHECK(room.ask(hammer).code == "admin_required");
  hammer.by_clerk = false;
  hammer.paddle = 3;
  CHECK(room.ask(hammer).code == "wrong_paddle");
  CHECK(room.reserve() == 300);

  hammer.paddle = 0;
  const std::uint64_t edition = room.question<SaleView>(AskSale{}).edition;
  CHECK(room.done(hammer).lot->state == State::sold);
  CHECK(room.lead("1") == Lead{"ann", 110});
  CHECK(room.reserve() == 110);
  CHECK(room.question<SaleView>(AskSale{}).edition > edition);
  CHECK(room.question<Story>(AskStory{"1"}).notes.at(0).reason == "the seller agrees");

  REQUIRE(room.sale.restore(*room.sale.snapshot().joined()));
  CHECK(room.done(room.undo_as_seen()).lot->reserve == Reserve::not_met);
  CHECK(room.reserve() == 300);
}

TEST_CASE("desk: the sale names its last live lot, also a timed one that was reopened at the desk") {
  Saleroom room;
  const auto last_live = [&room] { return room.question<SaleView>(AskSale{}).last_live; };
  room.put_up(lot_from("1", 100));
  room.pass(std::chrono::hours(1));
  CHECK(last_live().empty());
  room.done(Intervene{"1", Action::reopen, {}, "a tie"});
  room.bid("1", "ann", 100);
  room.done(clerk(Call::hammer));
  room.put_up(lot_from("2", 100));
  room.pass(std::chrono::hours(1));
  CHECK(last_live() == "1");
}

}  // namespace gavel::sale
