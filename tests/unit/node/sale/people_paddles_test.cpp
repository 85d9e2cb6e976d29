// Registering people for a sale, with paddles that staff choose.
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale {
namespace {

Register person_with(std::uint64_t person, Paddle paddle) {
  return {.bidder = people::name_for(person), .person = person, .paddle = paddle};
}

TEST_CASE("chosen paddles leave gaps that later bidders fill, also after a snapshot") {
  Saleroom room;
  CHECK(room.done(person_with(1, 6)).paddle == 6);
  CHECK(room.done(person_with(2, 900)).paddle == 900);
  CHECK_THAT(room.refusal(person_with(3, 900)), Catch::Contains("is taken"));
  CHECK_THAT(room.refusal(person_with(3, kMaxPaddle + 1)), Catch::Contains("between 1 and"));
  const Bytes snapshot = *Rope(room.sale.snapshot()).joined();
  REQUIRE(room.sale.restore(snapshot));
  CHECK(*Rope(room.sale.snapshot()).joined() == snapshot);
  CHECK(room.done(Register{"dora"}).paddle == 5);
  CHECK(room.done(Register{"emil"}).paddle == 7);
  CHECK(room.done(person_with(2, 0)).paddle == 900);
  CHECK(room.question<SaleView>(AskSale{}).bidders == 8);
}

TEST_CASE("a paddle can be corrected until its bidder has bid") {
  Saleroom room;
  room.put_up(lot_from("1", 10));
  room.done(person_with(1, 5));
  room.done(person_with(1, 50));
  CHECK(room.done(Register{"dora"}).paddle == 5);
  CHECK(room.bid("1", "person:1", 10).verdict == Verdict::accepted);
  CHECK(room.view("1").leader == 50);
  CHECK_THAT(room.refusal(person_with(1, 51)), Catch::Contains("has already bid"));
}

TEST_CASE("an account takes over its person's paddle, and the person's name still finds it") {
  Saleroom room;
  room.put_up(lot_from("1", 10));
  room.done(person_with(1, 101));
  room.bid("1", "person:1", 10);
  CHECK(room.done(Enrol{.bidder = "john", .vouched = true, .person = 1}).paddle == 101);
  CHECK(room.lead("1") == Lead{"john", 10});
  CHECK(room.answer<Mine>(AskMine{"john", 0, true}).paddle == 101);
  CHECK(room.answer<Mine>(AskMine{"person:1"}).paddle == 101);
  CHECK(room.done(Enrol{.bidder = "ann", .vouched = true, .person = 1}).paddle == 1);
}

TEST_CASE("a guest who also registered online keeps only the paddle from staff, unless they have bid") {
  Saleroom room;
  room.put_up(lot_from("1", 10));
  room.done(person_with(1, 101));
  const Paddle online =
      room.done(Enrol{.bidder = "joy", .vouched = true, .person = 2, .identified = {PartyKey::of_person(2)}}).paddle;
  const bool has_bid = GENERATE(false, true);
  if (has_bid) room.bid("1", "joy", 10);
  room.apply(FollowPeople{{0, 1, {{1, "joy", {2}}}}});
  CHECK(room.answer<Mine>(AskMine{"joy", 0, true}).paddle == (has_bid ? online : 101));
  CHECK(room.sale.book().has_paddle(online) == has_bid);
  CHECK(room.sale.book().paddle_of("person:1") == 101);
  CHECK(room.done(Register{"newcomer"}).paddle == online + 1);
}

TEST_CASE("a login sees the lots of its person's other paddle, and accepts an offer to that paddle") {
  Saleroom room;
  for (const char* number : {"1", "2", "3"}) room.put_up(lot_from(number, 10));
  room.done(person_with(1, 101));
  room.done(Enrol{.bidder = "joy", .vouched = true, .person = 2, .identified = {PartyKey::of_person(2)}});
  room.bid("1", "person:1", 10);
  room.bid("1", "ann", 50);
  room.bid("2", "joy", 10);
  room.bid("2", "person:1", 50);
  room.bid("3", "joy", 10);
  const auto fates_of = [&room](const char* bidder) {
    std::vector<Fate> fates;
    for (const MyLot& lot : room.question<Mine>(AskMine{bidder, 0, true}).lots) fates.push_back(lot.fate);
    return fates;
  };
  CHECK(fates_of("joy") == std::vector{Fate::outbid, Fate::leads});
  room.apply(FollowPeople{{0, 1, {{1, "joy", {2}}}}});
  CHECK(fates_of("joy") == std::vector{Fate::outbid, Fate::leads, Fate::leads});
  CHECK(fates_of("bob").empty());

  room.pass(std::chrono::hours(1));
  room.done(Intervene{"1", Action::offer_next, room.now + std::chrono::hours(1), "the buyer does not pay"});
  CHECK(fates_of("joy") == std::vector{Fate::offered, Fate::won, Fate::won});
  CHECK_THAT(room.refusal(Respond{"1", "bob", true}), Catch::Contains("not offered"));
  room.done(Respond{"1", "joy", true});
  CHECK(room.view("1").leader == 101);
}

TEST_CASE("level 6 refuses a login's bid against the maximum bid of its person's other paddle") {
  Saleroom room;
  room.level = 6;
  for (const char* number : {"1", "2"}) room.put_up(lot_from(number, 10));
  room.done(PutLot{lot_from("3", 10), {}});
  room.done(person_with(1, 101));
  room.done(Enrol{.bidder = "joy", .vouched = true, .person = 2, .identified = {PartyKey::of_person(2)}});
  const auto bid_online = [&room](const char* lot, Amount amount) {
    return std::get<BidReply>(
        room.apply(Bid{.lot = lot, .bidder = "joy", .amount = euros(amount), .maximum = true, .vouched = true}));
  };
  bid_online("2", 10);
  room.maximum("1", "person:1", 50);
  room.maximum("3", "person:1", 50);
  room.apply(FollowPeople{{0, 1, {{1, "joy", {2}}}}});

  CHECK(bid_online("1", 60).code == "bidding_against_self");
  CHECK(room.view("1").price == euros(10));
  REQUIRE(room.view("3").state == State::planned);
  CHECK(bid_online("3", 60).code == "bidding_against_self");
  CHECK(bid_online("2", 60).verdict == Verdict::accepted);
  room.bid("1", "ann", 60);
  CHECK(bid_online("1", 90).verdict == Verdict::accepted);
}

TEST_CASE("a deleted person's paddle cannot buy") {
  Saleroom room;
  room.put_up(lot_from("1", 10));
  room.done(person_with(1, 101));
  room.apply(FollowPeople{{0, 1, {{.person = 1, .deleted = true}}}});
  CHECK(room.bid("1", "person:1", 10).code == "bidder_blocked");
  CHECK(room.bid("1", "ann", 10).verdict == Verdict::accepted);
}

TEST_CASE("the clerk cannot sell a lot to an unused paddle") {
  Saleroom room;
  room.done(person_with(1, 101));
  room.done(PutLot{lot_from("1", 10), {}});
  room.done(clerk(Call::next));
  room.bid("1", "", 10);
  CHECK_THAT(room.refusal(clerk(Call::hammer, "1", 0, 100)), Catch::Contains("not registered"));
  room.done(clerk(Call::hammer, "1", 0, 101));
  CHECK(room.answer<Obligations>(AskObligations{{1}}).what == "the invoice for paddle 101");
  CHECK(room.answer<Obligations>(AskObligations{{2}, "selma"}).what == "the settlement of lot 1");
  CHECK(room.answer<Obligations>(AskObligations{{2}, "ann"}).what.empty());
}

}  // namespace
}  // namespace gavel::sale
