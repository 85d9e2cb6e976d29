// A client that is sent to another gateway: where it goes, how long it waits, and that nothing it wants gets lost on
// the way. And what it asks of a gateway itself.
#include "tests/unit/client/core/client_script.hpp"

namespace gavel::client::moves_test {
namespace {

const std::string kC = "tcp://127.0.0.1:3001";

wire::Redirect to(std::vector<std::string> gateways) {
  return {std::move(gateways), {}, "there are fewer clients there"};
}
wire::Redirect all_full() { return {{}, 300ms, "Busy, all nodes full"}; }
wire::Pushed pushed(std::uint64_t slot, std::uint32_t index) { return {kGroup, Slot{slot}, index, "event"}; }
void stay(Options& options) { options.stays = true; }
void only(Options& options) { options.only_given = true; }

TEST_CASE("client: who stays says so, goes where it is sent, and tells how often it was") {
  Script s({kA}, stay);
  const CallId ask = s.client.query(s.now, kGroup, "show", 5s);
  const auto hello = s.expect<wire::Hello>();
  CHECK((hello.stays && hello.redirected == 0));
  s.say(to({kB, kC}));
  CHECK(s.expect<wire::Hello>().redirected == 1);
  s.say(to({kC}));
  CHECK(s.connects == std::vector<std::string>{kA, kB, kC});
  CHECK(s.expect<wire::Hello>().redirected == 2);
  s.say(wire::Welcome{Uid{3}, "three", {}, kLevel});
  s.answer(s.expect<wire::Call>(), wire::AnswerStatus::ok, "state");
  CHECK(s.outcome(ask).body == "state");
  s.lose();
  s.client.query(s.now, kGroup, "show", 5s);
  CHECK(s.expect<wire::Hello>().redirected == 0);
}

TEST_CASE(
    "client: who watches is told once that the cluster was restored, hears what comes then, and nothing of before") {
  Script s({kA, kB});
  const auto welcome = [&](std::uint64_t node, std::uint64_t cluster) {
    s.expect<wire::Hello>();
    s.say(wire::Welcome{Uid{node}, "one", {}, kLevel, ClusterId{cluster}});
  };
  s.client.watch(s.now, kGroup, Slot{5}, kWholeSlot);
  s.take();
  welcome(1, 7);
  s.say(pushed(6, 1));
  CHECK(s.events.size() == 1);
  s.lose();
  s.pass(60ms);
  welcome(2, 0);  // a node that has only just joined
  CHECK(s.resyncs.empty());
  s.say(wire::Welcome{Uid{2}, "two", {}, kLevel, ClusterId{8}});
  REQUIRE(s.resyncs.size() == 1);
  CHECK((s.resyncs[0].restored && s.resyncs[0].group == kGroup));
  s.pass(10ms);
  s.expect<wire::Watch>();  // as it was
  const auto anew = s.expect<wire::Watch>();
  CHECK((anew.slot == Slot{} && anew.index == 1));
  s.say(pushed(3, 1));
  CHECK(s.events.size() == 2);
  const auto connected_anew = [&](const auto& why) {
    const auto before = s.connects.size();
    for (why(); s.connects.size() == before;) s.pass(1ms);
  };
  connected_anew([&] { s.lose(); });
  connected_anew([&] { welcome(1, 7); });  // what is left of the former cluster
  CHECK_FALSE(s.client.welcomed());
  welcome(2, 8);
  CHECK(s.client.welcomed());
  CHECK(s.resyncs.size() == 1);
}

TEST_CASE("client: it returns to the former cluster only after the replacement is gone") {
  Script s({kA});
  const auto meets = [&](std::uint64_t cluster) {
    if (s.client.welcomed()) s.lose();
    for (int i = 0; i < 2000 && !s.sent_any<wire::Hello>(); ++i) s.pass(1ms);
    s.expect<wire::Hello>();
    s.say(wire::Welcome{Uid{1}, "one", {}, kLevel, ClusterId{cluster}});
    return s.client.welcomed();
  };
  s.client.watch(s.now, kGroup, Slot{5}, kWholeSlot);
  REQUIRE(meets(7));
  // The second round shows that a replacement which comes back is accepted, and gets the whole time again.
  for (const std::size_t resyncs : {2U, 4U}) {
    REQUIRE(meets(8));
    const TimePoint lost = s.now;
    while (!meets(7)) REQUIRE(s.now < lost + 13s);
    CHECK(s.now >= lost + 10s);
    REQUIRE(s.resyncs.size() == resyncs);
    CHECK(s.resyncs.back().restored);
    CHECK(meets(7));
  }
}

TEST_CASE("client: a transfer fails only when it stops progressing") {
  Script s({kA}, [](Options& options) { options.transfer_patience = 3s; });
  const CallId piece = s.client.backup(s.now, {}, 5s);
  s.welcome();
  wire::BackupPiece response;
  response.id = s.expect<wire::BackupQuery>().id;
  for (int i = 0; i < 10; ++i) {
    s.pass(2s);
    s.client.on_progress(s.now, 5s);
  }
  CHECK(s.connects.size() == 1);
  CHECK_FALSE(s.sent_any<wire::BackupQuery>());
  REQUIRE(s.outcomes.empty());
  SECTION("it completes") {
    s.say(response);
    CHECK(s.outcome(piece).kind == OutcomeKind::ok);
  }
  SECTION("the node dies") {
    s.pass(5s);
    CHECK(s.outcome(piece).kind == OutcomeKind::no_answer);
  }
}

TEST_CASE("client: sending a request again and again is not progress") {
  Script s({kA});
  const CallId piece = s.client.local(s.now, kGroup, "piece", 1s);
  s.welcome();
  for (int i = 0; i < 100 && s.outcomes.empty(); ++i) {
    s.client.on_progress(s.now, 1s);
    s.answer(s.expect<wire::Call>(), wire::AnswerStatus::busy);
    s.pass(30ms);
  }
  CHECK(s.outcome(piece).kind == OutcomeKind::busy);
}

TEST_CASE("client: a gap that no absence explains tells of a restoration, if no identity does") {
  Script s({kA});
  s.client.watch(s.now, kGroup, Slot{5}, kWholeSlot);
  s.take();
  s.welcome();
  s.say(wire::PushedGap{kGroup, Slot{1U << 30U}});
  s.say(wire::PushedGap{kGroup, Slot{(std::uint64_t{1} << 32U) + 9}});
  REQUIRE(s.resyncs.size() == 2);
  CHECK_FALSE(s.resyncs[0].restored);
  CHECK(s.resyncs[1].restored);
  s.say(wire::Welcome{Uid{1}, "one", {}, kLevel, ClusterId{8}});
  CHECK(s.resyncs.size() == 2);
}

TEST_CASE("client: only the chosen cluster receives the login and the requests") {
  Script s({kA}, [](Options& options) {
    options.only_cluster = ClusterId{7};
    options.secret = Bytes(wire::kLeastSecret, 's');
  });
  s.client.set_log_in("ann", "token");
  s.client.query(s.now, kGroup, "show", 5s);
  for (const ClusterId id : {ClusterId{8}, ClusterId{}, ClusterId{7}}) {
    s.pass(150ms);
    s.expect<wire::Hello>();
    s.say(wire::Welcome{Uid{1}, "one", {kB}, kLevel, id});
    const bool chosen = id == ClusterId{7};
    CHECK(s.sent_any<wire::Credential>() == chosen);
    CHECK(s.sent_any<wire::Call>() == chosen);
    CHECK(s.connects.back() == kA);
  }
  CHECK(s.probes > 0);
}

TEST_CASE("client: it fails over to a gateway that only a repeated Welcome has named") {
  Script s({kA});
  s.client.query(s.now, kGroup, "show", 5s);
  s.welcome({kA});
  s.say(wire::Welcome{Uid{1}, "one", {kA, kB}, kLevel});
  s.lose();
  s.pass(10ms);
  CHECK(s.connects.back() == kB);
}

TEST_CASE("client: a node of a release before 1.7.0 gets no request, and the error says to upgrade it") {
  Script s({kA});
  const CallId ask = s.client.query(s.now, kGroup, "show", 100ms);
  s.client.query(s.now, kGroup, "list", 5s);
  s.expect<wire::Hello>();
  s.say(wire::Welcome{Uid{1}, "one", {}, kOldestServedLevel - 1});
  CHECK_FALSE(s.sent_any<wire::Call>());
  s.pass(150ms);
  CHECK(s.outcome(ask).message.find("upgrade the node") != std::string::npos);
  s.expect<wire::Hello>();
  s.say(wire::Welcome{Uid{1}, "one", {}, kOldestServedLevel});
  CHECK(s.expect<wire::Call>().body == "list");
}

TEST_CASE("client: being sent on is not held against the gateway that did it") {
  Script s({kA}, stay);
  s.client.query(s.now, kGroup, "show", 5s);
  s.take();
  s.say(to({kB}));
  s.lose();
  s.take();
  CHECK(s.connects == std::vector<std::string>{kA, kB, kA});
}

TEST_CASE("client: the next best is tried when the best cannot be reached") {
  Script s({kA}, stay);
  s.client.query(s.now, kGroup, "show", 5s);
  s.take();
  s.say(to({kB, kC}));
  s.lose();
  CHECK(s.connects == std::vector<std::string>{kA, kB, kC});
}

TEST_CASE("client: when all are full it waits as long as it was told, and is served when there is room") {
  Script s({kA});
  const CallId bid = s.client.command(s.now, kGroup, "bid", 5s);
  s.take();
  s.say(all_full());
  s.pass(290ms);
  CHECK(s.connects.size() == 1);
  s.pass(20ms);
  CHECK(s.connects.size() == 2);
  s.welcome();
  s.open_session(7);
  s.answer(s.expect<wire::Call>(), wire::AnswerStatus::ok, "accepted");
  CHECK(s.outcome(bid).kind == OutcomeKind::ok);
}

TEST_CASE("client: a deadline that passes while all are full is busy, in the gateway's words") {
  Script s({kA, kB});
  const CallId bid = s.client.command(s.now, kGroup, "bid", 1s);
  for (int i = 0; i < 50; ++i) {
    s.take();
    if (!s.sent.empty()) s.say(all_full());
    s.sent.clear();
    s.pass(25ms);
  }
  CHECK(s.outcome(bid).kind == OutcomeKind::busy);
  CHECK(s.outcome(bid).message == "Busy, all nodes full");
  CHECK(s.connects.size() >= 4);
  CHECK(s.connects.size() <= 12);
}

TEST_CASE("client: a command that was under way when the gateway sent it away keeps its number") {
  Script s({kA}, stay);
  const CallId bid = s.client.command(s.now, kGroup, "bid", 5s);
  s.welcome();
  s.open_session(7);
  const auto first = s.expect<wire::Call>();
  s.say(to({kB}));
  s.welcome();
  const auto again = s.expect<wire::Call>();
  CHECK((again.session == first.session && again.number == first.number));
  s.answer(again, wire::AnswerStatus::ok, "accepted");
  CHECK(s.outcome(bid).sends == 2);
}

TEST_CASE("client: watches survive every kind of move, each event once and in order") {
  Script s({kA}, stay);
  s.client.watch(s.now, kGroup, Slot{4}, kWholeSlot);
  s.welcome();
  s.say(pushed(5, 1));
  s.say(to({kB}));
  s.welcome();
  CHECK(s.expect<wire::Watch>().slot == Slot{5});
  s.say(pushed(5, 1));
  s.say(pushed(6, 1));
  s.lose();
  s.take();
  s.say(all_full());
  s.pass(400ms);
  s.welcome();
  const auto watch = s.expect<wire::Watch>();
  CHECK((watch.slot == Slot{6} && watch.index == 1));
  s.say(pushed(6, 1));
  s.say(pushed(6, 2));
  std::vector<std::pair<std::uint64_t, std::uint32_t>> seen;
  for (const Event& event : s.events) seen.emplace_back(event.slot.value, event.index);
  CHECK(seen == std::vector<std::pair<std::uint64_t, std::uint32_t>>{{5, 1}, {6, 1}, {6, 2}});
  CHECK(s.resyncs.empty());
}

TEST_CASE("client: gateways that send each other's clients round are not followed for ever") {
  Script s({kA}, stay);
  s.client.query(s.now, kGroup, "show", 5s);
  s.take();
  for (int i = 0; i < 100; ++i) s.say(to({i % 2 == 0 ? kB : kA}));
  CHECK(s.connects.size() < 25);
}

TEST_CASE("client: who wants one gateway only comes back to it, and says how often it was sent away") {
  Script s({kA}, only);
  s.client.status(s.now, 5s);
  for (std::uint32_t times = 0; times < 4; ++times) {
    CHECK(s.expect<wire::Hello>().redirected == times);
    s.say(to({kB}));
    s.pass(60ms);
  }
  for (const auto& endpoint : s.connects) CHECK(endpoint == kA);
}

TEST_CASE("client: who goes takes leave") {
  Script s({kA});
  s.client.watch(s.now, kGroup);
  s.welcome();
  s.client.close(s.now);
  CHECK(s.sent_any<wire::Bye>());
  CHECK(s.client.gateway() == Uid{});
}

TEST_CASE("client: a mark is asked for like a question, and its slot is the answer") {
  Script s({kA});
  const CallId mark = s.client.mark(s.now, kGroup, 5s);
  s.welcome();
  CHECK(s.expect<wire::Call>().kind == wire::CallKind::mark);
  for (int i = 0; i < 3; ++i) {
    s.pass(250ms);
    s.say(wire::Pong{1});
  }
  const auto again = s.expect<wire::Call>();
  s.answer(again, wire::AnswerStatus::ok);
  CHECK(s.outcome(mark).slot == Slot{10});
}

TEST_CASE("client: what is asked of the gateway itself is asked again until it is answered") {
  Script s({kA}, only);
  const CallId clients = s.client.clients(s.now, 5s);
  const CallId transfer = s.client.transfer(s.now, kGroup, Uid{4}, 5s);
  const CallId backup = s.client.backup(s.now, {0, kGroup, 512}, 5s);
  const CallId faults = s.client.set_faults(s.now, {0, {Uid{2}}, 10, 5ms, 1ms}, 5s);
  wire::RestorePiece state;
  state.offset = 64;
  state.bytes = share("abc");
  const CallId restore = s.client.restore(s.now, state, 5s);
  const CallId level = s.client.set_log_level(s.now, "debug", 5s);
  s.welcome();
  s.take();
  s.sent.clear();
  for (int i = 0; i < 3; ++i) {
    s.pass(250ms);
    s.say(wire::Pong{1});
  }
  const auto list_asked = s.expect<wire::ClientsQuery>();
  const auto transfer_asked = s.expect<wire::TransferLead>();
  CHECK((transfer_asked.group == kGroup && transfer_asked.to == Uid{4}));
  const auto backup_asked = s.expect<wire::BackupQuery>();
  CHECK(backup_asked.offset == 512);
  const auto faults_asked = s.expect<wire::SetFaults>();
  CHECK((faults_asked.drop_percent == 10 && faults_asked.blocked == std::vector{Uid{2}}));
  const auto restore_asked = s.expect<wire::RestorePiece>();
  CHECK((restore_asked.offset == 64 && *restore_asked.bytes == "abc"));
  const auto level_asked = s.expect<wire::SetLogLevel>();
  CHECK(level_asked.level == "debug");
  s.say(wire::ClientList{transfer_asked.id, {}, 9});  // the id of another kind of question: ignored
  CHECK(s.outcomes.empty());
  s.say(wire::ClientList{list_asked.id, {}, 9});
  s.say(wire::Operated{transfer_asked.id, true, ""});
  s.say(wire::Operated{faults_asked.id, false, "no"});
  s.say(wire::Operated{restore_asked.id, true, "going on"});
  s.say(wire::Operated{level_asked.id, true, "logs debug"});
  wire::BackupPiece piece;
  piece.id = backup_asked.id;
  piece.size = 600;
  s.say(piece);
  CHECK(wire::decode<wire::ClientList>(s.outcome(clients).body)->total == 9);
  CHECK(wire::decode<wire::Operated>(s.outcome(transfer).body)->done);
  CHECK(wire::decode<wire::Operated>(s.outcome(restore).body)->message == "going on");
  CHECK(wire::decode<wire::Operated>(s.outcome(level).body)->message == "logs debug");
  CHECK_FALSE(wire::decode<wire::Operated>(s.outcome(faults).body)->done);
  CHECK(wire::decode<wire::BackupPiece>(s.outcome(backup).body)->size == 600);
}

}  // namespace
}  // namespace gavel::client::moves_test
