#include "common/house/sale/proof.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale {

using std::chrono::minutes;
using std::chrono::seconds;

TEST_CASE("after the first bid what was bid on is fixed, and the reserve may only fall") {
  Saleroom room;
  auto lot = lot_from("1", 100);
  lot.reserve = 50'000;
  room.put_up(lot);
  room.bid("1", "ann", 400);
  auto other = lot;
  other.start_price = euros(50);
  CHECK(room.refusal(PutLot{other, "a slip"}) ==
        "lot 1 has bids: you cannot change its kind, start price, currency or bid increments; withdraw it and add a "
        "new lot");
  other = lot;
  other.reserve = 60'000;
  CHECK(room.refusal(PutLot{other, "a slip"}) == "lot 1 has bids: you can lower its reserve, but not raise it");
  other.reserve = 30'000;
  CHECK(room.refusal(PutLot{other, ""}) ==
        "a reason is required; give one line of at most 256 bytes, which will be public");
  room.events.clear();
  CHECK(room.done(PutLot{other, "the seller agrees"}).lot->reserve == Reserve::met);
  REQUIRE(room.events.size() == 2);
  CHECK(std::get<LotNews>(room.events[0]).note->reason == "the seller agrees");
  CHECK(std::get<SaleNews>(room.events[1]).note.what == "catalogue changed");
}

TEST_CASE("the ends of a sale are staggered in the order of its lots") {
  Saleroom room;
  for (const char* number : {"10", "9", "9A"}) room.done(PutLot{lot_from(number, 100), {}});
  const auto start = room.now + minutes(1);
  room.done(Schedule{start, start + minutes(10), minutes(1)});
  CHECK(room.view("9").end == start + minutes(10));
  CHECK(room.view("9A").end == start + minutes(11));
  CHECK(room.view("10").end == start + minutes(12));
  CHECK(room.bid("9", "ann", 100).verdict == Verdict::not_open);
  CHECK(room.sale.next_deadline() == start);

  SECTION("bids that were left before count when it opens, and show then") {
    const auto before = room.view("9");
    CHECK(room.maximum("9", "ann", 300).verdict == Verdict::accepted);
    CHECK(room.maximum("9", "bob", 200).verdict == Verdict::accepted);
    CHECK(room.view("9") == before);
    room.pass(minutes(1));
    CHECK(room.lead("9") == Lead{"ann", 210});
  }
  SECTION("a sale that pauses loses no time") {
    room.pass(minutes(2));
    room.done(Intervene{{}, Action::pause, {}, "the power is out"});
    CHECK_FALSE(room.sale.next_deadline());
    room.pass(minutes(60));
    CHECK(room.bid("9", "ann", 100).verdict == Verdict::paused);
    room.done(Intervene{{}, Action::resume, {}, "it is back"});
    CHECK(room.view("9").end == start + minutes(70));
    CHECK(room.bid("9", "ann", 100).verdict == Verdict::accepted);
  }
}

TEST_CASE("a lot is offered to the next bidder at that bidder's own highest bid") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  room.maximum("1", "cleo", 150);
  room.maximum("1", "bob", 200);
  room.maximum("1", "ann", 500);
  room.pass(minutes(20));
  CHECK(room.lead("1") == Lead{"ann", 210});
  const Intervene next{"1", Action::offer_next, room.now + minutes(60), "the buyer does not pay"};
  room.done(next);
  CHECK(room.view("1").offered_to == 2);
  CHECK(room.view("1").price == euros(200));
  CHECK(room.refusal(Respond{"1", "cleo", true}) == "the lot is not offered to 'cleo'");
  SECTION("who takes it") {
    room.done(Respond{"1", "bob", true});
    CHECK(room.view("1").state == State::sold);
    CHECK(room.lead("1") == Lead{"bob", 200});
  }
  SECTION("or lets the time pass, and the next one is asked") {
    room.pass(minutes(60));
    CHECK(room.view("1").offered_to == 0);
    auto again = next;
    again.until = room.now + minutes(60);
    room.done(again);
    room.done(Respond{"1", "cleo", false});
    CHECK(room.refusal(again) == "cannot offer the lot: no other bidder is left to offer it to");
    CHECK(room.view("1").state == State::passed);
  }
}

