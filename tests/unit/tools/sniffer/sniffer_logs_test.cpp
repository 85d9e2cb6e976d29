// The screen's view of the replicas' logs. tests/cluster/sniffer_views_test.py compares it with real nodes.
#include <catch2/catch.hpp>
#include <regex>

#include "tests/unit/tools/sniffer/sniffer_bus.hpp"
#include "tools/sniffer/screen/drawing.hpp"

namespace gavel::sniffer::logs_test {
namespace {

using Catch::Contains;

constexpr wire::Term kOld{2, Uid{3}};
constexpr wire::Term kNew{3, Uid{2}};

struct Logs : MadeBus {
  Logs() { names.learn_voters(kLot, {Uid{1}, Uid{2}, Uid{3}}); }

  /// A heartbeat of a replica that has promised `promised`, and matches that leader's log up to `durable`.
  void beat(std::uint64_t node, wire::Term promised, std::uint64_t last, std::uint64_t durable, std::uint64_t commit) {
    wire::Beat said = node == promised.uid.value ? leader_beat(promised, last, commit) : follower_beat(promised);
    said.last = Slot{last};
    said.ack = ack(promised, durable, commit);
    state.take(heard(node, said));
  }
  void append(wire::Term leader, std::uint64_t index, wire::Term before) {
    state.take(heard(leader.uid.value, order(leader, index - 1, before, {entry(leader, {})})));
  }
  /// n3 appends entry 11 alone. n2 then leads n1 up to `last`.
  void partition(std::uint64_t last) {
    append(kOld, 10, kOld);
    for (const std::uint64_t node : {1U, 2U}) beat(node, kOld, 10, 10, 10);
    append(kOld, 11, kOld);
    beat(3, kOld, 11, 11, 10);
    for (std::uint64_t index = 11; index <= last; ++index) append(kNew, index, index == 11 ? kOld : kNew);
    for (const std::uint64_t node : {1U, 2U}) beat(node, kNew, last, last, last);
  }
  /// With single spaces.
  std::string text() {
    state.tick(now = now + 250ms);
    if (state.choices().page != Page::logs) state.press({screen::Key::Code::text, "l"}, {});
    const screen::Frame frame = draw_screen(state, "test", {}).frame;
    for (const screen::Line& line : frame.lines) CHECK(screen::width_of(line.text()) <= 80);
    return std::regex_replace(std::regex_replace(frame.text(), std::regex(" +"), " "), std::regex(" \n"), "\n");
  }

  ScreenState state{names, ""};
};

}  // namespace

TEST_CASE_METHOD(Logs, "the logs show an isolated leader's entry as uncommitted, and then as replaced") {
  partition(12);
  CHECK_THAT(text(), Contains("[2] [3] [3]\nn2 leader 12 12") && Contains("[2] (2)\ncommitted up to 12") &&
                         Contains("n3 has entry 11 of term 2.n3, which the group has not committed."));
  beat(3, kNew, 11, 10, 10);  // A new promise changes no entry.
  CHECK_THAT(text(), Contains("n3 follower 11 10") && Contains("[2] (2)\n") && !Contains("n3 replaced"));
  state.take(heard(3, ack(kNew, 12, 12)));
  CHECK_THAT(text(), Contains("[2] [3*] [3]\ncommitted") && !Contains("has not committed") &&
                         Contains("n3 replaced entry 11: term 2.n3 became term 3.n2."));
}

TEST_CASE_METHOD(Logs, "a conflict stays in view, however many entries follow it") {
  partition(123'456);
  CHECK_THAT(text(), Contains("COMMIT 10 11 … ") && Contains(" 123456\n") && Contains("n3 leader 11 10 [2] (2)\n"));
  beat(3, kNew, 123'456, 123'456, 123'456);
  CHECK_THAT(text(), Contains("[2] [3*] … [3]"));
}

TEST_CASE_METHOD(Logs, "an ack that overtakes its entry neither invents a replacement nor hides one") {
  append(kOld, 11, kOld);
  beat(1, kOld, 10, 10, 10);
  beat(3, kOld, 11, 11, 10);
  for (const std::uint64_t node : {1U, 3U}) state.take(heard(node, ack(kNew, 11, 11)));
  append(kNew, 11, kOld);
  for (const std::uint64_t node : {1U, 3U}) beat(node, kNew, 11, 11, 11);
  CHECK_THAT(text(), !Contains("n1 replaced") && Contains("n3 replaced entry 11"));
}

TEST_CASE_METHOD(Logs, "a removed voter stays in view while it has a conflicting entry") {
  partition(12);
  names.learn_voters(kLot, {Uid{1}, Uid{2}});
  CHECK_THAT(text(), Contains("n3 removed 11 10"));
  beat(3, kNew, 12, 12, 12);
  CHECK_THAT(text(), !Contains("n3 removed"));
}

TEST_CASE_METHOD(Logs, "the logs mark what only heartbeats show, and guess no term") {
  beat(3, kOld, 3, 3, 3);
  beat(1, kOld, 3, 2, 2);
  CHECK_THAT(text(), Contains("n1 follower 2 2 [?] [?] <?>\n") && Contains("n2 silent ? ?\n") &&
                         Contains("n3 leader 3 3 [?] [?] [2?]\n"));
  append(kOld, 4, kOld);
  beat(3, kOld, 4, 4, 3);
  beat(1, kOld, 4, 3, 3);
  CHECK_THAT(text(), Contains("n1 follower 3 3 [?] [?] [2] <2>\n") && Contains("n3 leader 4 3 [?] [?] [2] (2)\n"));
}

TEST_CASE_METHOD(Logs, "the logs claim no conflict with an entry whose term is unknown") {
  beat(3, kOld, 11, 11, 10);
  for (const std::uint64_t node : {1U, 2U}) beat(node, kNew, 13, 13, 13);
  CHECK_THAT(text(), Contains("[?] {2?}\n") && Contains("cannot tell") && !Contains("has not committed"));
}

TEST_CASE_METHOD(Logs, "an entry that the next leader keeps is committed, and not replaced") {
  append(kOld, 11, kOld);
  beat(3, kOld, 11, 11, 10);
  state.take(heard(2, entries(order(kNew, 11, kOld, {view(kNew)})), 1));
  for (const std::uint64_t node : {1U, 2U}) beat(node, kNew, 12, 12, 12);
  CHECK_THAT(text(), Contains("[2] [2]\ncommitted up to 12") && !Contains("has not committed"));
  beat(3, kNew, 12, 12, 12);
  CHECK_THAT(text(), !Contains("n3 replaced") && !Contains("*]"));
}

}  // namespace gavel::sniffer::logs_test
