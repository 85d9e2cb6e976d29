// After a restore or a lossy recovery, lots pause instead of closing until staff release them.
#include "tests/unit/node/sale/sale_driver.hpp"

namespace gavel::sale::release_test {

/// Lots 1 and 2 close in two hours, a minute apart, and lot 3 a week later. Ann leads on each.
struct ThreeLots : Saleroom {
  ThreeLots() {
    for (const char* number : {"1", "2"}) done(PutLot{lot_from(number, 100), {}});
    done(Schedule{now, now + 2h, 1min});
    done(PutLot{lot_from("3", 100), "late"});
    done(Schedule{now, now + 168h, {}});
    for (const char* number : {"1", "2", "3"}) REQUIRE(bid(number, "ann", 100).verdict == Verdict::accepted);
  }

  void recover_after(Duration time) {
    now = now + time;
    sale.await_release(slot, now);
    REQUIRE(sale.restore(*sale.snapshot().joined()));
  }
  void restore_after(Duration time) {
    sale.hold_overdue(slot, now + time);
    recover_after(time);
  }
  void act(Action action, const std::string& lot = {}) { done(Intervene{lot, action, {}, "checked"}); }
  Duration left(const std::string& lot) const { return view(lot).end - now; }
  bool waits() const { return sale.book().waits_after_restore(); }
};

TEST_CASE_METHOD(ThreeLots, "restored lots take bids, pause at their end, and get 15 minutes in their order") {
  restore_after(2h - 8s);
  CHECK(bid("1", "bob", 200).verdict == Verdict::accepted);
  pass(1h);
  CHECK(view("1").state == State::paused);
  CHECK(bid("2", "bob", 200).verdict == Verdict::paused);
  CHECK(bid("3", "bob", 200).verdict == Verdict::accepted);
  const WallTime next_week = view("3").end;
  act(Action::resume);
  CHECK_FALSE(waits());
  CHECK(left("1") >= 15min);
  CHECK(left("2") >= 15min);
  CHECK(view("3").end == next_week);
  pass(200h);
  for (const char* number : {"1", "2", "3"}) CHECK(view(number).state == State::sold);
}

TEST_CASE_METHOD(ThreeLots, "a release keeps the interval between a paused lot and the next one") {
  restore_after(1h);
  pass(1h + 30s);
  REQUIRE(view("2").state == State::open);
  act(Action::resume);
  CHECK(left("1") == 15min);
  CHECK(left("2") == 16min);
}

TEST_CASE_METHOD(ThreeLots, "a release long before the end moves nothing, and one just before it closes nothing") {
  const auto [before_end, afterwards] = GENERATE(table<Duration, Duration>({{10min, 10min}, {1s, 30s}}));
  restore_after(2h - before_end);
  act(Action::resume);
  CHECK(left("1") == afterwards);
  pass(afterwards);
  CHECK(view("1").state == State::sold);
}

TEST_CASE_METHOD(ThreeLots, "overdue lots pause at once, and get at least the time that they had left") {
  const auto [had_left, gets] = GENERATE(table<Duration, Duration>({{1h, 1h}, {2s, 15min}}));
  pass(2h - had_left);
  GENERATE(true, false) ? restore_after(5h) : recover_after(5h);
  CHECK(bid("1", "bob", 200).verdict == Verdict::paused);
  act(Action::resume);
  CHECK(left("1") == gets);
  CHECK(left("2") == gets + 1min);
}

TEST_CASE_METHOD(ThreeLots, "resuming a sale that a restore has paused as a whole gives its lots time") {
  act(Action::end, "3");
  pass(2h - 1s);
  restore_after(1h);
  REQUIRE(sale.book().is_held());
  act(Action::resume);
  CHECK_FALSE(waits());
  CHECK(left("1") == 15min);
}

TEST_CASE_METHOD(ThreeLots, "resuming one held lot releases only that lot") {
  recover_after(1h);
  pass(2h);
  act(Action::resume, "2");
  CHECK(left("2") == 15min);
  pass(200h);
  CHECK(view("1").state == State::paused);
  CHECK(view("2").state == State::sold);
  CHECK(view("3").state == State::paused);
}

TEST_CASE_METHOD(ThreeLots, "a pause by staff and its end release nothing") {
  const std::string lot = GENERATE("", "1");
  restore_after(1h);
  act(Action::pause, lot);
  act(Action::resume, lot);
  pass(2h);
  CHECK(view("1").state == State::paused);
}

TEST_CASE_METHOD(ThreeLots, "a release leaves a lot paused that staff have paused") {
  act(Action::pause, "1");
  restore_after(1h);
  act(Action::resume);
  CHECK(view("1").state == State::paused);
  CHECK_FALSE(waits());
}

TEST_CASE_METHOD(ThreeLots, "ending the sale ends the hold, and a reopened lot closes by the clock") {
  restore_after(1h);
  act(Action::end);
  CHECK_FALSE(waits());
  recover_after(1h);
  CHECK_FALSE(waits());
  done(Intervene{"1", Action::reopen, now + 1min, "again"});
  pass(1min);
  CHECK(view("1").state == State::sold);
}

TEST_CASE_METHOD(ThreeLots, "a second-chance offer does not expire before its sale's release") {
  REQUIRE(bid("1", "bob", 200).verdict == Verdict::accepted);
  pass(3h);
  done(Intervene{"1", Action::offer_next, now + 2h, "unpaid"});
  GENERATE(true, false) ? restore_after(1h) : recover_after(1h);
  pass(5h);
  REQUIRE(view("1").offered_to != 0);
  CHECK(sale.book().has_held_offer());
  const Respond accept{"1", "ann", true};
  CHECK(ask(accept).code == "sale_paused");
  act(Action::resume);
  CHECK_FALSE(waits());
  CHECK(left("1") == 24h);
  const Notice notice = question<Notices>(AskNotices{"ann"}).notices.back();
  CHECK(std::pair(notice.occasion, notice.end) == std::pair(Occasion::offered, view("1").end));
  CHECK(question<Story>(AskStory{"1"}).notes.back().what == "offer extended");
  const bool responds = GENERATE(true, false);
  if (responds) done(accept);
  pass(24h);
  CHECK(view("1").offered_to == 0);
  CHECK(view("1").state == (responds ? State::sold : State::passed));
}

TEST_CASE("a sale that was not scheduled at its restore needs no release") {
  Saleroom room;
  room.done(PutLot{lot_from("1", 100), {}});
  room.sale.await_release(room.slot, room.now);
  CHECK_FALSE(room.sale.book().waits_after_restore());
}

TEST_CASE_METHOD(ThreeLots, "only a registered bidder's request through a web server marks the sale") {
  const auto bid_from_web = [this](const char* bidder) {
    Bid sent{"1", bidder, euros(1)};
    sent.from_web = true;
    apply(sent);
    REQUIRE(sale.restore(*sale.snapshot().joined()));
    return sale.book().record().has_web_bidders;
  };
  CHECK_FALSE(bid_from_web("stranger"));
  CHECK(bid_from_web("bob"));
}

}  // namespace gavel::sale::release_test
