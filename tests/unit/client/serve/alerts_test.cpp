// When admins get an alert, when the monitor gets a request, and when a child counts as hung or crashing.
#include <linux/capability.h>
#include <sys/prctl.h>
#include <sys/syscall.h>
#include <sys/wait.h>
#include <unistd.h>

#include <array>
#include <catch2/catch.hpp>
#include <csignal>
#include <thread>

#include "client/house/serve/agent.hpp"
#include "client/house/serve/alert_rules.hpp"
#include "client/house/serve/liveness.hpp"
#include "client/house/serve/public_address.hpp"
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

Problem dead_site() { return {"certificate_missing", "north", "browsers cannot connect"}; }
Outlook north_of_three(std::size_t reached) { return {.machine = "north", .other_machines = 2, .reached = reached}; }

TEST_CASE("alerts: a house in which no one can bid does not wait for the hour, even after an all-clear") {
  const Outlook outlook = GENERATE(Outlook{"north"}, north_of_three(2), north_of_three(1));
  AlertedHouse house;
  REQUIRE(house.run(6min, {failed_backup()}).size() == 1);
  REQUIRE(house.run(2min, {}) == Words{"All problems are resolved"});
  // The cause changes, and is unknown at times.
  CHECK(house.run(2min, with_outcome({lost_quorum()}, outlook)).empty());
  CHECK(house.run(3min, with_outcome({}, outlook)).empty());
  CHECK(house.run(30s, with_outcome({dead_site()}, outlook)) == Words{"Bidding has stopped"});
  CHECK_THAT(house.last_text, Catch::Contains("[bidding_stopped]") && Catch::Contains("[certificate_missing]"));
  CHECK(house.run(2min, {}) == Words{"All problems are resolved"});
}

TEST_CASE("alerts: when bidding resumes, a cause that cleared a check later is not listed as a remaining problem") {
  AlertedHouse house;
  const Problems others = GENERATE(Problems{}, Problems{failed_backup()});
  Problems found = others;
  found.push_back(dead_site());
  REQUIRE(house.run(6min, with_outcome(found, {"north"})) == Words{"Bidding has stopped"});
  CHECK(house.run(30s, found).empty());
  CHECK(house.run(5min, others) ==
        Words{others.empty() ? "All problems are resolved" : "Bidding has resumed, with 1 problem left"});
}

TEST_CASE("alerts: one dead site does not stop bidding while another machine accepts bids") {
  Outlook outlook = north_of_three(2);
  SECTION("that machine confirms it") {
    outlook.accepting = {"south"};
    CHECK(AlertedHouse().run(6min, with_outcome({dead_site()}, outlook)) == Words{"1 problem"});
  }
  SECTION("only its node responds") {
    outlook.unknown = 1;
    CHECK(AlertedHouse().run(6min, with_outcome({dead_site()}, outlook)) == Words{"Bidding may have stopped"});
  }
}

TEST_CASE("alerts: a machine that is cut off does not claim that the others have stopped") {
  const Problems found{lost_quorum(), {"node_down", "south", "start the node"}, failed_backup()};
  AlertedHouse house;
  SECTION("it reaches no other") {
    CHECK(house.run(6min, with_outcome(found, north_of_three(0))) == Words{"Bidding may have stopped"});
    CHECK_THAT(house.last_text,
               Catch::Contains("reaches no other machine") && Catch::Contains("[backup_failed]") &&
                   Catch::Contains("Only if the others are permanently lost, run: gavel cluster recover"));
    CHECK_THAT(house.last_text, !Catch::Contains("[no_quorum]") && !Catch::Contains("[node_down]"));
    CHECK(house.run(6min, with_outcome(found, north_of_three(2))) == Words{"Bidding has stopped"});
    CHECK(house.run(10min, with_outcome(found, north_of_three(0))).empty());
  }
  SECTION("it reaches a minority") {
    CHECK(house.run(6min, with_outcome(found, {"north", false, 4, 1})) == Words{"Bidding may have stopped"});
    CHECK_THAT(house.last_text, Catch::Contains("only 1 of the 4 other machines"));
  }
  SECTION("another agent reports that it accepts bids") {
    CHECK(house.run(6min, with_outcome(found, {"north", false, 2, 2, 0, {"south"}})) == Words{"2 problems"});
    CHECK_THAT(house.last_text, Catch::Contains("continues through south") && !Catch::Contains("recover"));
  }
}

TEST_CASE("alerts: repeated crashes are reported at the first check, because the agent itself may be crashing") {
  CHECK(AlertedHouse().run(30s, {{"child_crashing", "north", "the agent keeps crashing"}}) == Words{"1 problem"});
}

