// Elections and recoveries are found in the traffic, from their beginnings to their ends, without the noise between,
// and in the order of cause and effect, whatever arrived first.
#include <algorithm>
#include <catch2/catch.hpp>
#include <sstream>

#include "tests/unit/tools/sniffer/sniffer_bus.hpp"
#include "tools/sniffer/stories/stories.hpp"

namespace gavel::sniffer::stories_test {
namespace {

const auto kOld = term(5, 4);
const auto kNew = term(6, 3);

struct Heard : MadeBus {
  explicit Heard(std::unique_ptr<StoryFinder> (*find)(const Names&)) : finder(find(names)) {}
  template <class Message>
  void hear(std::uint64_t from, Message message, std::uint64_t to = 0) {
    finder->take(heard(from, std::move(message), to));
    pass(1ms);
  }
  void pass(Duration time) {
    now = now + time;
    finder->tick(now);
  }
  /// The `hops`-th of its way.
  static wire::Token token_of(wire::Term term, std::vector<std::uint64_t> votes, std::uint32_t hops) {
    wire::Token token;
    token.term = term;
    token.ring = {Uid{1}, Uid{2}, Uid{3}, Uid{4}};
    for (const auto uid : votes) token.votes.push_back({Uid{uid}, kOld, Slot{9}, {}});
    token.hops = hops;
    token.id = hops;
    return token;
  }
  void token(std::uint64_t from, std::uint64_t to, std::vector<std::uint64_t> votes, std::uint32_t hops,
             bool answered = true) {
    hear(from, token_of(kNew, std::move(votes), hops), to);
    if (answered) hear(to, wire::TokenAck{hops}, from);
  }
  /// n4 led, and is heard no more.
  void n4_dies() {
    for (int i = 0; i < 3; ++i) {
      hear(4, leader_beat(kOld, 9, 9));
      for (const std::uint64_t uid : {1, 2, 3}) hear(uid, follower_beat(kOld));
    }
    for (const std::uint64_t uid : {1, 2, 3}) {
      wire::Beat deaf;
      deaf.promised = kOld;
      hear(uid, deaf);
    }
  }
  void view_and_acks() {
    hear(3, order(kNew, 9, kOld, {view(kNew)}, 9));
    for (const std::uint64_t uid : {3, 1, 2}) hear(uid, ack(kNew, 10, 9));
  }
  std::vector<std::string> labels() const {
    std::vector<std::string> out;
    for (const auto& step : finder->story().steps)
      out.push_back(names.node(step.from.uid) + ": " + step.label +
                    (step.times > 1 ? " ×" + std::to_string(step.times) : ""));
    return out;
  }

