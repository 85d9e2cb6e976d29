// The short path of a bid: its codec, and the encoded history of a lot.
#include "common/base/random.hpp"
#include "common/wire/sale/bid_codec.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale::history_test {
namespace {

BidReply outbid(Saleroom& room, Amount number) {
  return room.bid("1", number % 2 == 0 ? "ann" : "bob", 100 * (number + 1));
}

TEST_CASE("a lot recomputes the hash that each bidder received, across notes, rounds and a snapshot") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  const Lot& lot = room.sale.book().lot(0);
  Random random(7);
  std::vector<Bytes> received;
  for (Amount number = 0; number < 600; ++number) {
    received.push_back(outbid(room, number).chain);
    if (random.next() % 50 == 0) CHECK(lot.offers().back().ordinal == received.size());
    // The lot stores the hashes of bids 1, 33, 65 and so on. Notes fall before, after and between those.
    if (number != 31 && number != 64 && random.next() % 20 != 0) continue;
    room.done(Intervene{"1", Action::end, {}, "too early"});
    room.done(Intervene{"1", Action::reopen, room.now + 10min, "a mistake"});
  }
  const auto restored = SaleService::read(*room.sale.snapshot().joined());
  REQUIRE(restored);
  CHECK(restored->book().lot(0).offers() == lot.offers());
  REQUIRE(lot.offers().size() == received.size());
  for (std::size_t i = 0; i < received.size(); ++i) {
    REQUIRE(lot.offers()[i].amount == 10'000 * static_cast<Amount>(i + 1));
    REQUIRE(lot.chain_at(i + 1) == received[i]);
    REQUIRE(restored->book().lot(0).chain_at(i + 1) == received[i]);
  }
  const bool same_snapshot = restored->snapshot() == room.sale.snapshot();
  CHECK(same_snapshot);
  CHECK(restored->book().notices().last() == room.sale.book().notices().last());
}

TEST_CASE("the response to a bid keeps nothing of the previous bid") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  REQUIRE(outbid(room, 0).ordinal == 1);
  const BidReply reply = room.bid("2", "bob", 500);
  CHECK(reply.verdict == Verdict::unknown_lot);
  CHECK(reply.ordinal == 0);
  CHECK(reply.chain.empty());
  CHECK_FALSE(reply.lot);
}

TEST_CASE("the bid codec writes the same bytes as the general codec") {
  Saleroom room;
  room.put_up(lot_from("1", 100));
  for (const BidReply& reply : {outbid(room, 0), outbid(room, 0), outbid(room, 900), room.bid("2", "ann", 1)})
    CHECK(encode_bid_reply(reply) == wire::encode_any(Reply(reply)));
  Bytes news;
  encode_bid_reply(outbid(room, 2000), &news);
  CHECK(news == wire::encode_any(Event(LotNews{room.view("1"), {}})));
}

TEST_CASE("the bid codec accepts only what the general codec accepts, whichever bid came before") {
  const Money amount{12'345, Currency::parse(GENERATE("EUR", "USD", "MNT")).value()};
  const Bytes whole = wire::encode_any(Command(Bid{"12A", "ann", amount, true, true, Via::online, amount, true}));
  CHECK(lot_of_bid(whole) == "12A");
  Random random(3);
  Bid bid;
  for (int round = 0; round < 3000; ++round) {
    REQUIRE(take_bid(whole, kLevel, bid));
    Bytes changed = whole;
    changed[random.next() % changed.size()] = static_cast<char>(random.next());
    if (round % 10 == 0) changed.resize(random.next() % (changed.size() + 2));
    const auto level = static_cast<Level>(1 + round % 3);
    if (!take_bid(changed, level, bid)) continue;
    const auto general = wire::decode_any<Command>(changed, level);
    REQUIRE(general);
    REQUIRE(wire::encode_any(*general) == wire::encode_any(Command(bid)));
  }
}

}  // namespace
}  // namespace gavel::sale::history_test
