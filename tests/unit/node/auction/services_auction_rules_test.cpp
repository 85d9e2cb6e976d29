// Whatever a kind of auction decides, replicas, room and audit follow it: by kinds that are not the English one.
#include <catch2/catch.hpp>

#include "common/wire/services/auction_chain.hpp"
#include "tests/unit/node/services/services_kinds.hpp"

namespace gavel::auction_rules_test {
namespace {

using namespace std::chrono_literals;
using namespace auction;

/// The floor of lot 7 under other rules: open on [100 s, 200 s), from 100.00 EUR, at 150 s.
template <class Kind>
struct Floor : Driver<PlayBy<Kind>> {
  BidReply bid(const std::string& bidder, std::int64_t cents) {
    return this->template expect<BidReply>(Bid{bidder, eur(cents)});
  }
  /// Proposes what is due, as the leader does, until nothing is.
  void run_to(std::int64_t seconds) {
    this->now = at_seconds(seconds);
    while (this->machine.next_deadline() && *this->machine.next_deadline() <= this->now)
      this->bytes(this->machine.deadline_command());
  }
  /// What the auctioneer said since the last time.
  std::vector<std::string> said() {
    std::vector<std::string> all;
    for (const auto& event : std::exchange(this->events, {}))
      if (const auto* line = std::get_if<chat::Said>(&event); line && line->line.who == chat::kAuctioneer)
        all.push_back(line->line.text);
    return all;
  }
  const AuctionBook& book() const { return this->machine.book(); }
};
using Sealed = Floor<SecondPriceRules>;
using Falling = Floor<FallingPriceRules>;
using Soft = Floor<SoftCloseRules>;

std::vector<Bytes> encoded(const std::vector<FloorPlay::Event>& events) {
  std::vector<Bytes> all;
  for (const auto& event : events) all.push_back(wire::encode_any(event));
  return all;
}

}  // namespace

TEST_CASE("bids that are not higher count where the rules take them, and the rules say who wins and pays what") {
  Sealed floor;
  CHECK(floor.bid("ada", 9999).verdict == Verdict::too_low);
  CHECK(floor.bid("ada", 15000).ordinal == 1);
  CHECK(floor.bid("bob", 11000).ordinal == 2);
  CHECK(floor.bid("carl", 13000).ordinal == 3);
  CHECK(floor.bid("dora", 14000).ordinal == 4);
  floor.said();
  floor.run_to(200);
  REQUIRE(floor.book().outcome());
  CHECK(floor.book().outcome()->winner == "ada");
  CHECK(floor.book().outcome()->price == eur(14000));
  CHECK(floor.said() == std::vector<std::string>{"sold to ada for 140.00 EUR after 4 bids"});
}

TEST_CASE("what everybody sees does not depend on sealed bids until the auction is closed, and then shows them") {
  Sealed floor;
  Sealed other;
  const auto first = floor.bid("ada", 15000);
  CHECK(first.message == "accepted: sealed until the end");
  CHECK_FALSE(first.leader);
  CHECK(first.price == eur(10000));
  other.bid("ada", 10000);
  CHECK(wire::encode(floor.bid("bob", 12000)) == wire::encode(other.bid("bob", 99000)));
  for (Sealed* each : {&floor, &other}) each->expect<Presence>(Leave{"ada"});
  for (Sealed* each : {&floor, &other}) each->run_to(199);
  CHECK(encoded(floor.events) == encoded(other.events));
  CHECK(floor.shown() == other.shown());
  CHECK(floor.ask<History>(AskHistory{}).bids.empty());
  CHECK(floor.said().empty());

  floor.run_to(200);
  const auto history = floor.ask<History>(AskHistory{});
  CHECK(history.total == 2);
  CHECK(floor.ask<Summary>(AskShow{}).leading->bidder == "ada");
  const auto outcome = floor.ask<ResultAnswer>(AskResult{}).outcome;
  CHECK(verify_chain(floor.book().rules(), lot_7(), history.bids, outcome));
  CHECK_FALSE(verify_chain(lot_7(), history.bids, outcome));  // the last bid would have won
}

TEST_CASE("a price that falls is paid by the first who takes it, and that ends the auction") {
  Falling floor;
  const auto low = floor.bid("ada", 4999);
  CHECK(low.verdict == Verdict::too_low);
  CHECK(low.enough == eur(5000));
  floor.now = floor.now + 10s;
  CHECK(floor.bid("ada", 4999).verdict == Verdict::accepted);
  CHECK(floor.bid("bob", 9000).verdict == Verdict::closed);
  CHECK(floor.machine.next_deadline() == floor.now);

  Falling restored;
  REQUIRE(restored.machine.restore(*floor.machine.snapshot().joined()));
  restored.slot = floor.slot;
  restored.now = floor.now + 5s;
  restored.view({Uid{3}, {Uid{1}, Uid{3}}, 6s});  // an outage opens it to nobody
  CHECK(restored.bid("bob", 9000).verdict == Verdict::closed);
  restored.said();
  restored.run_to(170);
  CHECK(restored.said() == std::vector<std::string>{"sold to ada for 40.00 EUR after 1 bid"});
}

TEST_CASE("an end that a bid puts off is told, and the auctioneer calls anew before it") {
  Soft floor;
  floor.run_to(196);
  CHECK(floor.said() == std::vector<std::string>{"going once, no bid yet", "going twice, no bid yet"});
  floor.bid("ada", 10000);
  const auto put_off = std::find_if(floor.events.begin(), floor.events.end(),
                                    [](const auto& event) { return std::holds_alternative<PutOff>(event); });
  REQUIRE(put_off != floor.events.end());
  CHECK(std::get<PutOff>(*put_off).end == at_seconds(216));
  floor.said();
  floor.run_to(215);
  CHECK(floor.said() == std::vector<std::string>{"going once at 100.00 EUR", "going twice at 100.00 EUR"});
  CHECK_FALSE(floor.book().outcome());
  Soft restored;
  REQUIRE(restored.machine.restore(*floor.machine.snapshot().joined()));
  CHECK(restored.machine.snapshot() == floor.machine.snapshot());
  floor.run_to(216);
  CHECK(floor.book().outcome()->winner == "ada");
}

TEST_CASE("a snapshot with bids that the rules of its kind do not allow is refused") {
  Sealed floor;
  floor.bid("ada", 15000);
  floor.bid("bob", 11000);
  const auto snapshot = *floor.machine.snapshot().joined();
  Sealed restored;
  REQUIRE(restored.machine.restore(snapshot));
  CHECK(restored.machine.digest() == floor.machine.digest());
  Driver<FloorPlay> english;
  const auto before = english.machine.snapshot();
  CHECK(english.machine.restore(snapshot).error().message ==
        "a bid that the rules do not allow, in the snapshot's bids starting at bid 1");
  CHECK(english.machine.snapshot() == before);
}

}  // namespace gavel::auction_rules_test
