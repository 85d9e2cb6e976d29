// What a bid costs in a sale of one lot and in a large one: `unit_sale "[.cost]"` prints it. It is the processor's
// time, and the least of several runs: a machine may be busy with something else.
#include <algorithm>
#include <ctime>
#include <iostream>

#include "common/base/random.hpp"
#include "tests/unit/instruction_count.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale {
namespace {

constexpr int kBids = 50'000;

/// A sale with so many lots, all of them open, and 500 bidders.
struct Crowd {
  explicit Crowd(int lots, int count = kBids) {
    for (int i = 0; i < 500; ++i) room.done(Register{"bidder-" + std::to_string(i), 0});
    for (int i = 0; i < lots; ++i) room.done(PutLot{lot_from(std::to_string(i + 1), 1), {}});
    room.done(Schedule{room.now, room.now + std::chrono::hours(10), {}});
    room.pass({});
    Random random(7);
    for (int i = 0; i < count; ++i) {
      const auto lot = random.between(1, lots);
      const Money amount{1'000'000 + 20'000 * static_cast<Amount>(i), {}};
      bids.push_back(wire::encode_any(Command{
          Bid{std::to_string(lot), "bidder-" + std::to_string(random.between(0, 499)), amount, i % 4 == 0, true}}));
    }
  }
  /// Processor seconds for all bids.
  double play() {
    const std::clock_t start = std::clock();
    Events events;
    for (const auto& bid : bids) {
      ++room.slot;
      room.sale.apply({room.slot, room.now, SessionId{7}, RequestNumber{1}}, bid, events);
      events.clear();
    }
    return static_cast<double>(std::clock() - start) / CLOCKS_PER_SEC;
  }

  Saleroom room;
  std::vector<Bytes> bids;
};

double least_of(int runs, int lots) {
  double least = 1e9;
  for (int i = 0; i < runs; ++i) least = std::min(least, Crowd(lots).play());
  return least;
}

/// Counts the instructions of one bid, after a few others have filled the buffers.
std::optional<std::uint64_t> instructions_of_a_bid(int lots) {
  Crowd crowd(lots, 22);
  const Bytes last = crowd.bids.back();
  crowd.bids.pop_back();
  crowd.play();
  crowd.bids = {last};
  return count_instructions([&crowd] { crowd.play(); });
}

}  // namespace

TEST_CASE("a bid looks at its own lot alone, however many a sale has") {
  const auto in_small_sale = instructions_of_a_bid(1);
  if (!in_small_sale) {
    WARN("TEST skipped 'counting instructions needs ptrace on x86-64'");
    return;
  }
  CHECK(instructions_of_a_bid(5'000).value() < 2 * *in_small_sale);
}

TEST_CASE("prints what a bid costs", "[.cost]") {
  for (const int lots : {1, 500, 5'000})
    std::cout << lots << " lots: " << static_cast<int>(kBids / least_of(7, lots)) << " bids a second\n";
}

}  // namespace gavel::sale