TEST_CASE("alerts: a problem stops the monitor's requests only while its alert is due and has reached no admin") {
  AlertedHouse house;
  const auto stops = [&house](const Problems& lasting, AlertSender sender) {
    return has_undelivered_alert(house.sent, lasting, WallTime{} + house.clock, sender);
  };
  const AlertSender sender = GENERATE(AlertSender::this_machine, AlertSender::another_machine);
  CHECK_FALSE(stops({}, sender));
  CHECK(stops({failed_backup()}, sender));
  house.run(6min, {failed_backup()});
  CHECK_FALSE(stops({failed_backup()}, sender));
  CHECK_FALSE(stops({failed_backup(), lost_store()}, sender));
  CHECK(stops({failed_backup()}, AlertSender::folder));
  CHECK_FALSE(stops({}, AlertSender::folder));
  house.clock += 1h;
  CHECK(stops({failed_backup(), lost_store()}, sender));
}

TEST_CASE("alerts: the advice for a failed start fits the number of machines, and an all-clear follows") {
  AlertedHouse house;
  const auto alert_with = [&house](std::size_t others) {
    return start_alert(house.sent, {"north", "/srv/house", "node exited with code 1", others},
                       WallTime{} + house.clock);
  };
  CHECK(alert_with(0).subject == "Bidding has stopped: north cannot start");
  CHECK_THAT(alert_with(0).text, Catch::Contains("code 1 [cannot_start]") && Catch::Contains("/srv/house --restore"));
  CHECK(alert_with(1).subject == "Bidding may have stopped: north cannot start");
  CHECK(alert_with(2).subject == "north cannot start");
  CHECK_THAT(alert_with(2).text, Catch::Contains("Do not restore") && !Catch::Contains("--restore"));
  house.sent = alert_with(0).record;
  CHECK(house.run(2min, {}) == Words{"All problems are resolved"});
}

TEST_CASE("settings: a slip in a setting for alerts or the monitor is ignored and reported") {
  const std::string slip = GENERATE(
      as<std::string>{}, "[alerts]\nafter = \"5 min\"", "[alerts]\nafter = 5m", "[alerts]\nafter = 300",
      "[alerts]\nafter = \"5m", "[alerts]\naftr = \"1m\"", "[alerts]\nevery = \"1h\"",
      "[alerts]\naddress = \"secret@example.org\"", "[alert]\nafter = \"1m\"", "monitor-url = \"example.org/secret\"",
      "monitor-url = https://example.org/secret", "monitor_url = \"https://example.org/secret\"",
      "montor-url = \"https://example.org/secret\"", "[users]\nmonitor-url = \"https://example.org/secret\"",
      "[monitor]\nurl = \"https://example.org/secret\"", "[alerts]\n[alerts]\nafter = \"1m\"",
      "[alerts\nafter = \"1m\"", "[alerts]\nafter = [\"5m\"", "[alerts]\nafter = \"\"\"5m\"",
      "monitor-url =\n\"https://example.org/secret\"");
  CAPTURE(slip);
  const Config config("\n[machine]\nname = \"north\"\n" + slip + "\n[backups]\nkeep = 3\n", "house.toml");
  CHECK(config["machine.name"] == "north");
  CHECK(config.number("backups.keep") == 3);
  CHECK(config.duration("alerts.after") == 5min);
  CHECK_FALSE(config.has("machine.monitor-url"));
  CHECK_THAT(failure_of([&] { config.validate("alerts"); }),
             Catch::Matches("house.toml:[45]: .*") && !Catch::Contains("secret"));
}

TEST_CASE("settings: a broken line can be replaced, and its monitor address stays on its machine") {
  Config config("[alerts]\nafter = 5m\n[machine]\nmonitor-url = https://example.org/secret\n", "house.toml");
  config.set("alerts.after", "1m");
  const Config other = config.for_another_machine();
  CHECK_THAT(other.text(), !Catch::Contains("secret"));
  CHECK(failure_of([&] { other.validate("alerts"); }).empty());
}

TEST_CASE("settings: a slip in a setting that bidding needs is still an error") {
  const std::string text = GENERATE(as<std::string>{}, "[machine]\nport = x", "[machine]\nadress = \"10.0.0.1\"",
                                    "[site]\nurl = \"example.org\"", "[alerts]\n#[machine]\nname = \"north\"",
                                    "[alerts]\n[machine\nname = \"north\"");
  CAPTURE(text);
  CHECK_FALSE(failure_of([&] { const Config config(text, "house.toml"); }).empty());
}

TEST_CASE("supervisor: three crashes are a finding until the program has run for ten minutes") {
  CrashHistory crashes;
  const TimePoint start = TimePoint{} + 1000h;
  for (const Duration time : {0min, 11min, 20min}) {
    crashes.add(start + time);
    CHECK_FALSE(crashes.is_repeating(start + time));
  }
  crashes.add(start + 29min);
  CHECK(crashes.is_repeating(start + 38min));
  CHECK_FALSE(crashes.is_repeating(start + 39min));
}