TEST_CASE("a lot below its reserve can be offered to who led, and stays sold whatever is corrected") {
  Saleroom room;
  auto lot = lot_from("1", 100);
  lot.reserve = 50'000;
  room.put_up(lot);
  room.bid("1", "bob", 120);
  room.bid("1", "ann", 200);
  room.pass(minutes(20));
  CHECK(room.view("1").state == State::passed);
  room.done(Intervene{"1", Action::offer_next, room.now + minutes(60), "the seller agrees"});
  room.done(Respond{"1", "ann", true});
  CHECK(room.lead("1") == Lead{"ann", 200});
  CHECK(room.refusal(VoidBid{"1", 1, "a slip"}) ==
        "cannot void the bid: the lot has been offered to another bidder; reopen the lot first");
  const auto held = verify_lot(room.question<Story>(AskStory{"1"}), room.question<Bids>(AskBids{"1", 1, kMaxPage}).bids,
                               winter_sale().steps);
  CHECK(held.has_value());
}

TEST_CASE("a lot that was withdrawn or sold can be opened again") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  room.bid("1", "ann", 100);
  room.done(Intervene{"1", Action::end, {}, "the last train"});
  CHECK(room.view("1").state == State::sold);
  room.done(Intervene{"1", Action::reopen, room.now + minutes(5), "a bidder was cut off"});
  CHECK(room.lead("1") == Lead{"ann", 100});
  CHECK(room.bid("1", "bob", 110).verdict == Verdict::accepted);
  room.done(Intervene{"1", Action::withdraw, {}, "not genuine"});
  CHECK(room.bid("1", "ann", 120).verdict == Verdict::withdrawn);
  room.done(Intervene{"1", Action::reopen, room.now + minutes(5), "genuine after all"});
  CHECK(room.view("1").leader == 0);
  CHECK(room.view("1").enough == 10'000);
}

