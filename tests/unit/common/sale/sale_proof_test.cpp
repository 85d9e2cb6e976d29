#include "common/house/sale/proof.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale {

using std::chrono::minutes;

TEST_CASE("the proof of a lot shows whatever was left out, added or changed") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  room.maximum("1", "ann", 500);
  const auto receipt = room.bid("1", "bob", 200).chain;
  room.bid("1", "cleo", 400);
  CHECK(room.question<Bids>(AskBids{"1"}).bids.size() == 2);  // not the maximum that leads
  CHECK(room.question<Story>(AskStory{"1"}).keys.empty());
  room.done(VoidBid{"1", 3, "a slip"});
  room.pass(minutes(20));
  room.done(Intervene{"1", Action::reopen, room.now + minutes(5), "a bidder was cut off"});
  const Story open = room.question<Story>(AskStory{"1"});  // says what everybody has seen, and not how many have bid
  CHECK(open.notes.size() == 3);
  CHECK(open.notes.back() == without_proof(open.notes.back()));
  CHECK((open.keys.empty() && open.chain.empty() && !open.outcome));
  room.bid("1", "bob", 300);
  room.pass(minutes(20));

  const Story story = room.question<Story>(AskStory{"1"});
  const auto bids = room.question<Bids>(AskBids{"1"}).bids;
  const Steps steps = winter_sale().steps;
  REQUIRE(bids.size() == 4);
  REQUIRE(verify_lot(story, bids, steps));
  CHECK(story.keys.size() == 2);
  CHECK(story.notes.back().what == "sold to paddle 1 for 310.00 EUR");
  const auto begin = chain_begin(story.keys[0], "1");
  CHECK(chain_next(story.keys[0], chain_next(story.keys[0], begin, bids[0]), bids[1]) == receipt);

  const auto wrong = [&](const Story& told, const std::vector<Offer>& offers) {
    const auto held = verify_lot(told, offers, steps);
    return held ? "" : held.error().message;
  };
  constexpr const char* kBroken = "the hash chain is broken: a bid or note was removed, added or changed";
  SECTION("a bid") {
    auto changed = bids;
    changed[1].amount += 1;
    CHECK(wrong(story, changed) == kBroken);
    changed = bids;
    std::swap(changed[0], changed[1]);
    CHECK(wrong(story, changed) == kBroken);
    changed = bids;
    changed.pop_back();
    CHECK_FALSE(wrong(story, changed).empty());
  }
  SECTION("a reason") {
    auto changed = story;
    changed.notes[0].reason = "no reason";
    CHECK(wrong(changed, bids) == kBroken);
  }
  SECTION("the price") {
    auto changed = story;
    changed.outcome->price -= 1;
    CHECK(wrong(changed, bids) == "the outcome does not match its recorded hash");
    changed.notes.back().outcome = outcome_hash(story.keys[1], *changed.outcome);
    CHECK(wrong(changed, bids) == kBroken);
  }
  SECTION("by who has the keys, and makes the chain anew: the bids lead elsewhere") {
    auto changed = story;
    changed.outcome->buyer = 2;
    auto& last = changed.notes.back();
    last.outcome = outcome_hash(story.keys[1], *changed.outcome);
    changed.chain = begin;
    std::size_t next = 0;
    std::uint32_t round = 0;
    for (const auto& note : changed.notes) {
      for (; next < note.bids; ++next) changed.chain = chain_next(story.keys[round], changed.chain, bids[next]);
      round = note.round;
      changed.chain = chain_next(story.keys[round], changed.chain, note);
    }
    CHECK(wrong(changed, bids) == "the recorded buyer is not the winner that the bids produce");
  }
}

TEST_CASE("an audit tells a missed reserve from a lot that the clerk passed over a winning bid") {
  Saleroom room;
  LotTerms lot = lot_from("1", 10);
  lot.reserve = 5'000;
  room.done(PutLot{lot, {}});
  room.done(clerk(Call::next));
  const Amount amount = GENERATE(40, 50);
  room.bid("1", "ann", amount);
  room.done(clerk(Call::pass, "1"));
  const Lot& passed = room.sale.book().lot(0);
  CHECK(has_winning_bid(passed.outcome(), passed.offers(), winter_sale().steps) == (amount == 50));
}

}  // namespace gavel::sale
