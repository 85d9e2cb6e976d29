// The sniffer's screen without a terminal. tests/cluster/sniffer_screen_test.py runs it in tmux.
#include <catch2/catch.hpp>

#include "common/wire/services/directory.hpp"
#include "tests/unit/tools/sniffer/sniffer_mock_cluster.hpp"
#include "tools/sniffer/screen/drawing.hpp"
#include "tools/sniffer/screen/filter_line.hpp"

namespace gavel::sniffer::screen_test {
namespace {

using Catch::Contains;
using Code = screen::Key::Code;

struct Screen : MockCluster<ScreenState> {
  Screen() : MockCluster("") {}

  Drawing draw() { return draw_screen(listener, "test", size); }
  std::string text() { return draw().frame.text(); }
  std::string press(const screen::Key& key) {
    listener.press(key, draw().viewport);
    while (listener.work()) continue;
    return text();
  }
  std::string type(std::string_view letters) {
    for (const char letter : letters)
      press(letter == '\n' ? screen::Key{Code::enter} : screen::Key{Code::text, {letter}});
    return text();
  }
  void bid(std::uint64_t number) { listener.take(call(1, number, 21, number)); }

  screen::Size size;
};

}  // namespace

TEST_CASE("a screen removes control characters, and keeps its columns without UTF-8") {
  CHECK(screen::displayable("a\x1b[2J\a\xc2\x9b\nb\xff") == "a[2J b?");
  CHECK(screen::displayable("n1 → Zoë 花", false) == "n1 > Zo? ??");
  CHECK(screen::fit("花瓶花瓶", 6) == "花瓶… ");
  CHECK(screen::tail("a花瓶", 3) == "瓶");
  CHECK(screen::wrap("one two seventeen", 7) == std::vector<std::string>{"one two", "sevente", "en"});
}

TEST_CASE_METHOD(Screen, "a paused screen keeps its selection while messages arrive, and still diagnoses") {
  for (std::uint64_t number = 1; number <= 30; ++number) bid(number);
  type("kk");
  bid(31);
  down = {2};
  names.learn_voters(kWholeCluster, {Uid{2}});
  run(4s);
  CHECK_THAT(text(), Contains("PAUSED") && Contains("FAULT: n2 is frozen") && !Contains("#31"));
  CHECK_THAT(type("\n"), Contains("FIELDS") && Contains("#29"));
  CHECK_THAT(type("f"), Contains("TRACE of request 21/29"));
  press({Code::escape});
  CHECK_THAT(press({Code::home}), Contains("#1\n") && !Contains("#29"));
  CHECK_THAT(press({Code::end}), Contains("#31") && !Contains("PAUSED"));
}

TEST_CASE_METHOD(Screen, "the screen's filter applies to earlier messages, and a wrong one can be corrected") {
  run(100ms);
  bid(1);
  CHECK_THAT(text(), Contains("#1") && !Contains("Heartbeat"));
  CHECK_THAT(type("/from=n2 type=Heartbeatq\n"), Contains("'Heartbeatq'") && Contains("Filter: from=n2"));
  CHECK_FALSE(listener.choices().quit);
  press({Code::backspace});
  CHECK_THAT(type("\n"), Contains("n2 → all") && !Contains("n1 → all") && !Contains("#1"));
  CHECK_THAT(press({Code::escape}), Contains("#1") && !Contains("Heartbeat"));
}

TEST_CASE_METHOD(Screen, "a word without a key in the screen's filter searches the summaries") {
  bid(1);
  listener.take(answer(1, 1, 41, wire::AnswerStatus::ok, "too low"));
  for (const std::string filter : {"REFUSED", "too low", "node=n1 refused", "(piano or \"too low\")", "not session"}) {
    CAPTURE(filter);
    CHECK_THAT(type("/" + filter + "\n"), Contains("refused (too low)") && !Contains("#1"));
    press({Code::escape});
  }
  const std::vector<std::string> arguments{"bidder=ann lee", "node=n1"};
  CHECK(arguments_of_filter_line(filter_line_of(arguments)) == arguments);
}

TEST_CASE_METHOD(Screen, "the screen follows the next bid if it has seen none") {
  CHECK_THAT(type("f"), Contains("Waiting for a bid"));
  bid(4);
  CHECK_THAT(text(), Contains("TRACE of request 21/4") && Contains("waiting for: its batch"));
}

TEST_CASE_METHOD(Screen, "every page of the screen fits the height of any terminal") {
  block({1}, {2, 3});
  block({2, 4}, {5});
  run(4s);
  bid(1);
  for (const screen::Size each : {screen::Size{1, 1}, {40, 10}, {80, 24}, {200, 60}}) {
    size = each;
    for (const char* keys : {"?", "n", "g", "d", "e", "f", "m", "\n", "x", "mm", "/type=x\n"}) {
      type(keys);
      press({Code::page_down});
      if (size.rows > 1) CHECK(draw().frame.lines.size() == size.rows);
    }
    press({Code::escape});
  }
}

TEST_CASE_METHOD(Screen, "the screen keeps a bounded number of bytes, and heartbeats do not displace a bid") {
  bid(1);
  type("h");
  Seen beat = heard(1, follower_beat(leader));
  beat.frame.resize(100'000);
  for (int i = 0; i < 500; ++i) listener.take(beat);
  CHECK(listener.messages().size() < 100);
  CHECK_THAT(type("h"), Contains("#1"));
}

TEST_CASE_METHOD(Screen, "polls and renewals of watches appear only with the other routine messages") {
  wire::TappedClient renewal;
  renewal.incoming = true;
  renewal.kind = wire::Watch::kKind;
  listener.take(tapped(1, renewal));
  Seen poll = call(1, 7, 0, 0);
  std::get<wire::TappedClient>(poll.body).request = directory::AskSales::kKind;
  listener.take(poll);
  listener.take(answer(1, 7, 1));
  CHECK_THAT(text(), !Contains("Watch") && !Contains("AskSales") && !Contains("Answer"));
  CHECK_THAT(type("h"), Contains("Watch") && Contains("AskSales") && Contains("Answer"));
}

TEST_CASE_METHOD(Screen, "of the elections after one failure, the screen shows the auction's first") {
  const Duration pause = GENERATE(Duration(100ms), Duration(60s));
  names.learn_group(GroupId{20}, "likes");
  for (const GroupId group : {kLot, GroupId{20}}) {
    wire::Token token;
    token.term = term(2, 2);
    token.ring = {Uid{1}, Uid{2}, Uid{3}};
    Seen seen = heard(2, token, 1);
    seen.group = group;
    listener.take(seen);
    now = now + pause;
  }
  listener.end();
  CHECK_THAT(type("e"), Contains(pause < 1s ? "election of lot-1" : "election of likes"));
}

}  // namespace gavel::sniffer::screen_test
