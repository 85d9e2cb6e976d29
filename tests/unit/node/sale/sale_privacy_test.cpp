// What a sale shows to the public and to clients of level 2.
#include <functional>

#include "common/house/sale/proof.hpp"
#include "common/house/sale/public_fields.hpp"
#include "tests/unit/node/ledger/ledger_driver.hpp"

namespace gavel::sale {
namespace {

template <class Expected>
Expected ask_as_public(const Saleroom& room, const Question& question) {
  return room.answer<Expected>(Query{wire::encode_any(question)});
}

/// All that the public and the rival bob can read about lot 1, without the hashes. Those are keyed with a secret.
std::vector<Bytes> all_that_bob_sees(const Saleroom& room) {
  std::vector<Bytes> seen;
  for (const Question& question : std::vector<Question>{AskSale{}, AskLots{}, AskBids{"1"}, AskMine{"bob", 0, true},
                                                        AskNotices{"bob", 0, true}, AskInvoices{"bob", 1, true}})
    seen.push_back(wire::encode_any(room.any_answer(Query{wire::encode_any(question)})));
  auto story = ask_as_public<Story>(room, AskStory{"1"});
  story.chain.clear();
  for (Note& note : story.notes) note.outcome.clear();
  seen.push_back(wire::encode(story));
  for (const Event& event : room.events) seen.push_back(wire::encode_any(event));
  return seen;
}

/// Plays the same sale twice. Each secret amount is raised by `more` euros in the second play.
void check_that_nothing_depends_on(const std::function<void(Saleroom&, Amount more)>& play) {
  std::vector<std::vector<Bytes>> seen;
  for (const Amount more : {0, 7}) {
    Terms terms = winter_sale();
    terms.factor = 0;
    terms.commission = {{0, static_cast<Rate>(10'000 + more)}};
    BilledRoom room(terms);
    play(room, more);
    seen.push_back(all_that_bob_sees(room));
  }
  REQUIRE(seen[0].size() == seen[1].size());
  for (std::size_t i = 0; i < seen[0].size(); ++i) {
    INFO("answer or event " << i);
    CHECK((seen[0][i] == seen[1][i]));
  }
}

LotTerms lot_with_reserve(Kind kind, Amount reserve) {
  LotTerms lot = lot_from("1", 100);
  lot.kind = kind;
  lot.reserve = euros(reserve).minor;
  lot.seller = "seller " + std::to_string(reserve);
  return lot;
}

/// Ann's maximum bid of 26,000 wins lot 1 for 2,800.
void sell_to_ann(Saleroom& room, const LotTerms& lot = lot_from("1", 100)) {
  room.put_up(lot);
  room.bid("1", "bob", 1000);
  room.apply(Bid{"1", "ann", euros(20'000), true, true});
  room.apply(Bid{"1", "ann", euros(26'000), true, true});
  room.maximum("1", "bob", 2700);
  room.pass(1h);
}

}  // namespace

TEST_CASE("nothing public depends on the winner's maximum bid, the reserve or the commission") {
  check_that_nothing_depends_on([](Saleroom& room, Amount more) {
    room.put_up(lot_with_reserve(Kind::english, 500 + more));
    room.bid("1", "bob", 1000);
    room.maximum("1", "ann", 26'000 + more);
    room.maximum("1", "bob", 2700);
    room.pass(1h);
    room.done(IssueInvoices{});
  });
}

TEST_CASE("nothing public depends on the secrets of a lot that was not sold") {
  const Kind kind = GENERATE(Kind::english, Kind::sealed, Kind::vickrey);
  const int ending = GENERATE(0, 1, 2, 3);
  check_that_nothing_depends_on([&](Saleroom& room, Amount more) {
    room.put_up(lot_with_reserve(kind, 9000 + more));
    room.bid("1", "bob", 200);
    room.bid("1", "ann", 4000 + more, kind != Kind::sealed);
    if (kind != Kind::english) room.bid("1", "cleo", 3000 + more);
    room.pass(1h);
    if (ending == 1) room.done(Intervene{"1", Action::withdraw, {}, "not genuine"});
    if (ending >= 2) room.done(Intervene{"1", Action::offer_next, room.now + 1h, "below the reserve"});
    if (ending == 3) room.done(Respond{"1", "ann", false});
    room.events.emplace_back(LotNews{room.bid("1", "bob", 300).lot.value(), {}});
  });
}

TEST_CASE("nothing public depends on the bid that wins a second-price lot, or on losing sealed bids") {
  const Kind kind = GENERATE(Kind::sealed, Kind::vickrey);
  check_that_nothing_depends_on([kind](Saleroom& room, Amount more) {
    room.put_up(lot_with_reserve(kind, 150 + more));
    room.bid("1", "bob", 500);
    room.bid("1", "cleo", 200 + more);
    room.bid("1", "ann", kind == Kind::vickrey ? 900 + more : 900);
    room.pass(1h);
    REQUIRE(room.lead("1").first == "ann");
  });
}

TEST_CASE("nothing public depends on the secrets of a lot that never opened") {
  check_that_nothing_depends_on([](Saleroom& room, Amount more) {
    room.done(PutLot{lot_with_reserve(Kind::english, 3000 + more), {}});
    room.maximum("1", "bob", 200);
    room.maximum("1", "ann", 5000 + more);
    room.done(Intervene{{}, Action::end, {}, "the sale is cancelled"});
  });
}

TEST_CASE("the public history does not show a reserve that was never displayed as the price") {
  const bool is_lowered = GENERATE(false, true);
  check_that_nothing_depends_on([is_lowered](Saleroom& room, Amount more) {
    const LotTerms lot = lot_with_reserve(Kind::english, 800 + more);
    room.done(PutLot{is_lowered ? lot_with_reserve(Kind::english, 5000 + more) : lot, {}});
    if (is_lowered) room.done(Schedule{room.now, room.now + 10min, {}});
    room.maximum("1", "ann", 3000);
    room.maximum("1", "bob", 2000);
    room.done(is_lowered ? Command(PutLot{lot, "the seller agrees"}) : Schedule{room.now, room.now + 10min, {}});
    room.pass(1h);
  });
}

TEST_CASE("a buyer who loses a lot does not learn the next bidder's maximum bid, but that bidder sees the offer") {
  check_that_nothing_depends_on([](Saleroom& room, Amount more) {
    room.put_up(lot_with_reserve(Kind::sealed, 100));
    room.bid("1", "ann", 400 + more);
    room.bid("1", "bob", 900);
    room.pass(1h);
    room.done(Intervene{"1", Action::offer_next, room.now + 1h, "the buyer does not pay"});
    CHECK(ask_as_public<Mine>(room, AskMine{"ann", 0, true}).lots.at(0).view.price == euros(400 + more));
    CHECK(ask_as_public<Notices>(room, AskNotices{"ann", 0, true}).notices.back().price == euros(400 + more));
  });
}

TEST_CASE("the public history shows each bid at the price that it produced") {
  Saleroom room;
  sell_to_ann(room);
  REQUIRE(room.sale.restore(*room.sale.snapshot().joined()));
  const auto history = ask_as_public<Bids>(room, AskBids{"1"});
  std::vector<std::pair<std::uint64_t, Amount>> prices;
  for (const Offer& bid : history.bids) prices.emplace_back(bid.ordinal, bid.amount / 100);
  CHECK(prices == decltype(prices){{1, 1000}, {2, 1100}, {4, 2800}});
  CHECK(history.at_prices);
  CHECK(history.outbid == std::vector<std::uint64_t>{4});
  CHECK(ask_as_public<Bids>(room, AskBids{"1", 2, 1}).next == 4);
  CHECK(room.question<Bids>(AskBids{"1"}).bids.at(2).amount == euros(26'000).minor);
}

TEST_CASE("the public gets no key of the proof, and can compare a receipt with the chain") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  const Bytes chain = room.maximum("1", "ann", 900).chain;
  ask_as_public<Refused>(room, AskChain{"1", 1});
  room.pass(1h);
  CHECK(ask_as_public<Story>(room, AskStory{"1"}).keys.empty());
  CHECK(room.answer<Story>(AskStory{"1"}).keys.empty());
  CHECK(ask_as_public<Story>(room, AskStory{"1"}).chain == room.question<Story>(AskStory{"1"}).chain);
  CHECK(ask_as_public<Chain>(room, AskChain{"1", 1}).value == chain);
  ask_as_public<Refused>(room, AskChain{"1", 2});
  ask_as_public<Refused>(room, Query{wire::encode_any(Question{AskBook{"1"}}), kLevel, true});
}

TEST_CASE("under full disclosure anyone verifies a lot once it has ended, and never sees the commission") {
  Terms terms = winter_sale();
  terms.full_disclosure = true;
  terms.commission = {{0, 15'000}};
  Saleroom room(terms);
  sell_to_ann(room, lot_with_reserve(Kind::english, 500));
  const auto story = ask_as_public<Story>(room, AskStory{"1"});
  CHECK(verify_lot(story, ask_as_public<Bids>(room, AskBids{"1"}).bids, terms.steps));
  CHECK(story.outcome.value().terms.reserve == euros(500).minor);
  CHECK(ask_as_public<SaleView>(room, AskSale{}).terms.commission.empty());
  room.done(Intervene{"1", Action::reopen, room.now + 1h, "a dispute"});
  CHECK(ask_as_public<Bids>(room, AskBids{"1"}).at_prices);
}

TEST_CASE("a public record has no field that its list does not name") {
  LotTerms lot = lot_with_reserve(Kind::english, 500);
  lot.maker = "Tiffany";
  const LotTerms shown = Public(lot).record();
  lot.seller.clear();
  lot.reserve = 0;
  CHECK(shown == lot);
}

TEST_CASE("a client of level 2 decodes every answer, and its audit is refused rather than failed") {
  BilledRoom room;
  LotTerms lot = lot_from("1", 100);
  const bool has_new_field = GENERATE(false, true);
  if (has_new_field) lot.maker = "Tiffany";
  sell_to_ann(room, lot);
  room.done(IssueInvoices{});
  room.sale.mark_restored(1, room.slot, room.now);
  const auto ask_at_level_2 = [&](const Question& question, bool house, bool audits) {
    const Question query = Query{wire::encode_any(question), 2, house, audits};
    return wire::decode_any<Answer>(room.query(query), 2);
  };
  for (const Question& question :
       std::vector<Question>{AskSale{}, AskLots{}, AskBids{"1"}, AskStory{"1"}, AskCatalogue{}, AskInvoices{}})
    for (const bool house : {false, true}) {
      const auto answer = ask_at_level_2(question, house, false);
      CHECK((answer && !std::holds_alternative<Refused>(*answer)));
    }
  CHECK(std::holds_alternative<Refused>(ask_at_level_2(AskBids{"1"}, false, true).value()));
  CHECK(std::holds_alternative<Refused>(ask_at_level_2(AskBids{"1"}, true, true).value()) == has_new_field);
}

TEST_CASE("a correction by a client of level 2 keeps the fields that it does not know") {
  Terms terms = winter_sale();
  terms.full_disclosure = true;
  Saleroom room(terms);
  LotTerms lot = lot_from("1", 100);
  const LotTerms as_level_2_sees_it = lot;
  lot.maker = "Tiffany";
  lot.fair_value = 5;
  room.done(PutLot{lot, {}});
  room.done(PutLot{as_level_2_sees_it, {}, {}, true});
  room.done(Import{1, 0, {as_level_2_sees_it}, true, room.sale.book().record().edition, {}, true});
  CHECK(room.sale.book().lot(0).terms() == lot);
  room.done(PutLot{as_level_2_sees_it, {}});
  CHECK(room.sale.book().lot(0).terms() == as_level_2_sees_it);
  room.done(SetTerms{winter_sale(), 0, {}, true});
  CHECK(room.sale.book().terms().full_disclosure);
}

TEST_CASE("a page of the catalogue fits into a frame, however long its texts are") {
  Saleroom room;
  for (std::uint32_t number = 1; number <= kMaxPage; ++number) {
    LotTerms lot = lot_from(std::to_string(number), 100);
    lot.description.assign(kMaxDescription, 'd');
    lot.condition.assign(kMaxConditionReport, 'c');
    lot.maker.assign(kMaxMaker, 'm');
    lot.category.assign(kMaxCategory, 'k');
    room.done(PutLot{lot, {}});
  }
  for (const Question& question : {Question{AskCatalogue{}}, Question{AskLots{}}})
    CHECK(wire::encode_any(room.any_answer(Query{wire::encode_any(question), kLevel, true})).size() <
          wire::kMaxFrameBytes);
  // A client of level 2 would take a shorter page for the whole catalogue.
  CHECK(std::holds_alternative<Refused>(room.any_answer(Query{wire::encode_any(Question{AskCatalogue{}}), 2, true})));
}

TEST_CASE("a description of more than 8,000 bytes waits for level 4") {
  Saleroom room;
  LotTerms lot = lot_from("1", 100);
  lot.description.assign(kMaxShortDescription + 1, 'd');
  const Bytes command = wire::encode_any(Command{PutLot{lot, {}}});
  Events events;
  CHECK_THAT(room.sale.apply({++room.slot, room.now, {}, {}, 3}, command, events),
             Catch::Contains("at most 8000 bytes"));
  room.done(PutLot{lot, {}});
  CHECK(room.sale.book().lot(0).terms() == lot);
}

TEST_CASE("lines that a sale's room stored under a bidder's name show the paddle") {
  Saleroom room;
  const chat::Speaker ann{"ann", {Bytes(chat::kSecretBytes, 'a')}};
  const chat::Speaker clerk_at_desk{"desk", {Bytes(chat::kSecretBytes, 'd')}, true};
  Events events;
  for (const chat::Command& command :
       std::vector<chat::Command>{chat::Enter{"", ann}, chat::Enter{"", clerk_at_desk}, chat::Say{"", ann, "hello"},
                                  chat::Mute{"", clerk_at_desk, "ann", 1h}})
    room.sale.apply({++room.slot, room.now, {}, {}, 2}, wire::encode_any(command), events);
  const Bytes answer = room.sale.query(wire::encode_any(chat::Question(chat::AskRoom{{}, {}, 9})));
  const auto state = std::get<chat::RoomState>(wire::decode_any<chat::Answer>(answer).value());
  CHECK(state.lines.at(0).who == "Paddle 1");
  CHECK(state.lines.at(1).text.starts_with("mutes Paddle 1 for "));
  CHECK(answer.find("ann") == Bytes::npos);
}

}  // namespace gavel::sale
