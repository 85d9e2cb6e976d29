// The cases of one person with two paddles that tests/property/merged_bidder_test.cpp does not generate.
#include "common/house/sale/proof.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale {
namespace {

/// Joy has paddle 101 from staff, and leads lot 1 with her online paddle 5. Lots 2 and 3 have not opened.
struct TwoPaddleRoom : Saleroom {
  explicit TwoPaddleRoom(Level at = kLevel) {
    level = at;
    put_up(lot_from("1", 10));
    for (const char* number : {"2", "3"}) done(PutLot{lot_from(number, 10), {}});
    done(Register{.bidder = "person:1", .person = 1, .paddle = 101});
    done(Enrol{.bidder = "joy", .vouched = true, .person = 2, .identified = {PartyKey::of_person(2)}});
    maximum("1", "joy", 80);
  }
  void merge() { apply(FollowPeople{{0, 1, {{1, "joy", {2}}}}}); }
  Mine mine() const { return question<Mine>(AskMine{"joy", 0, true}); }
};

TEST_CASE("two paddles keep separate bids and limits until level 7, which also covers earlier merges") {
  TwoPaddleRoom room(6);
  room.merge();
  room.done(Register{"joy", 10'000});
  room.level = GENERATE(Level{6}, kLevel);
  CHECK(room.maximum("1", "person:1", 95).verdict == Verdict::accepted);
  CHECK(room.lead("1") == (room.level == 6 ? Lead{"person:1", 90} : Lead{"joy", 10}));
  CHECK(room.maximum("2", "person:1", 50).verdict == (room.level == 6 ? Verdict::accepted : Verdict::limit_exceeded));
}

TEST_CASE("two paddles are listed with the limits and waiting bids that apply at the sale's level") {
  TwoPaddleRoom room(GENERATE(Level{6}, kLevel));
  room.done(Register{"joy", 50'000});
  room.maximum("2", "person:1", 50);
  room.merge();
  CHECK(room.mine().lots.size() == (room.level == 6 ? 1U : 2U));
  const BidderEntry listed = room.question<Bidders>(AskBidders{101}).bidders.at(0);
  CHECK(listed.limit == (room.level == 6 ? 0 : 50'000));
  SeenPaddle seen;
  seen.paddle = listed.paddle;
  seen.name = listed.name;
  seen.limit = listed.limit;
  room.done(Register{.bidder = listed.name, .limit = 60'000, .seen = seen});
  CHECK(room.mine().limit == (room.level == 6 ? 50'000 : 60'000));
}

TEST_CASE("a registration that expects no paddle does not replace the one that a colleague has just given") {
  Saleroom room;
  const auto walk_in = [](Paddle paddle) {
    return Register{.bidder = "person:1", .person = 1, .paddle = paddle, .seen = SeenPaddle{}};
  };
  CHECK(room.done(walk_in(5)).paddle == 5);
  CHECK(room.ask(walk_in(7)).code == "edit_conflict");
  CHECK(room.done(Register{.bidder = "person:1", .person = 1}).paddle == 5);
}

TEST_CASE("two paddles that competed before their merge keep that price, and the audit verifies") {
  TwoPaddleRoom room;
  room.maximum("1", "person:1", 80);
  room.merge();
  CHECK(room.maximum("1", "person:1", 80).code == "maximum_not_raised");
  CHECK(room.lead("1") == Lead{"joy", 80});
  CHECK(room.maximum("1", "person:1", 200).verdict == Verdict::accepted);
  room.pass(std::chrono::hours(1));
  CHECK(room.lead("1") == Lead{"joy", 90});
  CHECK(verify_lot(room.question<Story>(AskStory{"1"}), room.question<Bids>(AskBids{"1"}).bids, winter_sale().steps));
  CHECK(room.ask(Intervene{"1", Action::offer_next, room.now + std::chrono::hours(1), "unpaid"}).code ==
        "no_next_bidder");
}

TEST_CASE("two paddles with waiting bids on one lot count once, and their holder is not told that she was outbid") {
  TwoPaddleRoom room;
  room.maximum("2", "joy", 30);
  room.maximum("2", "person:1", 50);
  room.merge();
  CHECK(room.mine().committed == 13'000);
  room.done(clerk(Call::next));
  CHECK(room.question<Notices>(AskNotices{"joy", 0, true}).notices.empty());
  CHECK(room.question<Mine>(AskMailLots{"joy", {"2"}}).lots.at(0).fate == Fate::leads);
}

TEST_CASE("two paddles have the account's limit instead of the default for walk-ins") {
  TwoPaddleRoom room;
  room.done(Register{.bidder = "person:1", .cover = euros(100)});
  room.done(Register{.bidder = "joy", .cover = euros(900)});
  room.merge();
  CHECK(room.question<Bidders>(AskBidders{101}).bidders.at(0).limit == 90'000);
  room.done(Register{.bidder = "person:1", .cover = euros(700), .identified = {PartyKey::of_person(1), {1, "joy"}}});
  CHECK(room.mine().limit == 70'000);
}

TEST_CASE("two paddles share one limit within a sheet of results") {
  TwoPaddleRoom room;
  room.merge();
  room.done(Register{"joy", 15'000});
  CHECK(room.ask(EnterResults{{{"2", 5, 5'000}, {"3", 101, 5'000}}, "sheet"}).code == "bidding_limit_exceeded");
}

TEST_CASE("two paddles are listed only for a current client, and part when staff reassign one") {
  TwoPaddleRoom room;
  room.merge();
  CHECK(room.mine().other_paddles == std::vector<Paddle>{101});
  CHECK(room.answer<Mine>(Query{wire::encode_any(Question{AskMine{"joy"}}), 6}).other_paddles.empty());
  room.done(ConfirmParty{.paddle = 101, .person = 9, .identified = {PartyKey::of_person(9), {9}}});
  CHECK(room.mine().other_paddles.empty());
  CHECK(room.maximum("1", "person:9", 50).verdict == Verdict::outbid);
}

TEST_CASE("two paddles of an account without a person are one bidder") {
  TwoPaddleRoom room;
  room.done(Enrol{.bidder = "kim", .vouched = true, .identified = {PartyKey::of_account("kim")}});
  const Paddle typed = room.done(Register{.bidder = "Kim Lee", .without_account = true}).paddle;
  room.maximum("1", "Kim Lee", 100);
  room.done(ConfirmParty{.paddle = typed, .account = "kim", .identified = {PartyKey::of_account("kim")}});
  room.maximum("1", "kim", 200);
  CHECK(room.lead("1") == Lead{"Kim Lee", 90});
}

}  // namespace
}  // namespace gavel::sale
