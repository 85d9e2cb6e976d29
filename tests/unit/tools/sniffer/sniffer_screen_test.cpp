// The sniffer's screen without a terminal. tests/cluster/sniffer_screen_test.py runs it in tmux.
#include <unistd.h>

#include <catch2/catch.hpp>
#include <filesystem>
#include <format>

#include "common/wire/services/directory.hpp"
#include "tests/unit/tools/sniffer/sniffer_mock_cluster.hpp"
#include "tests/unit/tools/sniffer/sniffer_row_traffic.hpp"
#include "tools/sniffer/capture/recording.hpp"
#include "tools/sniffer/screen/drawing.hpp"
#include "tools/sniffer/screen/filter_line.hpp"
#include "tools/sniffer/screen/recent_captures.hpp"

namespace gavel::sniffer::screen_test {
namespace {

using Catch::Contains;
using Code = screen::Key::Code;

struct Screen : MockCluster<ScreenState> {
  Screen() : MockCluster("") {}

  Drawing draw() {
    while (listener.work()) continue;
    return draw_screen(listener, "test", size);
  }
  std::string text() { return draw().frame.text(); }
  std::string press(const screen::Key& key) {
    listener.press(key, draw().viewport);
    return text();
  }
  std::string type(std::string_view letters) {
    for (const char letter : letters)
      press(letter == '\n' ? screen::Key{Code::enter} : screen::Key{Code::text, {letter}});
    return text();
  }
  void bid(std::uint64_t number) { listener.take(call(1, number, 21, number)); }
  void bid(std::uint64_t number, const std::string& bidder, std::int64_t euros, const Bytes& refusal = {}) {
    listener.take(named_call(call(1, number, 21, number), auction::Bid::kKind));
    listener.take(heard(1, batch_of_commands(number, {encoded_bid(bidder, euros)})));
    listener.take(answer(1, number, 28 + number, wire::AnswerStatus::ok, refusal));
  }

