#include <algorithm>

#include "common/house/sale/lot_number.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale {

using std::chrono::minutes;
using std::chrono::seconds;

TEST_CASE("lots are sorted as people count") {
  std::vector<std::string> numbers{"12B", "100", "7.10", "12", "7.2", "12a", "7", "2"};
  std::sort(numbers.begin(), numbers.end(), LotNumberLess());
  CHECK(numbers == std::vector<std::string>{"2", "7", "7.2", "7.10", "12", "12a", "12B", "100"});
  CHECK((compare_lot_numbers("012A", "12a") == 0));
  for (const auto& one : numbers)
    for (const auto& other : numbers) CHECK((lot_key(one) == lot_key(other)) == (compare_lot_numbers(one, other) == 0));
  CHECK(lot_key("012A.007") == lot_key("12a.7"));
  for (const char* good : {"12A", "7.1", "A-3"}) CHECK(is_lot_number(good));
  for (const char* bad : {"", "7.", ".7", "7..1", "12 A", "winter/1", "12345678901234567"})
    CHECK_FALSE(is_lot_number(bad));
}

TEST_CASE("the row in which the price lies says the step, its lower bound included") {
  const Steps steps{{0, 10}, {100, 20}, {500, 50}};
  CHECK(step_at(steps, 99) == 10);
  CHECK(step_at(steps, 100) == 20);
  CHECK(step_at(steps, 10'000) == 50);
  CHECK(step_at({{50, 10}}, 0) == 10);
  CHECK(check_steps(steps));
  CHECK(check_steps({{0, 10}, {100, 5}}).error().message ==
        "row 2 of the increment table: the increment must not be smaller than in the previous row");
  CHECK_FALSE(check_steps({}));
  CHECK_FALSE(check_steps({{0, 0}}));
  CHECK_FALSE(check_steps({{0, 10}, {0, 10}}));
}

TEST_CASE("a maximum leads at the lower of itself and the best rival plus one step") {
  Saleroom room;
  room.put_up(lot_from("12A", 100));
  CHECK(room.maximum("12a", "ann", 200).verdict == Verdict::accepted);
  CHECK(room.lead("12A") == Lead{"ann", 100});
  SECTION("a bid that it beats at once is valid and raises the price") {
    const auto reply = room.bid("12A", "bob", 150);
    CHECK(reply.verdict == Verdict::outbid);
    CHECK(reply.ordinal == 2);
    CHECK(room.lead("12A") == Lead{"ann", 160});
    CHECK(reply.lot->enough == 17'000);
  }
  SECTION("of equal maxima the earlier one leads, at that amount") {
    CHECK(room.maximum("12A", "bob", 200).verdict == Verdict::outbid);
    CHECK(room.lead("12A") == Lead{"ann", 200});
  }
  SECTION("who leads raises it for herself alone, and nobody is told") {
    room.events.clear();
    const auto end = room.view("12A").end;
    room.now = end + -seconds(5);
    CHECK(room.maximum("12A", "ann", 300).verdict == Verdict::accepted);
    CHECK(room.lead("12A") == Lead{"ann", 100});
    CHECK(room.view("12A").end == end);
    CHECK(room.events.empty());
    CHECK(room.maximum("12A", "ann", 250).message == "a maximum can only be raised");
  }
  SECTION("an exact bid is a bid of exactly that") {
    CHECK(room.bid("12A", "bob", 250).verdict == Verdict::accepted);
    CHECK(room.lead("12A") == Lead{"bob", 250});
    CHECK(room.bid("12A", "ann", 255).verdict == Verdict::below_increment);
    CHECK(room.bid("12A", "ann", 250).verdict == Verdict::too_low);
  }
}

TEST_CASE("a reserve is secret, and met at its amount") {
  Saleroom room;
  auto lot = lot_from("1", 100);
  lot.reserve = 30'000;
  room.put_up(lot);
  room.maximum("1", "ann", 250);
  CHECK(room.view("1").reserve == Reserve::not_met);
  CHECK(room.lead("1") == Lead{"ann", 100});
  room.maximum("1", "bob", 400);
  CHECK(room.view("1").reserve == Reserve::met);
  CHECK(room.lead("1") == Lead{"bob", 300});
  room.pass(minutes(20));
  CHECK(room.view("1").state == State::sold);
  CHECK(room.lead("1") == Lead{"bob", 300});
}

TEST_CASE("the first bid that reaches the price to buy now ends the lot at that price") {
  Saleroom room;
  auto lot = lot_from("1", 100);
  lot.buy_now = 50'000;
  room.put_up(lot);
  room.bid("1", "ann", 120);
  CHECK(room.maximum("1", "bob", 600).verdict == Verdict::accepted);
  CHECK(room.view("1").state == State::sold);
  CHECK(room.lead("1") == Lead{"bob", 500});
  CHECK(room.bid("1", "ann", 700).verdict == Verdict::closed);
}

TEST_CASE("a late bid puts off the end of its lot alone, up to the cap") {
  auto terms = winter_sale();
  terms.cap = seconds(90);
  Saleroom room(terms);
  room.done(PutLot{lot_from("1", 100), {}});
  room.put_up(lot_from("2", 100));
  const auto end = room.view("1").end;
  room.now = end + -seconds(1);
  CHECK(room.bid("1", "ann", 50).verdict == Verdict::too_low);
  CHECK(room.view("1").end == end);
  room.bid("1", "ann", 100);
  CHECK(room.view("1").end == end + seconds(59));
  CHECK(room.view("2").end == end);
  room.now = room.now + seconds(59);
  room.bid("1", "bob", 110);
  CHECK(room.view("1").end == end + seconds(90));

  SECTION("an outage does not use up the cap, and lots go on ending one after the other") {
    room.now = room.now + minutes(5);
    Events events;
    room.sale.on_view({++room.slot, room.now, {}, {}}, {Uid{1}, {Uid{1}}, minutes(5)}, events);
    CHECK(room.view("1").end == end + seconds(90) + minutes(5) + seconds(30));
    CHECK(room.view("2").state == State::passed);
    CHECK(room.bid("1", "ann", 120).verdict == Verdict::accepted);
    CHECK(events.size() == 2);  // one for all lots, and that there are notices  // for all lots
  }
}

TEST_CASE("a falling price stops at the floor, and the first who takes it pays what it is then") {
  Saleroom room;
  auto lot = lot_from("1", 500);
  lot.kind = Kind::dutch;
  lot.floor = 12'000;
  lot.fall = 15'000;
  lot.every = minutes(1);
  room.put_up(lot);
  CHECK(room.bid("1", "ann", 400).verdict == Verdict::too_low);
  room.pass(minutes(1));
  CHECK(room.view("1").price == euros(350));
  SECTION("taken") {
    CHECK(room.bid("1", "ann", 400).verdict == Verdict::accepted);
    CHECK(room.lead("1") == Lead{"ann", 350});
    CHECK(room.bid("1", "bob", 400).verdict == Verdict::closed);
  }
  SECTION("at the floor") {
    room.pass(minutes(5));
    CHECK(room.view("1").price == euros(120));
    CHECK(room.bid("1", "ann", 119).verdict == Verdict::too_low);
    CHECK(room.bid("1", "ann", 120).verdict == Verdict::accepted);
  }
}

TEST_CASE("sealed bids show to nobody before the end, and each bidder's last one counts") {
  Saleroom room;
  auto lot = lot_from("1", 100);
  lot.kind = GENERATE(Kind::sealed, Kind::vickrey);
  lot.reserve = 15'000;
  room.put_up(lot);
  const auto before = room.view("1");
  room.events.clear();
  room.bid("1", "ann", 400);
  room.bid("1", "bob", 300);
  room.bid("1", "cleo", 140);
  room.bid("1", "ann", 300);  // as much as bob, and later
  CHECK(room.view("1") == before);
  CHECK(room.events.empty());
  room.pass(minutes(20));
  CHECK(room.lead("1") == Lead{"bob", 300});
  room.done(VoidBid{"1", 4, "typed wrong"});
  CHECK(room.lead("1") == Lead{"ann", lot.kind == Kind::sealed ? 400 : 300});
  room.done(VoidBid{"1", 2, "typed wrong"});
  CHECK(room.lead("1") == Lead{"ann", lot.kind == Kind::sealed ? 400 : 150});
}

TEST_CASE("an open lot refuses a maximum bid only if the bidder would pay all of it") {
  Saleroom room;
  auto lot = lot_from("1", 100);
  lot.kind = GENERATE(Kind::english, Kind::dutch, Kind::sealed, Kind::vickrey);
  if (lot.kind == Kind::dutch) {
    lot.floor = lot.fall = euros(10).minor;
    lot.every = minutes(1);
  }
  room.put_up(lot);
  const BidReply reply = room.maximum("1", "ann", 400);
  CHECK(reply.code == (lot.kind == Kind::sealed ? "maximum_not_allowed" : ""));
  if (lot.kind == Kind::sealed) CHECK(room.bid("1", "bob", 100).verdict == Verdict::accepted);
  room.pass(minutes(20));
  CHECK(room.lead("1") == Lead{lot.kind == Kind::sealed ? "bob" : "ann", 100});
}

TEST_CASE("below level 11, a maximum bid on a sealed lot replays as an exact bid") {
  Saleroom room;
  room.level = level_of(Feature::sealed_maximums) - 1;
  auto lot = lot_from("1", 100);
  lot.kind = Kind::sealed;
  room.put_up(lot);
  CHECK(room.maximum("1", "ann", 400).verdict == Verdict::accepted);
  room.pass(minutes(20));
  CHECK(room.lead("1") == Lead{"ann", 400});
}

TEST_CASE("a limit covers the lots won and the full maxima of those led") {
  Saleroom room;
  room.done(PutLot{lot_from("1", 100), {}});
  room.put_up(lot_from("2", 100));
  room.done(Register{"ann", 100'000});
  CHECK(room.maximum("1", "ann", 700).verdict == Verdict::accepted);
  const auto refused = room.maximum("2", "ann", 400);
  CHECK(refused.verdict == Verdict::limit_exceeded);
  CHECK(refused.message ==
        "the bid would exceed your bidding limit of 1000.00 EUR, which covers the lots that you won and your maximum "
        "bids on the lots that you lead; ask the auction house to raise it");
  CHECK(room.maximum("2", "ann", 300).verdict == Verdict::accepted);
  room.maximum("1", "bob", 800);  // who is outbid has the limit again
  CHECK(room.maximum("2", "ann", 1000).verdict == Verdict::accepted);
}

TEST_CASE("whatever is typed, nothing overflows, and what is far above the price is asked about") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  CHECK(room.bid("1", "ann", 10'000'000'000'000).verdict == Verdict::limit_exceeded);
  CHECK(room.bid("1", "ann", 10'000'000'000).verdict == Verdict::far_above);
  CHECK(room.bid("1", "ann", 1'000).verdict == Verdict::accepted);
  const auto send = [&room](Amount minor) {
    return std::get<BidReply>(room.apply(Bid{"1", "bob", {minor, {}}, true, true})).verdict;
  };
  CHECK(send(std::numeric_limits<Amount>::max()) == Verdict::limit_exceeded);
  CHECK(send(std::numeric_limits<Amount>::min()) == Verdict::too_low);
  CHECK(send(kMaxAmount) == Verdict::accepted);
  CHECK(std::get<BidReply>(room.apply(Bid{"1", "ann", {kMaxAmount, {}}, true, true})).verdict == Verdict::outbid);
  CHECK(room.view("1").enough > kMaxAmount);
  room.done(VoidBid{"1", 2, "a slip of the hand"});  // and the lot is not closed to everybody
  room.done(VoidBid{"1", 3, "a slip of the hand"});
  CHECK(room.lead("1") == Lead{"ann", 1'000});
  CHECK(room.bid("1", "bob", 1'100).verdict == Verdict::accepted);
}

TEST_CASE("only who is registered bids, and never for the own lot") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  CHECK(room.bid("1", "eve", 100).verdict == Verdict::not_registered);
  CHECK(room.bid("1", "", 100).verdict == Verdict::not_registered);
  CHECK(room.bid("1", "selma", 100).verdict == Verdict::own_item);
  CHECK(room.bid("2", "ann", 100).verdict == Verdict::unknown_lot);
}

}  // namespace gavel::sale