TEST_CASE("a bidder sees the own lots, and the house all bidders and the terms") {
  Saleroom room;
  for (const char* number : {"1", "2", "3"}) room.done(PutLot{lot_from(number, 100), {}});
  room.done(Schedule{room.now, room.now + minutes(10), minutes(1)});
  room.done(Register{"ann", 200'000});
  room.maximum("1", "ann", 300);
  room.maximum("2", "ann", 200);
  room.bid("2", "bob", 250);
  const auto mine = room.question<Mine>(AskMine{"ann", 0});
  CHECK(mine.paddle == 1);
  CHECK(mine.limit == 200'000);
  CHECK(mine.committed == 30'000);
  REQUIRE(mine.lots.size() == 2);
  CHECK(mine.lots[0].fate == Fate::leads);
  CHECK(mine.lots[0].highest == 30'000);
  CHECK(mine.lots[1].fate == Fate::outbid);
  room.pass(minutes(10));
  CHECK(room.question<Mine>(AskMine{"ann", 0}).lots[0].fate == Fate::won);
  CHECK(room.question<Mine>(AskMine{"ann", 0}).committed == 10'000);
  CHECK(room.question<Mine>(AskMine{"eve", 0}).paddle == 0);
  const auto bidders = room.question<Bidders>(AskBidders{2});
  CHECK(bidders.total == 4);
  REQUIRE(bidders.bidders.size() == 3);
  CHECK(bidders.bidders[0].name == "bob");
  CHECK(room.question<Catalogue>(AskCatalogue{"1", true}).lots.at(0).terms == lot_from("1", 100));
}

TEST_CASE("the clerk sells lot after lot, with bids from the floor and from afar in one order") {
  Saleroom room;
  for (const char* number : {"2", "1", "3"}) room.done(PutLot{lot_from(number, 100), {}});
  room.done(Schedule{});
  room.maximum("1", "ann", 130);
  CHECK(room.done(clerk(Call::next)).lot->number == "1");
  CHECK(room.lead("1") == Lead{"ann", 100});
  CHECK(room.refusal(clerk(Call::next)) == "lot 1 is still on the desk; sell or pass it first");
  room.done(clerk(Call::ask, {}, 12'500));
  CHECK(room.bid("1", "", 120).verdict == Verdict::below_increment);
  CHECK(room.bid("1", "", 125).verdict == Verdict::outbid);
  CHECK(room.lead("1") == Lead{"ann", 130});
  CHECK(room.done(clerk(Call::going)).lot->calls == 1);
  CHECK(room.bid("1", "", 140).lot->calls == 0);
  CHECK(room.refusal(clerk(Call::hammer)) == "the high bid came from the floor; enter the buyer's paddle number");
  CHECK(room.refusal(clerk(Call::hammer, {}, 0, 4)) == "the seller cannot buy the lot");
  room.done(clerk(Call::hammer, {}, 0, 3));
  CHECK(room.lead("1") == Lead{"cleo", 140});

  SECTION("and undoes it step by step") {
    CHECK(room.done(clerk(Call::next)).lot->number == "2");
    CHECK(room.done(clerk(Call::undo)).lot->state == State::planned);
    CHECK(room.done(clerk(Call::undo)).lot->state == State::open);
    CHECK(room.done(clerk(Call::undo)).lot->number == "1");  // the bid of 140
    CHECK(room.lead("1") == Lead{"ann", 130});
    room.done(clerk(Call::hammer));
    CHECK(room.lead("1") == Lead{"ann", 130});
  }
  SECTION("or passes one") {
    room.done(clerk(Call::next, "3"));
    room.bid("3", "ann", 100);
    room.done(clerk(Call::pass));
    CHECK(room.view("3").state == State::passed);
    CHECK(room.done(clerk(Call::undo)).lot->state == State::open);
  }
}

TEST_CASE("without a clerk a lot that is sold by hand pauses") {
  auto terms = winter_sale();
  terms.patience = seconds(30);
  Saleroom room(terms);
  room.done(PutLot{lot_from("1", 100), {}});
  room.done(clerk(Call::next));
  room.pass(seconds(20));
  room.done(clerk(Call::here));
  room.pass(seconds(20));
  CHECK(room.view("1").state == State::open);
  CHECK(room.sale.next_deadline() == room.now + seconds(10));
  room.pass(seconds(10));
  CHECK(room.view("1").state == State::paused);
  room.done(Intervene{"1", Action::resume, {}, "the clerk is back"});
  CHECK(room.bid("1", "ann", 100).verdict == Verdict::accepted);
}

TEST_CASE("a sale goes on from its snapshot, and no spoilt one does harm") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  for (Amount i = 0; i < 300; ++i) room.bid("1", i % 2 == 0 ? "ann" : "bob", 100 + 10 * i);
  room.done(VoidBid{"1", 3, "a slip"});
  const Bytes snapshot = *room.sale.snapshot().joined();
  auto again = SaleService::read(snapshot);
  REQUIRE(again);
  CHECK(again->snapshot() == room.sale.snapshot());
  CHECK(again->digest() == room.sale.digest());
  CHECK(again->next_deadline() == room.sale.next_deadline());
  for (std::size_t at = 0; at < snapshot.size(); at += 7) {
    Bytes spoilt = snapshot;
    spoilt[at] = static_cast<char>(spoilt[at] ^ 0x15);
    Saleroom other;
    const Rope before = other.sale.snapshot();
    if (!other.sale.restore(spoilt)) {
      REQUIRE(other.sale.snapshot() == before);
      continue;
    }
    other.now = room.now;
    other.apply(Bid{"1", "cleo", euros(9'000), true, true});
    other.pass(minutes(20));
  }
  CHECK_FALSE(room.sale.restore(snapshot.substr(0, snapshot.size() - 1)));
}

TEST_CASE("bytes that are no command are answered, and change nothing") {
  Saleroom room;
  Events events;
  const auto reply = wire::decode_any<Reply>(room.sale.apply({++room.slot, room.now, {}, {}}, "nonsense", events));
  REQUIRE(reply);
  CHECK(std::holds_alternative<Refused>(*reply));
  CHECK(std::holds_alternative<Refused>(wire::decode_any<Answer>(room.sale.query("nonsense")).value()));
}

}  // namespace gavel::sale