TEST_CASE("supervisor: it sees where another user's process waits, although the service lacks CAP_SYS_PTRACE") {
  if (::geteuid() != 0) {
    WARN("only root can run a process as another user");
    return;
  }
  const User user{54321, 54321};
  const pid_t child = ::fork();
  REQUIRE(child >= 0);
  if (child == 0) {
    if (become(user) && ::prctl(PR_SET_DUMPABLE, 1L) == 0) ::sleep(60);
    ::_exit(0);
  }
  std::string channel = "0";
  std::string as_root;
  // Capabilities belong to a thread, so the other tests keep theirs.
  std::thread([&] {
    constexpr std::uint32_t kKept = (1U << unsigned{CAP_SETUID}) | (1U << unsigned{CAP_SETGID});
    __user_cap_header_struct header{_LINUX_CAPABILITY_VERSION_3, 0};
    std::array<__user_cap_data_struct, 2> sets{{{kKept, kKept, 0}, {0, 0, 0}}};
    if (::syscall(SYS_capset, &header, sets.data()) != 0) return;
    const fs::path task = "/proc/" + std::to_string(child);
    for (int i = 0; i < 1000 && channel.find("sleep") == std::string::npos; ++i, std::this_thread::sleep_for(10ms))
      channel = wait_channel_of(task, user);
    as_root = wait_channel_of(task, std::nullopt);
  }).join();
  ::kill(child, SIGKILL);
  ::waitpid(child, nullptr, 0);
  CHECK_THAT(channel, Catch::Contains("sleep"));
  CHECK(as_root == "0");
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

TEST_CASE("valid settings that keep visitors out cause a warning") {
  const auto [url, more, advice] = GENERATE(table<std::string, std::string, std::string>({
      {"https://bid.example", "", "--proxy"},
      {"https://bid.example", "listen = '0.0.0.0:7480'", "--proxy"},
      {"http://bid.example:7480", "", "site.listen"},
      {"http://bid.example", "listen = '0.0.0.0:443'\ncertificate = 'a.pem'", "https://"},
      {"https://bid.example/bids", "options = ['--proxy', '127.0.0.1']", "--base-path"},
      {"https://old.example", "domain = 'bid.example'", "remove site.url"},
      {"https://Bid.example:443/", "domain = 'bid.example'", ""},
      {"https://bid.example", "options = ['--proxy=127.0.0.1']", ""},
      {"https://bid.example", "listen = '0.0.0.0:443'\ncertificate = 'a.pem'", ""},
      {"http://127.0.0.1:7480", "listen = '0.0.0.0:7480'", ""},
      {"http://localhost:7480", "", ""},
  }));
  CAPTURE(url, more);
  const Words warnings = public_address_warnings(Config("[site]\nurl = '" + url + "'\n" + more, "house.toml"));
  REQUIRE(warnings.size() == (advice.empty() ? 0 : 1));
  if (!advice.empty()) CHECK_THAT(warnings.front(), Catch::Contains(advice));
}

TEST_CASE("house.toml may be UTF-16, and a Windows code page is refused") {
  std::string wide = "\xff\xfe";
  for (const char c : std::string("[backups]\r\nfolder = \"B\xfc\"\r\n")) wide += {c, '\0'};
  CHECK(Config(wide, "house.toml")["backups.folder"] == "Bü");
  CHECK_THROWS_AS(Config("# B\xfc\n", "house.toml"), cli::Failure);
}

TEST_CASE("only a local house writes e-mail to a folder that it has not named") {
  CHECK(Config().mail_folder() == "mail");
  const std::string setting =
      GENERATE("[site]\ndomain = 'bid.example'", "[site]\nurl = 'https://bid.example'", "[site]\nlisten = '0.0.0.0:80'",
               "[site]\noptions = ['--proxy=127.0.0.1']", "[machine]\naddress = '127.0.0.1'");
  CAPTURE(setting);
  CHECK(Config(setting, "house.toml").holds_mail());
  CHECK(Config(setting + "\n[mail]\nfolder = 'out'", "house.toml").mail_folder() == "out");
  for (const char* server : {"smtp = 'mail.example'", "options = ['--smtp', 'mail.example']"}) {
    const Config config(setting + "\n[mail]\nfolder = 'out'\n" + server, "house.toml");
    CHECK((!config.holds_mail() && config.mail_folder().empty()));
  }
}

TEST_CASE("a house simulates payments only if its settings name the simulator or one of its options") {
  const auto mode = [](const std::string& line) { return Config("[payment]\n" + line, "house.toml").payment_mode(); };
  CHECK(mode("") == "none");
  CHECK(mode("options = ['--checkout-time', '1h']") == "none");
  CHECK(mode("provider = 'none'\noptions = ['--approve', '50']") == "none");
  CHECK(mode("provider = 'simulator'") == "simulator");
  CHECK(mode("options = ['--approve=50']") == "simulator");
}

TEST_CASE("the delay after a failed backup doubles, up to the interval of the backups") {
  CHECK(next_backup_retry({}, 24h) == 10min);
  CHECK(next_backup_retry(10min, 24h) == 20min);
  CHECK(next_backup_retry(20h, 24h) == 24h);
  CHECK(next_backup_retry(10min, 1min) == 10min);
}

}  // namespace
}  // namespace gavel::serve