  void frame(std::uint64_t gateway, std::uint64_t kind, bool incoming, std::uint64_t request = 0) {
    wire::TappedClient tapped_frame;
    tapped_frame.incoming = incoming;
    tapped_frame.client = ClientId{77};
    tapped_frame.kind = kind;
    tapped_frame.request = request;
    if (kind == wire::Watch::kKind || kind == wire::Pushed::kKind) tapped_frame.group = kLot;
    listener.take(tapped(gateway, tapped_frame));
  }
  void connect(std::uint64_t gateway) {
    frame(gateway, wire::Hello::kKind, true);
    frame(gateway, wire::Welcome::kKind, false);
  }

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
  type("m");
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
  type("m");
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
  type("m");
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

TEST_CASE_METHOD(Screen, "following a client lists each connection and watch once, and the elections of its groups") {
  names.learn_label(ClientId{77}, "bot\x1b-1");
  run(100ms);
  connect(1);
  frame(1, wire::Welcome::kKind, false);
  for (int renewal = 0; renewal < 3; ++renewal) frame(1, wire::Watch::kKind, true);
  bid(1, "ann", 2, "too low");
  frame(1, wire::Pushed::kKind, false, auction::NewHighest::kKind);
  CHECK_THAT(text(), Contains("refused (too low)") && Contains("bot?-1") && !Contains("connect"));
  CHECK_THAT(type("c"),
             Contains("Following bot?-1") && Contains("client=000000000000004d") && Contains("event NewHighest"));
  CHECK(listener.rows().size() == 4);
  leader = term(2, 4);
  run(100ms);
  connect(2);
  CHECK_THAT(text(), Contains("replaces n3") && Contains("fail over from n1"));
  CHECK(listener.rows().size() == 6);
  CHECK_THAT(press({Code::escape}), !Contains("fail over"));
  CHECK_THAT(type("/label=bot\n"), Contains("bid 2.00"));
}

TEST_CASE_METHOD(Screen, "a gap is one row that no filter hides, and another cluster is one notice") {
  bid(1, "ann", 25);
  listener.on_gap(40, now);
  listener.on_gap(2, now + 1s);
  for (const char* neighbour : {"'a' at 10.0.0.1", "'b' at 10.0.0.2"}) listener.on_neighbour(neighbour, now);
  run(4s);
  CHECK_THAT(type("/bidder=ben\n"), Contains("gap: the sniffer missed 42 messages") && Contains("OK: no faults") &&
                                        Contains("'a' at 10.0.0.1") && !Contains("'b' at"));
  run(10s);
  listener.on_gap(1, now);
  CHECK_THAT(text(), Contains("missed 42 messages") && Contains("missed 1 message ") && !Contains("another cluster"));
}

TEST_CASE_METHOD(Screen, "a narrow list keeps the end of a member's address") {
  names.learn_node(Uid{1}, "queue.staging.example.org:7501");
  bid(1, "ann", 25);
  CHECK_THAT(type("r"), Contains("…") && Contains("org:7501 "));
}

TEST_CASE("a saved recording has the newest captures, and the names from those that were dropped") {
  const std::filesystem::path directory =
      std::filesystem::temp_directory_path() / std::format("gavel-saved-{}", ::getpid());
  RecentCaptures captures(2000);
  CHECK_FALSE(captures.save("here", directory));
  Names known;
  known.learn_node(Uid{1}, "n1");
  captures.add({WallTime{1}, Channel::names, {}, known.encode()});
  for (int i = 0; i < 100; ++i) captures.add({WallTime{2}, Channel::datagram, {}, std::to_string(i)});
  CHECK_FALSE(captures.save("here", directory));
  std::filesystem::create_directory(directory);
  CHECK_THAT(captures.save("here", directory).value(), Contains("saved-1.gsniff"));
  CHECK_THAT(captures.save("here", directory).value(), Contains("saved-2.gsniff"));
  auto reader = RecordingReader::open(directory / "saved-1.gsniff").value();
  std::filesystem::remove_all(directory);
  CHECK(reader.next().value().payload == known.encode());
  std::vector<Bytes> payloads;
  while (const auto capture = reader.next()) payloads.push_back(capture->payload);
  REQUIRE((payloads.size() > 5 && payloads.size() < 20));
  CHECK(payloads.back() == "99");
}

TEST_CASE_METHOD(Screen, "every page of the screen fits the height of any terminal") {
  block({1}, {2, 3});
  block({2, 4}, {5});
  run(4s);
  bid(1);
  for (const screen::Size each : {screen::Size{1, 1}, {40, 7}, {80, 10}, {80, 17}, {80, 24}, {200, 60}}) {
    size = each;
    for (const char* keys : {"?", "n", "g", "d", "e", "s", "l", "f", "r", "m", "\n", "x", "mm", "/type=x\n"}) {
      type(keys);
      press({Code::page_down});
      if (size.rows > 1) CHECK(draw().frame.lines.size() == size.rows);
    }
    press({Code::escape});
  }
}

TEST_CASE_METHOD(Screen, "the screen keeps a bounded number of bytes, and heartbeats do not displace a bid") {
  type("m");
  bid(1);
  type("h");
  Seen beat = heard(1, follower_beat(leader));
  beat.frame.resize(100'000);
  for (int i = 0; i < 500; ++i) listener.take(beat);
  CHECK(listener.messages().size() < 100);
  CHECK_THAT(type("h"), Contains("#1"));
}

TEST_CASE_METHOD(Screen, "polls, read rounds and renewals of watches appear only with the other routine messages") {
  type("m");
  wire::TappedClient renewal;
  renewal.incoming = true;
  renewal.kind = wire::Watch::kKind;
  listener.take(tapped(1, renewal));
  Seen poll = call(1, 7, 0, 0);
  std::get<wire::TappedClient>(poll.body).request = directory::AskSales::kKind;
  listener.take(poll);
  listener.take(answer(1, 7, 1));
  listener.take(heard(1, wire::ReadIndex{}, 3));
  listener.take(heard(3, wire::ReadIndexReply{}, 1));
  CHECK_THAT(text(), !Contains("ReadIndex") && !Contains("Watch") && !Contains("AskSales") && !Contains("Answer"));
  CHECK_THAT(type("h"), Contains("ReadIndex") && Contains("Watch") && Contains("AskSales") && Contains("Answer"));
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

TEST_CASE_METHOD(Screen, "e opens the last failover, and not a later transfer or a group's first election") {
  names.learn_group(GroupId{20}, "lot-2");
  const auto elect = [this](GroupId group, const wire::Term& won, bool is_transfer) {
    wire::Token token = token_of_three(won);
    token.hand_over = is_transfer;
    const std::uint64_t winner = won.uid.value;
    const std::uint64_t index = 10 * won.round;
    for (Seen seen : {heard(winner, token, 1), heard(winner, order(won, index, leader, {view(won)})),
                      heard(winner, leader_beat(won, index + 1, index + 1))}) {
      seen.group = group;
      listener.take(seen);
    }
    listener.tick(now = now + 5s);
  };
  size = {80, 11};
  CHECK_THAT(text(), Contains("e election  l logs  m messages"));
  elect(kLot, term(2, 3), true);
  CHECK_THAT(type("e"), Contains("won by n3 for term 2.n3"));
  elect(kLot, term(3, 2), false);
  elect(kLot, term(4, 3), true);
  elect(GroupId{20}, term(1, 3), false);
  CHECK_THAT(text(), Contains("won by n2 for term 3.n2 (election 2 of 4)"));
  CHECK_THAT(type("ee"), Contains("won by n2 for term 3.n2 (election 2 of 4)"));
  size.rows = 7;
  CHECK_THAT(press({Code::end}), Contains(" n2\n") && Contains("ms since the first step"));
  press({Code::right});
  elect(kLot, term(5, 2), false);
  CHECK_THAT(text(), Contains("won by n3 for term 4.n3"));
}

TEST_CASE_METHOD(Screen, "the screen's trace gives the commit no route") {
  listener.take(named_call(call(1, 1, 21, 1), auction::Bid::kKind));
  listener.take(heard(1, batch(ref(1, 9), 21, 1)));
  listener.take(heard(3, order(leader, 40, leader, {entry(leader, {ref(1, 9)})}, 40)));
  for (const std::uint64_t node : {1U, 2U, 3U}) listener.take(heard(node, ack(leader, 41, 40)));
  CHECK_THAT(type("\n"), Contains("n3 → all     ack 41") && Contains("ms               committed by 3 of 4 voters"));
}

TEST_CASE_METHOD(Screen, "the screen opens on the requests, and one key or a filter for messages shows the messages") {
  bid(1, "ann", 25);
  listener.take(heard(2, ack(leader, 29)));
  const auto shows_rows =
      Contains("22:13:20 ann     bid 25.00          lot-1     n1     29 accepted           <1 ms\n");
  CHECK_THAT(text(), shows_rows && !Contains("durable 29"));
  CHECK_THAT(type("m"), Contains("durable 29"));
  CHECK_THAT(type("m"), shows_rows);
  CHECK_THAT(type("/type=Ack\n"), Contains("durable 29"));
  CHECK_THAT(type("m"), Contains("matches only messages"));
  CHECK_THAT(press({Code::escape}), shows_rows);
}

TEST_CASE_METHOD(Screen, "a row on the screen changes in place, and the filter follows it") {
  bid(1);
  CHECK_THAT(type("/not answered\n"), Contains("waiting"));
  run(11s);
  CHECK_THAT(text(), Contains("no response seen") && !Contains("waiting "));
  listener.take(answer(1, 1, 29));
  CHECK_THAT(text(), Contains("No row matches"));
  CHECK_THAT(press({Code::escape}), Contains("11.0 s"));
  CHECK(listener.rows().size() == 1);
}

TEST_CASE_METHOD(Screen, "Enter and f trace the listed bid, and not a later one") {
  bid(1, "ann", 2, "too low");
  bid(2, "ben", 25);
  const std::string keys =
      GENERATE("kk\n", "kkf", "/bidder=ann\nf", "/ann refused\n\n", "m/bidder=ann\nf", "m/refused\nf");
  CAPTURE(keys);
  CHECK_THAT(type(keys), Contains("TRACE of request 21/1") && Contains("response refused (too low)"));
}

TEST_CASE_METHOD(Screen, "a trace counts the voters of its own time") {
  names.learn_voters(kLot, {Uid{1}, Uid{2}, Uid{3}}, now);
  bid(1, "ann", 25);
  listener.take(heard(3, order(term(1, 3), 28, term(1, 3), {entry(term(1, 3), {ref(1, 1)})}, 28)));
  for (const std::uint64_t voter : {3, 2, 1}) listener.take(heard(voter, ack(term(1, 3), 29, 29)));
  names.learn_voters(kLot, {Uid{1}, Uid{2}, Uid{4}}, now + 6s);
  CHECK_THAT(type("k\n"), Contains("committed by 2 of 3") && !Contains("not a voter") && !Contains("an ack from"));
}

TEST_CASE_METHOD(Screen, "the screen shows the whole reason of a malformed request at any width") {
  const std::string why = "Bid.amount: an amount expected";
  for (std::uint64_t number = 1; number <= 30; ++number) bid(number, "ann", 25, "malformed: " + why);
  bid(31, "ben", 26);
  for (const screen::Size each : {screen::Size{40, 7}, {80, 10}, {80, 24}}) {
    size = each;
    CHECK(draw().frame.lines.size() == each.rows);
    CHECK_THAT(text(), Contains("└ " + why) && Contains("accepted"));
  }
  CHECK_THAT(press({Code::home}), Contains("└ " + why) && Contains(" 29 "));
  size = {140, 24};
  CHECK_THAT(text(), Contains("refused (malformed: " + why + ")") && !Contains("└"));
}

TEST_CASE_METHOD(Screen, "in a batch of several bids, f traces the one that matches the filter") {
  listener.take(heard(1, batch_of_commands(1, {encoded_bid("ben", 25), encoded_bid("ann", 2)})));
  CHECK_THAT(type("m/bidder=ann\nf"), Contains("TRACE of request 21/2"));
}

TEST_CASE_METHOD(Screen, "the stalled reads of a long outage do not push the last bid off the screen") {
  std::uint64_t id = 0;
  const auto stall_reads = [&] {
    for (int i = 0; i < 3; ++i) {
      for (const GroupId group : {kLot, kDirectoryGroup})
        listener.take(named_call(call(1, id += 0x100, 0, 0), auction::AskShow::kKind, group));
      now = now + 6s;
      listener.tick(now);
      draw();
    }
  };
  bid(1, "ann", 25);
  stall_reads();
  CHECK(listener.rows().size() == 3);
  CHECK(listener.rows().back()->state == RequestRow::State::waiting);
  bid(2, "ben", 30);
  stall_reads();
  const auto listed = listener.rows();
  CHECK(listed.size() == 6);
  type("h");
  CHECK(listener.rows().size() == 14);
  type("h");
  CHECK(listener.rows() == listed);
  type("/type=AskShow\n");
  CHECK(listener.rows().size() == 12);
}

TEST_CASE_METHOD(Screen, "a row that has outlived its messages says that its trace is gone") {
  bid(1, "ann", 25);
  for (int i = 0; i < 50; ++i) {
    Seen large = heard(2, ack(leader, 29));
    large.frame.resize(100'000);
    listener.take(large);
  }
  CHECK_THAT(type("\n"), Contains("The trace is gone") && Contains("request: bid 25.00"));
}

TEST_CASE_METHOD(Screen, "Enter opens the election of its row, which bids do not displace") {
  for (const std::uint64_t winner : {2U, 3U}) {
    const wire::Term won = term(winner, winner);
    listener.take(heard(winner, token_of_three(won), 1));
    listener.take(heard(winner, order(won, 10 * winner, leader, {view(won)})));
    listener.take(heard(winner, leader_beat(won, 10 * winner + 1, 10 * winner + 1)));
  }
  listener.tick(now + 2s);
  for (std::uint64_t number = 1; number <= RowList::kMostRows; ++number) bid(number);
  draw();
  CHECK(listener.rows().size() == RowList::kMostRows);
  CHECK_THAT(type("/node=n2\n\n"), Contains("won by n3"));
  press({Code::escape});
  CHECK_THAT(type("kk\n"), Contains("won by n2"));
}

TEST_CASE_METHOD(Screen, "a low screen keeps the diagnosis and the requests, and adds tables where they fit") {
  run(4s);
  for (std::uint64_t number = 1; number <= 7; ++number) bid(number, "bidder" + std::to_string(number), 25);
  size = {80, 10};
  CHECK_THAT(text(), Contains("OK: no faults") && Contains("bidder1") && Contains("bidder7") && !Contains("LEADER"));
  size = {80, 17};
  CHECK_THAT(text(), Contains("bidder1") && Contains("LEADER") && !Contains("RECEIVES FROM"));
  size = {80, 23};
  CHECK_THAT(text(), Contains("bidder1") && Contains("LEADER") && Contains("RECEIVES FROM"));
}

TEST_CASE_METHOD(Screen, "a wide screen puts its tables side by side, and lists more requests") {
  run(4s);
  for (std::uint64_t number = 1; number <= 12; ++number) bid(number, "bidder" + std::to_string(number), 25);
  size = {160, 24};
  CHECK_THAT(text(), Contains("bidder1 ") && Contains("bidder12") && Contains("DOES NOT RECEIVE FROM    GROUP"));
}

TEST_CASE_METHOD(Screen, "in 80 columns, an election names both nodes by their default names") {
  names.learn_node(Uid{1}, "node-d31b14");
  names.learn_node(Uid{2}, "node-0a77c2");
  bid(1, "ann", 2, "too low");
  for (const std::uint64_t node : {1U, 2U}) listener.take(heard(node, leader_beat(term(node, node), 29, 29)));
  CHECK_THAT(text(), Contains("node-0a77c2 replaces node-d31b14") && Contains("refused (too low)"));
}

TEST_CASE_METHOD(Screen, "in 80 columns, default names hide no peer, no silent voter and no receiver") {
  for (std::uint64_t node = 1; node <= 5; ++node) names.learn_node(Uid{node}, "node-7df5a" + std::to_string(node));
  busy = true;
  run(2s);
  down = {4};
  run(4s);
  CHECK_THAT(text(), Contains("DOES NOT RECEIVE FROM") && Contains("7df5a2 7df5a3 7df5a5  "));
  CHECK_THAT(text(), Contains("node-7df5a3  1.7df5a3") && Contains("7df5a4 silent"));
  bid(1);
  CHECK_THAT(type("m"), Contains("client → 7df5a1"));
  size = {160, 24};
  CHECK_THAT(text(), Contains("client → node-7df5a1"));
}

TEST_CASE_METHOD(Screen, "a row fits any width, and keeps its bid and its result") {
  names.learn_group(kLot, std::string(60, 'g'));
  bid(1, std::string(60, 'b'), 25, "below increment");
  for (size = {40, 10}; size.columns < 220; size.columns += 5) {
    const std::string row = draw().frame.lines.at(2).text();
    CHECK(screen::width_of(row) <= size.columns);
    CHECK_THAT(row, Contains("bid 25.00") && Contains("refused"));
  }
}

}  // namespace gavel::sniffer::screen_test
