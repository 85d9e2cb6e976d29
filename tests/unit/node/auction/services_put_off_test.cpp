// An auction that nobody could bid in for a while: when it ends then, and who hears of it.
#include <catch2/catch.hpp>

#include "node/auction/auction_book.hpp"
#include "tests/unit/node/services/services_driver.hpp"

namespace gavel::put_off_test {
namespace {

using namespace std::chrono_literals;

/// The floor of lot 7, open on [100 s, 200 s).
struct Lot : Driver<FloorPlay> {
  void served_again(std::int64_t at, Duration outage) {
    now = at_seconds(at);
    view({Uid{3}, {Uid{1}, Uid{3}}, outage});
  }
  WallTime end() const { return machine.book().end(); }
};

}  // namespace

TEST_CASE("an end that fell into an outage is put off by it and a quarter of the length, half a minute at most") {
  Lot floor;
  floor.served_again(500, 310s);
  CHECK(floor.end() == at_seconds(200 + 310 + 25));
  floor.now = at_seconds(534);
  CHECK(std::get<auction::BidReply>(floor.apply(auction::Bid{"ada", eur(10000)})).verdict ==
        auction::Verdict::accepted);
  floor.now = at_seconds(535);
  CHECK(std::get<auction::BidReply>(floor.apply(auction::Bid{"bob", eur(20000)})).verdict == auction::Verdict::closed);
}

TEST_CASE("an outage concerns an auction only if it reached its end or came close to it") {
  Lot floor;
  SECTION("long before the end") { floor.served_again(170, 60s); }
  SECTION("after the end: it was over, and nobody had said so yet") { floor.served_again(500, 300s); }
  SECTION("no outage") { floor.served_again(199, {}); }
  SECTION("longer than any clock can measure") { floor.served_again(500, Duration::max() / 2); }
  CHECK(floor.end() == at_seconds(200));
}

TEST_CASE("from level 10, an outage of over a year extends an auction too") {
  Lot floor;
  floor.level = GENERATE(Level{9}, kLevel);
  floor.served_again(150 + 400 * 86'400, 24h * 400);
  CHECK(floor.end() == at_seconds(floor.level == kLevel ? 200 + 400 * 86'400 + 25 : 200));
}

TEST_CASE("everybody hears of it, the room too, and the auctioneer calls anew before the new end") {
  Lot floor;
  floor.served_again(190, 20s);
  REQUIRE(floor.end() == at_seconds(245));
  bool told = false;
  bool said = false;
  for (const auto& event : floor.events) {
    if (const auto* put_off = std::get_if<auction::PutOff>(&event))
      told = put_off->end == at_seconds(245) && put_off->outage == 20s;
    if (const auto* line = std::get_if<chat::Said>(&event))
      said = said || line->line.text == "bidding was unavailable for 20 s, so the closing time is extended by 45 s";
  }
  CHECK(told);
  CHECK(said);
  CHECK(floor.machine.next_deadline() == at_seconds(235));
}

TEST_CASE("who can read it is told the new end, and a snapshot keeps it") {
  Lot floor;
  floor.served_again(190, 20s);
  Lot other;
  REQUIRE(other.machine.restore(*floor.machine.snapshot().joined()).has_value());
  for (const Lot* each : {&floor, &other}) {
    CHECK(each->ask<auction::Summary>(auction::AskShow{}).end == WallTime{});  // of the first release
    const auto summary = each->ask<auction::Summary>(auction::AskShow{kLevel});
    CHECK(summary.end == at_seconds(245));
    CHECK(summary.terms.end == at_seconds(200));
  }
}

}  // namespace gavel::put_off_test
