// How outages without a leader change extend a sale's lots.
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale::outages_test {

/// A sale whose lot 1 ends in ten minutes, and lot 2 an hour later.
struct TwoLots : Saleroom {
  TwoLots() {
    for (const char* number : {"1", "2"}) done(PutLot{lot_from(number, 100), {}});
    done(Schedule{now, now + 10min, 1h});
    pass({});
  }
  /// Every declaration is followed by a restart from a snapshot.
  void declare(Duration length) {
    Events pushed;
    sale.on_outage({++slot, now, {}, {}}, length, pushed);
    REQUIRE(sale.restore(*sale.snapshot().joined()));
    pass({});
  }
  /// Returns the extension after a stall that lasts until the lot's end.
  Duration stall_at_end(const std::string& lot, Duration length) {
    now = view(lot).end;
    declare(length);
    return view(lot).state == State::open ? view(lot).end - now : Duration{};
  }
};

TEST_CASE_METHOD(TwoLots, "short outages extend one closing until they have added 90 s, and a long one always does") {
  for (int i = 0; i < 3; ++i) CHECK(stall_at_end("1", 9s) == 39s);
  CHECK(stall_at_end("1", 10s) == 40s);
  CHECK(view("2").end - view("1").end == 1h);
  CHECK(stall_at_end("1", 9s) == 0s);
  CHECK(stall_at_end("2", 1s) == 31s);
}

TEST_CASE_METHOD(TwoLots, "a stall long before the end extends nothing") {
  const WallTime end = view("1").end;
  now = now + 1min;
  declare(20s);
  CHECK(view("1").end == end);
}

TEST_CASE_METHOD(TwoLots, "an outage that is declared every second keeps the lot open, and is not a short one") {
  now = view("1").end + -2s;
  for (Duration length = 1s; length <= 5min; length += 1s) {
    now = now + 1s;
    declare(length);
    REQUIRE(view("1").end >= now + 30s);
  }
  CHECK(view("1").end < now + 5min);
  for (int i = 0; i < 3; ++i) CHECK(stall_at_end("1", 1s) == 31s);
}

TEST_CASE_METHOD(TwoLots, "a Dutch lot reaches its end although the disks stay slow") {
  auto lot = lot_from("3", 500);
  lot.kind = Kind::dutch;
  lot.floor = lot.fall = 10'000;
  lot.every = 1min;
  put_up(lot);
  const WallTime end = view("3").end;
  for (int i = 0; i < 50; ++i) {
    now = now + 2s;
    declare(2s);
  }
  CHECK(view("3").end == end + 90s);
  for (int i = 0; i < 45; ++i) CHECK(stall_at_end("3", 2s) == 2s);
  CHECK(stall_at_end("3", 2s) == 0s);
}

TEST_CASE_METHOD(TwoLots, "a retracted downtime extends lots however far away their ends are") {
  const WallTime end = view("1").end;
  declare(-1h);
  CHECK(view("1").end == end + 1h);
  CHECK(view("2").end == end + 2h);
}

}  // namespace gavel::sale::outages_test
