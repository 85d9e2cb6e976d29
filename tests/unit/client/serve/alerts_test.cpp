// When admins get an alert, and when a child counts as hung.
#include <catch2/catch.hpp>

#include "client/serve/agent.hpp"
#include "client/serve/alert_rules.hpp"
#include "client/serve/liveness.hpp"
#include "common/bus/watchdog.hpp"

namespace gavel::serve {
namespace {

Problem failed_backup() { return {"backup_failed", "north", "the disk is gone"}; }
Problem lost_store() { return {"file_store_unreadable", "", "photographs do not load"}; }
Problem lost_quorum() { return {"no_quorum", "", "start south", true}; }

struct AlertedHouse {
  ProblemHistory history{5min};
  SentAlerts sent;
  Duration clock = 1000h;
  std::string last_text;

  /// Checks every 30 seconds, and returns the subjects of the alerts.
  Words run(Duration time, const Problems& present) {
    Words subjects;
    for (const Duration end = clock + time; clock < end; clock += 30s) {
      const auto alert =
          alert_due(sent, history.update(present, sent.problems, TimePoint{} + clock), WallTime{} + clock);
      if (!alert) continue;
      CHECK(sent.is_older_than(alert->record));
      subjects.push_back(alert->subject);
      last_text = alert->text;
      sent = alert->record;
    }
    return subjects;
  }
};

TEST_CASE("alerts: lasting problems cause one digest, a daily reminder and a message when they clear") {
  AlertedHouse house;
  const Problems both{failed_backup(), lost_store()};
  CHECK(house.run(5min, both).empty());
  CHECK(house.run(24h, both) == Words{"2 problems"});
  CHECK_THAT(house.last_text, Catch::Contains("the disk is gone [backup_failed]") && Catch::Contains("photographs"));
  CHECK(house.run(1min, both) == Words{"Reminder: 2 problems"});
  CHECK(house.run(2min, {}) == Words{"All problems are resolved"});
  CHECK(house.run(48h, {}).empty());
}

TEST_CASE("alerts: a short problem sends nothing, and a short pause does not end a problem") {
  AlertedHouse house;
  for (int round = 0; round < 3; ++round) {
    CHECK(house.run(2min, {}).empty());
    CHECK(house.run(4min, {lost_store()}).empty());
  }
  CHECK(house.run(30s, {}).empty());
  CHECK(house.run(1min, {lost_store()}) == Words{"1 problem"});
  CHECK(house.run(30s, {}).empty());
  CHECK(house.run(2h, {lost_store()}).empty());
}

TEST_CASE("alerts: after a digest") {
  AlertedHouse house;
  REQUIRE(house.run(6min, {failed_backup()}).size() == 1);
  SECTION("a change waits for an hour") {
    CHECK(house.run(59min, {lost_store()}).empty());
    CHECK(house.run(1min, {lost_store()}) == Words{"1 problem"});
    CHECK_THAT(house.last_text, Catch::Contains("New:\n\n- photographs") && Catch::Contains("Resolved:\n\n- the disk"));
  }
  SECTION("a problem that clears and returns waits for an hour") {
    CHECK(house.run(2min, {}).size() == 1);
    CHECK(house.run(57min, {failed_backup()}).empty());
    CHECK(house.run(1min, {failed_backup()}).size() == 1);
  }
  SECTION("stopped bidding does not wait, and resolves nothing that it hides") {
    CHECK(house.run(30min, {lost_quorum()}) == Words{"Bidding has stopped"});
    CHECK_THAT(house.last_text, !Catch::Contains("Resolved"));
    CHECK(house.run(2min, {failed_backup()}) == Words{"Bidding has resumed, with 1 problem left"});
  }
  SECTION("the problems of a node that is down are not resolved") {
    CHECK(house.run(2h, {{"node_down", "north", "is down"}}) == Words{"2 problems"});
  }
  SECTION("a restarted machine, or another one, does not repeat it") {
    house.history = ProblemHistory(5min);
    CHECK(house.run(30s, {}).empty());
    CHECK(house.run(2h, {failed_backup()}).empty());
  }
  SECTION("a clock that was far ahead does not suspend the alerts") {
    house.sent.last_digest = house.sent.last_digest + 1000h;
    CHECK(house.run(1min, {failed_backup()}).size() == 1);
  }
}

TEST_CASE("alerts: standing advice and notices are not problems, and groups share one problem") {
  using cli::Health;
  const std::vector<cli::Finding> findings{{Health::broken, "no_majority", "", "may", "start south", "no_quorum"},
                                           {Health::broken, "no_majority", "", "june", "start west", "no_quorum"},
                                           {Health::degraded, "production", "", "", "", "one_user"},
                                           {Health::degraded, "production", "", "", "", "backup_old"},
                                           {Health::degraded, "alarm", "", "", "", "file_store_local"},
                                           {Health::healthy, "alarm", "north", "", "", "mail_failed"}};
  const Problems problems = problems_in(findings, false);
  REQUIRE(problems.size() == 1);
  CHECK(problems[0].text == "may: start south\n  june: start west");
  CHECK(problems[0].stops_bidding);
  CHECK(problems_in(findings, true).back().code == "backup_old");
}

TEST_CASE("supervisor: silence counts only after start-up, and never while a child waits for a disk") {
  Liveness child;
  TimePoint now{};
  const auto silence_after = [&](Duration time, DiskWait wait, Duration step = 1s) {
    for (const TimePoint end = now + time; now < end;) child.advance(now = now + step, [wait] { return wait; });
    return child.silence() / 1s;
  };
  CHECK(silence_after(5min, DiskWait::none) == 0);
  std::string output = std::string("half a") + bus::Watchdog::kAlive + " line";
  child.take_signs(output);
  CHECK(output == "half a line");
  CHECK(silence_after(20s, DiskWait::none) == 20);
  CHECK(silence_after(5min, DiskWait::other_thread) == 20);
  CHECK(silence_after(1h, DiskWait::none, 1h) == 25);  // The whole machine was suspended.
  CHECK(silence_after(5min, DiskWait::main_thread) <= 5);
  output = bus::Watchdog::kPaused;
  child.take_signs(output);
  CHECK(silence_after(5min, DiskWait::none) == 0);
}

TEST_CASE("the delay after a failed backup doubles, up to the interval of the backups") {
  CHECK(next_backup_retry({}, 24h) == 10min);
  CHECK(next_backup_retry(10min, 24h) == 20min);
  CHECK(next_backup_retry(20h, 24h) == 24h);
  CHECK(next_backup_retry(10min, 1min) == 10min);
}

}  // namespace
}  // namespace gavel::serve