  std::unique_ptr<StoryFinder> finder;
};

}  // namespace

TEST_CASE("an election is told from the old leader's last beat to the majority's acks of the new view") {
  Heard bus(find_election);
  bus.n4_dies();
  bus.token(3, 4, {3}, 1, false);
  bus.pass(400ms);
  bus.token(3, 1, {3}, 2);
  bus.token(1, 2, {3, 1}, 3);
  bus.token(2, 3, {3, 1, 2}, 4);
  bus.hear(3, wire::Fetch{kNew, Slot{10}, true}, 2);
  wire::Entries entries;
  entries.term = kNew;
  entries.previous = Slot{9};
  entries.entries.resize(2);
  entries.recovery = true;
  bus.hear(2, entries, 3);
  bus.hear(3, MadeBus::order(kNew, 11, kOld, {MadeBus::view(kNew)}, 9));
  for (const std::uint64_t uid : {3, 1, 2}) bus.hear(uid, MadeBus::ack(kNew, 12, 9));
  bus.pass(200ms);
  REQUIRE(bus.finder->whole());
  CHECK(bus.finder->story().title == "election of lot-1, won by n3 for term 6.n3");
  CHECK(bus.labels() == std::vector<std::string>{
                            "n4: last heartbeat as leader of 5.n4", "n1: lost the leader", "n2: lost the leader",
                            "n3: lost the leader", "n3: token 6.n3 {n3}: no response from n4", "n3: token 6.n3 {n3}",
                            "n1: token 6.n3 {n3 n1}", "n2: token 6.n3 {n3 n1 n2} returns", "n3: fetches log from 10",
                            "n2: entries 10..11", "n3: leader of 6.n3 from index 12", "n3: ack 12", "n1: ack 12",
                            "n2: ack 12", "n3: committed by 3 of 4 voters after 419 ms"});
}

TEST_CASE("the token's way home belongs to the election though it is heard after the new leader's view") {
  Heard bus(find_election);
  bus.n4_dies();
  bus.token(3, 1, {3}, 1);
  bus.token(1, 2, {3, 1}, 2);
  bus.hear(3, MadeBus::order(kNew, 9, kOld, {MadeBus::view(kNew)}, 9));
  for (const std::uint64_t uid : {3, 1}) bus.hear(uid, MadeBus::ack(kNew, 10, 9));
  bus.token(2, 3, {3, 1, 2}, 3);
  bus.hear(2, MadeBus::ack(kNew, 10, 9));
  bus.pass(200ms);
  REQUIRE(bus.finder->whole());
  CHECK(bus.labels() == std::vector<std::string>{"n4: last heartbeat as leader of 5.n4", "n1: lost the leader",
                                                 "n2: lost the leader", "n3: lost the leader", "n3: token 6.n3 {n3}",
                                                 "n1: token 6.n3 {n3 n1}", "n2: token 6.n3 {n3 n1 n2} returns",
                                                 "n3: leader of 6.n3 from index 10", "n3: ack 10", "n1: ack 10",
                                                 "n2: ack 10", "n3: committed by 3 of 4 voters after 16 ms"});
}

TEST_CASE("an election waits a second for the token's last hop") {
  for (const bool arrives : {true, false}) {
    Heard bus(find_election);
    bus.token(3, 1, {3}, 1);
    bus.token(1, 2, {3, 1}, 2);
    bus.token(2, 4, {3, 1, 2}, 3, false);
    bus.view_and_acks();
    bus.pass(200ms);
    CHECK_FALSE(bus.finder->whole());
    if (arrives)
      bus.token(4, 3, {3, 1, 2, 4}, 4);
    else
      bus.pass(1s);
    CHECK(bus.finder->whole());
    CHECK((bus.labels().at(3) == "n4: token 6.n3 {n3 n1 n2 n4} returns") == arrives);
  }
}

TEST_CASE("an election waits for the quorum's acks after a node has announced the commit") {
  Heard bus(find_election);
  bus.token(3, 1, {3}, 1);
  bus.token(1, 2, {3, 1}, 2);
  bus.token(2, 3, {3, 1, 2}, 3);
  bus.hear(3, MadeBus::order(kNew, 9, kOld, {MadeBus::view(kNew)}, 9));
  bus.hear(3, MadeBus::ack(kNew, 10, 10));
  bus.pass(200ms);
  for (const std::uint64_t uid : {1, 2}) bus.hear(uid, MadeBus::ack(kNew, 10, 9));
  REQUIRE(bus.finder->whole());
  CHECK(bus.labels().back().starts_with("n3: committed by 3 of 4 voters"));
}

TEST_CASE("the token goes round the ring in order, and no time steps back, in whatever order its hops are heard") {
  std::vector<std::size_t> order{0, 1, 2};
  do {
    CAPTURE(order);
    Heard bus(find_election);
    bus.n4_dies();
    const std::vector<std::pair<std::uint64_t, std::uint64_t>> hops{{3, 1}, {1, 2}, {2, 3}};
    const std::vector<std::vector<std::uint64_t>> votes{{3}, {3, 1}, {3, 1, 2}};
    for (const auto i : order) bus.token(hops[i].first, hops[i].second, votes[i], static_cast<std::uint32_t>(i + 1));
    bus.view_and_acks();
    bus.pass(200ms);
    REQUIRE(bus.finder->whole());
    const auto labels = bus.labels();
    REQUIRE(labels.size() == 12);
    CHECK(
        std::vector(labels.begin() + 4, labels.begin() + 7) ==
        std::vector<std::string>{"n3: token 6.n3 {n3}", "n1: token 6.n3 {n3 n1}", "n2: token 6.n3 {n3 n1 n2} returns"});
    const auto steps = bus.finder->story().steps;
    CHECK(std::is_sorted(steps.begin(), steps.end(), [](const Step& a, const Step& b) { return a.at < b.at; }));
  } while (std::next_permutation(order.begin(), order.end()));
}

TEST_CASE("an election whose view was not seen ends when the new leader is heard to lead, and says so") {
  for (const bool beats : {true, false}) {
    Heard bus(find_election);
    bus.n4_dies();
    bus.token(1, 2, {3, 1}, 2);
    bus.token(2, 3, {3, 1, 2}, 3);
    bus.hear(2, MadeBus::ack(kNew, 10, 9));
    bus.pass(500ms);
    CHECK_FALSE(bus.finder->whole());
    if (beats)
      for (int i = 0; i < 2; ++i) bus.hear(3, MadeBus::leader_beat(kNew, 10, 10));
    else
      bus.hear(3, MadeBus::order(kNew, 10, kNew, {MadeBus::entry(kNew, {MadeBus::ref(1, 1)})}, 10));
    bus.pass(200ms);
    REQUIRE(bus.finder->whole());
    CHECK(bus.finder->story().title == "election of lot-1, won by n3 for term 6.n3");
    CHECK(bus.labels().back() == "n3: leader of 6.n3 (first entry not seen)");
  }
}

TEST_CASE("an election waits for the first entry of a leader that has only sent heartbeats") {
  Heard bus(find_election);
  bus.n4_dies();
  bus.token(1, 2, {3, 1}, 2);
  bus.token(2, 3, {3, 1, 2}, 3);
  for (int i = 0; i < 2; ++i) bus.hear(3, MadeBus::leader_beat(kNew, 10, 9));
  bus.pass(200ms);
  CHECK_FALSE(bus.finder->whole());
  bus.view_and_acks();
  CHECK(bus.labels().back().starts_with("n3: committed by 3 of 4"));
}

TEST_CASE("an election whose beginning was not seen says what its times count from") {
  Heard whole(find_election);
  whole.n4_dies();
  Heard bus(find_election);
  for (auto* one : {&whole, &bus}) {
    one->token(3, 1, {3}, 1);
    one->token(1, 2, {3, 1}, 2);
    one->token(2, 3, {3, 1, 2}, 3);
    one->view_and_acks();
    one->pass(200ms);
    REQUIRE(one->finder->whole());
  }
  CHECK(whole.finder->story().since.empty());
  CHECK(bus.finder->story().since == "its first token");
}

TEST_CASE("an election does not last until somebody bids again, where its view and all beats are missing") {
  MadeBus bus;
  std::ostringstream out;
  LadderOptions options;
  options.list = options.jsonl = true;
  const auto view = make_ladder(out, bus.names, options);
  const auto hear = [&](const Seen& seen) {
    view->show(seen);
    bus.now = bus.now + 1ms;
    view->tick(bus.now);
  };
  hear(bus.heard(3, Heard::token_of(kNew, {3}, 1), 1));
  hear(bus.heard(1, Heard::token_of(kNew, {3, 1}, 2), 2));
  hear(bus.heard(2, Heard::token_of(kNew, {3, 1, 2}, 3), 3));
  bus.now = bus.now + 5s;
  hear(bus.heard(3, MadeBus::order(kNew, 10, kNew, {MadeBus::entry(kNew, {MadeBus::ref(1, 1)})}, 10)));
  bus.now = bus.now + 200ms;
  view->tick(bus.now);
  INFO(out.str());
  CHECK(out.str().find("\"duration_us\":2000,") != std::string::npos);
  CHECK(view->shown() == "1 election");
}

TEST_CASE("a candidate that swallows a lower one's token begins after it") {
  Heard bus(find_election);
  bus.n4_dies();
  bus.hear(3, Heard::token_of(kNew, {3}, 1), 1);
  bus.hear(2, Heard::token_of(term(6, 2), {2}, 1), 3);
  bus.token(1, 2, {3, 1}, 2);
  bus.token(2, 3, {3, 1, 2}, 3);
  bus.view_and_acks();
  bus.pass(200ms);
  const auto labels = bus.labels();
  const auto place = [&labels](const char* label) { return std::find(labels.begin(), labels.end(), label); };
  REQUIRE(place("n2: token 6.n2 {n2}") != labels.end());
  CHECK(place("n2: token 6.n2 {n2}") < place("n3: token 6.n3 {n3}"));
}

TEST_CASE("a leader that died is gone from its election, and one that hands over is not") {
  Heard bus(find_election);
  bus.n4_dies();
  bus.token(3, 1, {3}, 1);
  bus.token(1, 2, {3, 1}, 2);
  bus.token(2, 3, {3, 1, 2}, 3);
  bus.view_and_acks();
  bus.pass(200ms);
  CHECK(bus.finder->story().gone == std::set<Actor>{{true, Uid{4}}});
  CHECK(bus.finder->story().ring == std::vector<Uid>{Uid{1}, Uid{2}, Uid{3}, Uid{4}});

  Heard given(find_election);
  given.hear(4, MadeBus::leader_beat(kOld, 9, 9));
  given.hear(4, wire::HandOver{kOld, false}, 3);
  given.token(3, 4, {3}, 1);
  given.token(4, 3, {3, 4}, 2);
  given.hear(3, MadeBus::order(kNew, 9, kOld, {MadeBus::view(kNew)}, 9));
  for (const std::uint64_t uid : {3, 4, 1}) given.hear(uid, MadeBus::ack(kNew, 10, 9));
  given.pass(200ms);
  REQUIRE(given.finder->whole());
  CHECK(given.finder->story().gone.empty());
}

TEST_CASE("one election after the other is found, of several groups at the same time too") {
  Heard bus(find_election);
  const auto elect = [&bus](wire::Term won) {
    for (const GroupId group : {kLot, GroupId{12}}) {
      auto token = bus.heard(3, Heard::token_of(won, {3}, 1), 1);
      token.group = group;
      bus.finder->take(token);
    }
    for (const GroupId group : {GroupId{12}, kLot}) {
      auto view = bus.heard(3, MadeBus::order(won, 9, kOld, {MadeBus::view(won)}, 9));
      view.group = group;
      bus.finder->take(view);
      for (const std::uint64_t uid : {3, 1, 2}) {
        auto ack = bus.heard(uid, MadeBus::ack(won, 10, 9));
        ack.group = group;
        bus.finder->take(ack);
      }
      bus.pass(1ms);
    }
  };
  elect(kNew);
  elect(term(7, 3));  // before what is late of the first one could have come
  bus.pass(1100ms);   // No token's last hop arrives.
  std::vector<std::string> titles;
  for (; bus.finder->whole(); bus.finder->go_on()) titles.push_back(bus.finder->story().title);
  CHECK(titles == std::vector<std::string>{
                      "election of lot-1, won by n3 for term 6.n3", "election of group 12, won by n3 for term 6.n3",
                      "election of lot-1, won by n3 for term 7.n3", "election of group 12, won by n3 for term 7.n3"});
}

TEST_CASE("acks of the new view that arrive before its order belong to the election") {
  Heard bus(find_election);
  bus.token(3, 1, {3}, 1);
  bus.token(1, 3, {3, 1}, 2);
  bus.hear(1, MadeBus::ack(kNew, 12, 9));
  bus.hear(2, MadeBus::ack(kNew, 12, 9));
  bus.hear(3, MadeBus::order(kNew, 11, kOld, {MadeBus::view(kNew)}, 9));
  bus.hear(3, MadeBus::ack(kNew, 12, 9));
  bus.pass(200ms);
  CHECK(bus.finder->whole());
}

TEST_CASE("a recovery is told until the member has caught up, and questions that repeat are one step") {
  Heard bus(find_recovery);
  bus.hear(3, MadeBus::ack(kOld, 30, 30));
  for (int i = 0; i < 3; ++i) {
    bus.hear(2, wire::SnapshotFetch{kOld, Slot{20}, 0, false}, 3);
    wire::SnapshotChunk chunk;
    chunk.term = kOld;
    chunk.slot = Slot{20};
    chunk.size = 900;
    bus.hear(3, chunk, 2);
  }
  bus.hear(2, wire::Fetch{kOld, Slot{21}, false}, 3);
  wire::Entries entries;
  entries.term = kOld;
  entries.previous = Slot{20};
  entries.entries.resize(10);
  bus.hear(3, entries, 2);
  bus.hear(2, MadeBus::ack(kOld, 30, 20));
  CHECK_FALSE(bus.finder->whole());
  bus.pass(500ms);
  REQUIRE(bus.finder->whole());
  CHECK(bus.finder->story().title == "recovery of n2 in lot-1");
  CHECK(bus.labels() == std::vector<std::string>{"n2: fetches the next chunk ×3", "n3: snapshot at 20, 900 bytes ×3",
                                                 "n2: fetches log from 21", "n3: entries 21..30",
                                                 "n2: ack 30: caught up"});
}

TEST_CASE("an answer that is heard before its question is told after it") {
  Heard bus(find_recovery);
  wire::Entries entries;
  entries.term = kOld;
  entries.previous = Slot{20};
  entries.entries.resize(10);
  bus.hear(3, entries, 2);
  bus.hear(2, wire::Fetch{kOld, Slot{21}, false}, 3);
  bus.hear(2, MadeBus::ack(kOld, 30, 20));
  bus.pass(500ms);
  REQUIRE(bus.finder->whole());
  CHECK(bus.labels() ==
        std::vector<std::string>{"n2: fetches log from 21", "n3: entries 21..30", "n2: ack 30: caught up"});
}

TEST_CASE("an election by votes is told from the last beat through trial and votes to the acks of a majority") {
  Heard bus(find_election);
  bus.n4_dies();
  const wire::Vote theirs{{}, kOld, Slot{9}, {}};
  for (const bool trial : {true, false}) {
    for (const std::uint64_t uid : {1, 2, 4}) bus.hear(3, wire::AskVote{kNew, theirs, trial, false}, uid);
    bus.hear(1, wire::Voted{kNew, trial, true, {Uid{1}, kOld, Slot{9}, {}}, trial ? kOld : kNew}, 3);
    if (trial) bus.hear(2, wire::Voted{kNew, true, false, {Uid{2}, kOld, Slot{9}, {}}, kOld}, 3);
  }
  const auto view = MadeBus::entries(MadeBus::order(kNew, 9, kOld, {MadeBus::view(kNew)}, 9));
  bus.hear(3, view, 1);  // before the vote that elected it
  bus.hear(2, wire::Voted{kNew, false, true, {Uid{2}, kOld, Slot{9}, {}}, kNew}, 3);
  bus.hear(3, view, 2);
  for (const std::uint64_t uid : {1, 2}) bus.hear(uid, MadeBus::ack(kNew, 10, 9), 3);
  bus.pass(200ms);
  REQUIRE(bus.finder->whole());
  CHECK(bus.finder->story().title == "election of lot-1, won by n3 for term 6.n3");
  CHECK(bus.labels() == std::vector<std::string>{
                            "n4: last heartbeat as leader of 5.n4", "n1: lost the leader", "n2: lost the leader",
                            "n3: lost the leader", "n3: requests a pre-vote for 6.n3",
                            "n3: requests a pre-vote for 6.n3", "n3: requests a pre-vote for 6.n3: no response from n4",
                            "n1: grants a pre-vote", "n2: refuses: in term 5.n4", "n3: requests a vote for 6.n3",
                            "n3: requests a vote for 6.n3", "n3: requests a vote for 6.n3: no response from n4",
                            "n1: votes for 6.n3", "n2: votes for 6.n3", "n3: leader of 6.n3 from index 10",
                            "n1: ack 10", "n2: ack 10", "n3: committed by 2 of 4 voters and the leader after 20 ms"});
  CHECK(std::ranges::count(bus.finder->story().steps, Step::Shape::cast, &Step::shape) == 0);
}

TEST_CASE("an election by votes is a failover unless the leader has asked for it") {
  const bool is_transfer = GENERATE(false, true);
  Heard bus(find_election);
  bus.hear(4, MadeBus::leader_beat(kOld, 9, 9));
  bus.hear(3, wire::AskVote{kNew, {{}, kOld, Slot{9}, {}}, false, is_transfer}, 1);
  CHECK(bus.finder->story().is_failover == !is_transfer);
}

TEST_CASE("a recovery shows an ack to the leader alone as an arrow") {
  Heard bus(find_recovery);
  bus.hear(2, wire::Fetch{kOld, Slot{21}, false}, 3);
  bus.hear(3, MadeBus::entries(MadeBus::order(kOld, 20, kOld, {MadeBus::entry(kOld, {})}, 20)), 2);
  bus.hear(2, MadeBus::ack(kOld, 21, 20), 3);
  bus.pass(500ms);
  const Step last = bus.finder->story().steps.back();
  CHECK(last.label == "ack 21: caught up");
  CHECK(last.shape == Step::Shape::arrow);
  CHECK(last.to.uid == Uid{3});
}

TEST_CASE("an election shows the votes that reach the sniffer before the first request for a vote") {
  Heard bus(find_election);
  bus.n4_dies();
  for (const std::uint64_t uid : {1, 2})
    bus.hear(uid, wire::Voted{kNew, false, true, {Uid{uid}, kOld, Slot{9}, {}}, kNew}, 3);
  for (const std::uint64_t uid : {1, 2}) bus.hear(3, wire::AskVote{kNew, {{}, kOld, Slot{9}, {}}, false, false}, uid);
  CHECK(bus.labels() == std::vector<std::string>{"n4: last heartbeat as leader of 5.n4", "n1: lost the leader",
                                                 "n2: lost the leader", "n3: lost the leader",
                                                 "n3: requests a vote for 6.n3", "n1: votes for 6.n3",
                                                 "n3: requests a vote for 6.n3", "n2: votes for 6.n3"});
}

TEST_CASE("an election keeps its order whether the winner's or the voters' messages reach the sniffer late") {
  for (const bool winner_is_late : {false, true}) {
    CAPTURE(winner_is_late);
    Heard bus(find_election);
    bus.n4_dies();
    const auto hear_winner = [&bus] {
      for (const std::uint64_t uid : {1, 2})
        bus.hear(3, wire::AskVote{kNew, {{}, kOld, Slot{9}, {}}, false, false}, uid);
      bus.hear(3, MadeBus::entries(MadeBus::order(kNew, 9, kOld, {MadeBus::view(kNew)}, 9)), 1);
    };
    if (!winner_is_late) hear_winner();
    bus.pass(100ms);
    bus.hear(1, wire::Voted{kNew, false, true, {Uid{1}, kOld, Slot{9}, {}}, kNew}, 3);
    bus.hear(1, MadeBus::ack(kNew, 10, 9), 3);
    if (winner_is_late) hear_winner();
    bus.pass(200ms);
    CHECK(bus.finder->whole());
    const auto labels = bus.labels();
    const auto position = [&labels](const char* label) { return std::ranges::find(labels, label) - labels.begin(); };
    CHECK(position("n1: votes for 6.n3") < position("n3: leader of 6.n3 from index 10"));
    CHECK(labels.back().starts_with("n3: committed by 1 of 3 voters and the leader"));
  }
}

TEST_CASE("a recovery ends when the member has caught up, though its leader sends it whatever follows") {
  Heard bus(find_recovery);
  bus.hear(2, wire::Fetch{kOld, Slot{21}, false}, 3);
  auto entries = MadeBus::entries(MadeBus::order(kOld, 20, kOld, {MadeBus::entry(kOld, {})}, 20));
  for (std::uint64_t slot = 21; slot < 1'000; ++slot) {
    bus.hear(3, entries, 2);
    bus.hear(2, MadeBus::ack(kOld, slot, 20), 3);
    entries.previous = Slot{slot};
  }
  CHECK(bus.finder->whole());
  CHECK(bus.labels() ==
        std::vector<std::string>{"n2: fetches log from 21", "n3: entries 21..21", "n2: ack 21: caught up"});
}

TEST_CASE("a bid in a group where the leader carries the payload hides no other bid") {
  MadeBus bus;
  bus.names.learn_voters(kLot, {Uid{1}, Uid{2}, Uid{3}});
  std::ostringstream out;
  LadderOptions options;
  options.list = true;
  options.story = StoryKind::bid;
  const auto view = make_ladder(out, bus.names, options);
  const auto hear = [&](const Seen& seen) {
    view->show(seen);
    bus.now = bus.now + 1ms;
    view->tick(bus.now);
  };
  for (std::uint64_t number = 1; number <= 3; ++number) {
    const auto batch = MadeBus::batch(MadeBus::ref(3, number), 21, number);
    const auto order = MadeBus::order(kNew, number, kNew, {MadeBus::entry(kNew, {batch.ref})}, number);
    hear(bus.call(3, number, 21, number));
    for (const std::uint64_t member : {1, 2}) hear(bus.heard(3, MadeBus::entries(order, {batch}), member));
    for (const std::uint64_t member : {1, 2}) hear(bus.heard(member, MadeBus::ack(kNew, number + 1), 3));
    hear(bus.heard(3, MadeBus::entries(MadeBus::order(kNew, number + 1, kNew, {}, number + 1)), 1));
    hear(bus.answer(3, number, number + 1));
  }
  INFO(out.str());
  CHECK(view->shown() == "3 requests");
}

}  // namespace gavel::sniffer::stories_test
