// How outages without a leader change extend a sale's lots.
#include <array>

#include "common/house/sale/mistakes.hpp"
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale::outages_test {

struct OutageRoom : Saleroom {
  /// Every declaration is followed by a restart from a snapshot.
  void declare(Duration length) {
    Events pushed;
    sale.on_outage({++slot, now, {}, {}, level}, length, pushed);
    REQUIRE(sale.restore(*sale.snapshot().joined()));
    pass({});
  }
  /// An outage that is declared at these intervals, as one of the site is.
  void stay_down(Duration length, Duration interval) {
    for (Duration so_far{}; so_far < length;) {
      const Duration step = std::min(interval, length - so_far);
      now = now + step;
      declare(so_far += step);
    }
  }
  auto postponements() const { return std::ranges::count(sale.book().record().notes, "rescheduled", &Note::what); }
  /// Returns the extension after a stall that lasts until the lot's end.
  Duration stall_at_end(const std::string& lot, Duration length) {
    now = view(lot).end;
    declare(length);
    return view(lot).state == State::open ? view(lot).end - now : Duration{};
  }
};

/// A sale whose lot 1 ends in ten minutes, and lot 2 an hour later.
struct TwoLots : OutageRoom {
  TwoLots() {
    for (const char* number : {"1", "2"}) done(PutLot{lot_from(number, 100), {}});
    done(Schedule{now, now + 10min, 1h});
    pass({});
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

TEST_CASE_METHOD(TwoLots, "from level 7, a long outage postpones the lots by whole days, and bidders get a message") {
  level = GENERATE(Level{6}, kLevel);
  const auto [length, later] = GENERATE(
      table<Duration, Duration>({{1h, 0h}, {61min, 24h}, {23h + 10min, 24h}, {23h + 11min, 48h}, {100h, 120h}}));
  const WallTime end = view("1").end;
  stay_down(length, length);
  const bool postpones = level == kLevel && later != 0h;
  CHECK(view("1").end - end == (postpones ? later : length + 30s));
  CHECK(view("2").end - view("1").end == 1h);
  CHECK(sale.book().record().schedule_mail.next == (postpones ? 1 : 0));
}

TEST_CASE_METHOD(TwoLots, "from level 10, an outage of years postpones the lots instead of closing them") {
  level = GENERATE(Level{9}, kLevel);
  const Duration length = GENERATE(Duration(367 * 24h), Duration(20'000 * 24h));
  const WallTime end = view("1").end;
  stay_down(length, length);
  CHECK((view("1").state == State::open) == (level == kLevel));
  CHECK(view("1").end == (level == kLevel ? end + length + 24h : end));
}

TEST_CASE_METHOD(TwoLots, "from level 10, a retracted downtime of over a year extends the lots too") {
  level = GENERATE(Level{9}, kLevel);
  const WallTime end = view("1").end;
  declare(-400 * 24h);
  CHECK(view("1").end - end == (level == kLevel ? 400 * 24h : 0h));
}

/// Checks by the test's own record that the way in which an outage is declared does not change its result.
bool closes_at_announced_time_of_day(Duration due_in, Duration interval, int outages) {
  TwoLots room;
  const WallTime announced = room.now + due_in;
  room.done(Reschedule{.end = announced, .every = 1min});
  const auto before = room.postponements();
  for (int i = 0; i < outages; ++i) {
    room.stay_down(Duration(2h) / outages, interval);
    room.pass(2s);
  }
  const int days = announced < room.now + 1h ? 1 : 0;
  return room.view("1").end == announced + days * 24h && room.view("2").end == announced + days * 24h + 1min &&
         room.postponements() == before + days;
}

TEST_CASE("a long outage postpones lots once, also if it is declared in parts or interrupted by restarts") {
  const Duration due_in = GENERATE(as<Duration>(), 5min, 59min, 170min, 190min);
  const Duration interval = GENERATE(as<Duration>(), 4min, 2h);
  const int outages = GENERATE(1, 3);
  CAPTURE(due_in, interval, outages);
  CHECK(closes_at_announced_time_of_day(due_in, interval, outages));
}

#ifdef GAVEL_MUTANTS
TEST_CASE("the check of a long outage notices a postponement that keeps the earlier extensions") {
  const InjectedBug injected(Mistake::postpones_extended_end);
  CHECK_FALSE(closes_at_announced_time_of_day(5min, 4min, 1));
}
#endif

TEST_CASE_METHOD(TwoLots, "separate outages, slow disks and a paused sale are no long outage") {
  SECTION("bidding resumes in between") {
    stay_down(40min, 40min);
    pass(1min);
    stay_down(40min, 40min);
  }
  SECTION("every request stalls") {
    for (int i = 0; i < 420; ++i) stay_down(9s, 9s);
  }
  SECTION("staff have paused the sale") {
    done(Intervene{{}, Action::pause, {}, "storm"});
    stay_down(7h, 7h);
  }
  CHECK(postponements() == 0);
}

TEST_CASE_METHOD(TwoLots, "a long outage postpones a sale that has not opened together with its start") {
  const WallTime start = now + 2h;
  done(Reschedule{start, start + 1h});
  stay_down(7h, 7h);
  CHECK(view("1").start == start + 24h);
  CHECK(view("1").end == start + 25h);
  CHECK(sale.book().record().start == start + 24h);
}

TEST_CASE_METHOD(TwoLots, "after a long outage, an admin brings the lots forward once, with 15 minutes' notice") {
  done(Reschedule{.every = 3h, .length = 10min});
  bid("1", "ann", 100);
  stay_down(2h, 2h);
  pass(1min);
  CHECK_THAT(refusal(Reschedule{.every = 3h, .length = 14min, .reason = "back"}), Catch::Contains("15 minutes"));
  CHECK_THAT(refusal(Reschedule{.length = 15min, .reason = "back"}), Catch::Contains("lot 2 cannot close earlier"));
  done(Reschedule{.every = 3h, .length = 15min, .reason = "back"});
  CHECK(view("1").end == now + 15min);
  CHECK(sale.book().record().schedule_mail.changed == now);
  CHECK(ask(Reschedule{.every = 2h, .length = 15min, .reason = "back"}).code == "sale_has_bids");
}

TEST_CASE_METHOD(TwoLots,
                 "after a long outage, a Dutch price falls before the new end as it would have before the old") {
  auto lot = lot_from("3", 500);
  lot.kind = Kind::dutch;
  lot.floor = lot.fall = 1'000;
  lot.every = 1min;
  put_up(lot);
  bid("1", "ann", 100);
  stay_down(7h, 7h);
  if (GENERATE(false, true)) done(Reschedule{.length = 1h, .reason = "back"});
  pass(view("3").end - now - 1min);
  CHECK(view("3").price == euros(410));
}

/// The sale opens at 12:00. Its second lot closes a minute after the first. Times count from that day's midnight.
struct OutageCase {
  Duration closes;
  Duration down_at;
  Duration length;
  Duration english;  ///< How far an English sale's closings move.
  Duration dutch;
};

constexpr Duration kNight = 10h;
constexpr Duration kShortLot = 12h + 10min;
constexpr auto kOutageCases = std::to_array<OutageCase>({
    // Before the opening
    {21h, 11h, 1s, 0s, 0s},
    {21h, 11h, 1min, 0s, 0s},
    {21h, 11h, 1h, 0s, 0s},
    {21h, 110min, kNight, 0s, 0s},
    {kShortLot, 11h + 59min, 1s, 0s, 0s},
    {kShortLot, 11h + 59min, 1min, 0s, 0s},
    {kShortLot, 11h, 1h, 0s, 0s},
    {kShortLot, 110min, kNight, 0s, 0s},
    // Across the opening
    {21h, 12h - 500ms, 1s, 0s, 500ms},
    {21h, 12h - 20s, 1min, 0s, 40s},
    {21h, 11h + 5min, 1h, 0s, 5min},
    {21h, 7h, kNight, 0s, 5h},
    {21h, 10h, kNight, 0s, 8h},
    {21h, 10h + 1s, kNight, 24h, 24h},
    {13h + 5min, 11h + 5min, 1h, 0s, 5min},
    {13h + 5min, 11h + 6min, 1h, 6min, 6min},
    {kShortLot, 12h - 500ms, 1s, 500ms, 500ms},
    {kShortLot, 12h - 20s, 1min, 40s, 40s},
    {kShortLot, 11h + 5min, 1h, 5min, 5min},
    {kShortLot, 2h + 5min, kNight, 5min, 5min},
    // During bidding
    {21h, 15h, 1s, 0s, 1s},
    {21h, 15h, 1min, 0s, 1min},
    {21h, 15h, 1h, 0s, 1h},
    {24h + 21h, 22h, kNight, 0s, kNight},
    {24h + 8h + 30min, 22h, kNight, 24h, 24h},
    {kShortLot, 12h + 5min, 1s, 0s, 1s},
    {kShortLot, 12h + 5min, 1min, 0s, 1min},
    // Across the closing
    {21h, 21h - 500ms, 1s, 31s, 1s},
    {21h, 21h - 20s, 1min, 90s, 1min},
    {21h, 20h + 30min, 1h, 1h + 30s, 1h},
    {21h, 20h + 30min, kNight, 24h, 24h},
    {kShortLot, kShortLot - 500ms, 1s, 31s, 1s},
    {kShortLot, kShortLot - 20s, 1min, 90s, 1min},
    {kShortLot, 12h + 5min, 1h, 1h + 30s, 1h},
    {kShortLot, 12h + 5min, kNight, 24h, 24h},
    {12h + 20s, 12h + 10s, 1min, 80s, 1min},
    // Across both
    {kShortLot, 11h + 30min, 1h, 30min, 30min},
    {kShortLot, 3h, kNight, 1h, 1h},
    {kShortLot, 3h + 1s, kNight, 24h, 24h},
    {21h, 11h + 30min, kNight, 24h, 24h},
});

struct NoonSale : OutageRoom {
  NoonSale(Kind kind, Duration closes, Duration down_at) : announced(WallTime{} + closes) {
    for (const char* number : {"1", "2"}) {
      auto lot = lot_from(number, 500);
      lot.kind = kind;
      if (kind == Kind::dutch) {
        lot.floor = lot.fall = 1'000;
        lot.every = 1min;
      }
      done(PutLot{lot, {}});
    }
    done(Schedule{WallTime{} + 12h, announced, 1min});
    pass(WallTime{} + down_at - now);
  }
  Duration moved_by() { return view("1").end - announced; }

  WallTime announced;
};

TEST_CASE("outages of a second, a minute, an hour and a night count from the announced opening") {
  const OutageCase row = GENERATE(from_range(kOutageCases));
  const Kind kind = GENERATE(Kind::english, Kind::sealed, Kind::dutch);
  CAPTURE(row.closes / 1s, row.down_at / 1s, row.length / 1s, kind);
  NoonSale room(kind, row.closes, row.down_at);
  const Money price = room.view("1").price;
  room.stay_down(row.length, row.length);
  const Duration expected = kind == Kind::dutch ? row.dutch : row.english;
  CHECK(room.moved_by() / 1ms == expected / 1ms);
  CHECK(room.view("2").end - room.view("1").end == 1min);
  CHECK(room.sale.book().record().schedule_mail.next == (expected == 24h ? 1 : 0));
  if (expected == 24h) return;
  CHECK(room.view("1").state == (room.now < WallTime{} + 12h ? State::planned : State::open));
  CHECK(room.view("1").price == price);
}

bool matches_outage_table(Level level) {
  return std::ranges::all_of(kOutageCases, [level](const OutageCase& row) {
    NoonSale room(Kind::english, row.closes, row.down_at);
    room.level = level;
    room.stay_down(row.length, row.length);
    return room.moved_by() == row.english;
  });
}

TEST_CASE("the table of outages notices the rules of level 7, together and one at a time") {
  CHECK(matches_outage_table(kLevel));
  CHECK_FALSE(matches_outage_table(7));
#ifdef GAVEL_MUTANTS
  for (const Mistake mistake : {Mistake::counts_before_opening, Mistake::moves_distant_closing}) {
    const InjectedBug injected(mistake);
    CHECK_FALSE(matches_outage_table(kLevel));
  }
#endif
}

TEST_CASE("entries of level 7 still count the time before the opening") {
  const auto [closes, down_at, later] =
      GENERATE(table<Duration, Duration, Duration>({{21h, 7h, 5h}, {kShortLot, 110min, 24h}}));
  NoonSale room(Kind::english, closes, down_at);
  room.level = 7;
  room.stay_down(kNight, kNight);
  CHECK(room.moved_by() == later);
}

TEST_CASE("a lasting outage becomes long an hour after the announced opening, although it has moved the lot") {
  const Duration interval = GENERATE(as<Duration>(), 1min, 7min, 170min);
  const Duration after_noon = GENERATE(as<Duration>(), 1h, 61min, 3h);
  const Kind kind = GENERATE(Kind::english, Kind::dutch);
  CAPTURE(interval / 1min, after_noon / 1min, kind);
  NoonSale room(kind, kShortLot, 10h);
  room.stay_down(2h + after_noon, interval);
  CHECK(room.view("1").end > room.now);
  CHECK((after_noon > 1h ? room.moved_by() == 24h : room.moved_by() < 65min));
}

TEST_CASE_METHOD(TwoLots, "a lot that has not opened moves with its postponed sale") {
  const WallTime start = now + 5h;
  done(PutLot{lot_from("3", 100), {}});
  done(Schedule{start, start + 1h, {}});
  stay_down(2h, 2h);
  CHECK(view("3").start == start + 24h);
}

}  // namespace gavel::sale::outages_test
