// One request's way, from the client's call to its answer, as it is told to people and to programs.
#include <catch2/catch.hpp>
#include <nlohmann/json.hpp>
#include <sstream>

#include "tests/unit/tools/sniffer/sniffer_bus.hpp"
#include "tools/sniffer/stories/follow.hpp"

namespace gavel::sniffer::follow_test {
namespace {

const auto kTerm = term(5, 3);

struct Followed : MadeBus {
  explicit Followed(FollowRequest request = {}, FollowOptions options = {})
      : view(make_follow(out, names, request, std::move(options))) {}

  void see(const Seen& seen) {
    view->show(seen);
    now = now + 1ms;
  }
  template <class Message>
  void hear(std::uint64_t from, Message message, std::uint64_t to = 0) {
    see(heard(from, std::move(message), to));
  }
  void pass(Duration time) {
    for (Duration gone{}; gone < time && !view->done(); gone += 50ms) {
      now = now + 50ms;
      view->tick(now);
    }
  }
  /// n1 to n3 ack, so that they are known to.
  void begin() {
    for (std::uint64_t uid = 1; uid <= 3; ++uid) hear(uid, ack(kTerm, 40, 40));
  }
  void whole_way() {
    see(call(1, 7, 21, 4));
    hear(1, batch(ref(1, 9), 21, 4));
    hear(3, order(kTerm, 40, kTerm, {entry(kTerm, {ref(1, 9)})}, 40));
    hear(3, ack(kTerm, 41, 40));
    hear(2, ack(kTerm, 41, 40));
    hear(1, ack(kTerm, 41, 41));
    see(answer(1, 7, 41));
  }
  std::string text() const { return out.str(); }
  bool in_order(std::vector<std::string> words) const {
    std::size_t at = 0;
    for (const auto& word : words) {
      INFO(text());
      at = text().find(word, at);
      CAPTURE(word);
      CHECK(at != std::string::npos);
      if (at == std::string::npos) return false;
    }
    return true;
  }

  std::ostringstream out;
  std::unique_ptr<View> view;
};

}  // namespace

TEST_CASE("a trace that is chosen by its command has the verdict, whenever the batch arrives") {
  for (const std::string arrivals : {"cba", "bca", "cab"}) {
    CAPTURE(arrivals);
    FollowOptions options;
    options.picks = [](const Seen& seen) { return seen.command == "bid"; };
    Followed bus({}, options);
    for (const char arrival : arrivals) {
      if (arrival == 'c') bus.see(bus.call(1, 7, 21, 4));
      if (arrival == 'b') bus.hear(2, MadeBus::batch(MadeBus::ref(2, 9), 21, 4));
      if (arrival == 'a') bus.see(bus.answer(1, 7, 41, wire::AnswerStatus::ok, "too low"));
    }
    bus.view->end();
    CHECK_THAT(bus.text(), Catch::Contains("batch n2:9") && Catch::Contains("response refused (too low)"));
  }
}

TEST_CASE("a request is named as the client prints it, or is the next one") {
  CHECK(parse_follow("next")->next);
  const auto named = parse_follow("21/4");
  REQUIRE(named);
  CHECK_FALSE(named->next);
  CHECK(named->session == SessionId{21});
  CHECK(named->number == RequestNumber{4});
  CHECK(parse_follow("0x15/4")->session == SessionId{21});
  for (const auto* wrong : {"", "21", "21/", "/4", "21/4/5", "a/b", "21/-4", "0/0"}) {
    CAPTURE(wrong);
    const auto refused = parse_follow(wrong);
    REQUIRE_FALSE(refused);
    CHECK(refused.error().message.find("SESSION/NUMBER") != std::string::npos);
  }
}

TEST_CASE("the next request is followed from call to answer, hop by hop, and then it is done") {
  Followed bus;
  bus.begin();
  bus.whole_way();
  CHECK_FALSE(bus.view->done());
  bus.pass(1s);
  CHECK(bus.view->done());
  CHECK(bus.view->told_anything());
  CHECK(bus.in_order({"request 21/4 to lot-1, log index 41: 6.000 ms", "+0.000ms", "client → n1", "request 21/4",
                      "+1.000ms", "batch n1:9 with 1 request", "ordered at index 41, term 5.n3", "ack 41",
                      "committed by 2 of 3 replicas", "announces the commit", "response ok, index 41"}));
  CHECK(bus.text().find("not seen") == std::string::npos);
}

TEST_CASE("the latency is the client's: acks that come after the answer do not count") {
  Followed bus;
  bus.begin();
  bus.see(bus.call(1, 7, 21, 4));
  bus.hear(1, MadeBus::batch(MadeBus::ref(1, 9), 21, 4));
  bus.hear(3, MadeBus::order(kTerm, 40, kTerm, {MadeBus::entry(kTerm, {MadeBus::ref(1, 9)})}, 40));
  bus.hear(3, MadeBus::ack(kTerm, 41, 40));
  bus.hear(1, MadeBus::ack(kTerm, 41, 41));
  bus.see(bus.answer(1, 7, 41));
  bus.now = bus.now + 60ms;
  bus.hear(2, MadeBus::ack(kTerm, 41, 41));
  bus.pass(1s);
  CHECK(bus.in_order({"request 21/4 to lot-1, log index 41: 5.000 ms", "response ok, index 41", "+66.000ms"}));
}

TEST_CASE("a trace waits for a slow replica, and names one that never acknowledges") {
  Followed bus;
  bus.names.learn_voters(kLot, {Uid{1}, Uid{2}, Uid{3}, Uid{4}, Uid{5}});
  bus.begin();
  bus.hear(4, MadeBus::ack(kTerm, 40, 40));
  bus.whole_way();
  bus.pass(800ms);
  bus.hear(4, MadeBus::ack(kTerm, 41, 41));
  bus.pass(1s);
  CHECK(bus.in_order({"response ok", "+807.000ms", "n4", "ack 41", "not seen: an ack from n5\n"}));
}

TEST_CASE("an answer that refuses the command says so, and why") {
  Followed bus;
  bus.begin();
  bus.see(bus.call(1, 7, 21, 4));
  bus.see(bus.answer(1, 7, 41, wire::AnswerStatus::ok, "too low"));
  bus.pass(1s);
  CHECK(bus.in_order({"response refused (too low), index 41"}));
  CHECK(bus.text().find("response ok") == std::string::npos);
}

TEST_CASE("without an answer the time is not taken for one") {
  Followed bus;
  bus.begin();
  bus.see(bus.call(1, 7, 21, 4));
  bus.see(bus.answer(1, 7, 0, wire::AnswerStatus::busy));
  bus.pass(20s);
  CHECK(bus.in_order({"request 21/4 to lot-1: no response in 1.000 ms", "response busy"}));
}

TEST_CASE("a replica that is no voter acks, and does not count") {
  Followed bus;
  bus.names.learn_voters(kLot, {Uid{1}, Uid{2}, Uid{3}});
  bus.begin();
  bus.hear(4, MadeBus::ack(kTerm, 40, 40));
  bus.see(bus.call(1, 7, 21, 4));
  bus.hear(1, MadeBus::batch(MadeBus::ref(1, 9), 21, 4));
  bus.hear(3, MadeBus::order(kTerm, 40, kTerm, {MadeBus::entry(kTerm, {MadeBus::ref(1, 9)})}, 40));
  bus.hear(4, MadeBus::ack(kTerm, 41, 40));
  bus.hear(3, MadeBus::ack(kTerm, 41, 40));
  bus.hear(2, MadeBus::ack(kTerm, 41, 40));
  bus.see(bus.answer(1, 7, 41));
  bus.pass(20s);
  CHECK(bus.in_order({"ack 41 (not a voter)", "ack 41", "ack 41", "committed by 2 of 3 voters", "response ok"}));
}

TEST_CASE("a request that is named is followed among others, through another gateway too") {
  Followed bus(*parse_follow("21/4"));
  bus.begin();
  bus.see(bus.call(1, 6, 20, 1));
  bus.see(bus.call(1, 7, 21, 4));
  bus.hear(1, MadeBus::batch(MadeBus::ref(1, 9), 21, 4));
  bus.see(bus.call(2, 1, 21, 4));
  bus.hear(2, MadeBus::batch(MadeBus::ref(2, 3), 21, 4));
  wire::Missing missing{Uid{1}, kLife, BatchNumber{9}, BatchNumber{9}};
  bus.hear(3, missing, 1);
  bus.hear(1, wire::Repair{{MadeBus::batch(MadeBus::ref(1, 9), 21, 4)}}, 3);
  bus.hear(3, MadeBus::order(kTerm, 40, kTerm, {MadeBus::entry(kTerm, {MadeBus::ref(2, 3)})}, 40));
  bus.see(bus.answer(2, 1, 41));
  bus.pass(20s);
  CHECK(bus.in_order({"request 21/4", "batch n1:9", "request 21/4 (retry)", "batch n2:3", "requests missing batch n1:9",
                      "resends batch n1:9", "ordered at index 41", "response ok", "not seen: acks from a quorum"}));
}

TEST_CASE("where the client lane is not seen the way begins with the batch, and that is said") {
  Followed bus(*parse_follow("21/4"));
  bus.begin();
  bus.hear(1, MadeBus::batch(MadeBus::ref(1, 9), 21, 4));
  bus.hear(3, MadeBus::order(kTerm, 40, kTerm, {MadeBus::entry(kTerm, {MadeBus::ref(1, 9)})}, 40));
  bus.pass(20s);
  CHECK(bus.view->done());
  CHECK(bus.in_order(
      {"batch n1:9", "ordered at index 41", "not seen: the client's request, acks from a quorum, the response"}));
}

TEST_CASE("an order that arrives before its batch, and acks before the order, are told at the time of their cause") {
  Followed bus;
  bus.begin();
  bus.see(bus.call(1, 7, 21, 4));
  bus.hear(3, MadeBus::order(kTerm, 40, kTerm, {MadeBus::entry(kTerm, {MadeBus::ref(1, 9)})}, 40));
  bus.hear(1, MadeBus::batch(MadeBus::ref(1, 9), 21, 4));
  bus.hear(3, MadeBus::ack(kTerm, 41, 40));
  bus.see(bus.answer(1, 7, 41));
  bus.hear(2, MadeBus::ack(kTerm, 41, 40));
  bus.pass(20s);
  CHECK(bus.in_order({"request 21/4", "+2.000ms", "batch n1:9", "+2.000ms", "ordered at index 41", "ack 41", "+5.000ms",
                      "ack 41", "committed", "+5.000ms", "response ok"}));
}

TEST_CASE("an order long before the batch that was seen had another one, which was not, and keeps its time") {
  Followed bus;
  bus.begin();
  bus.see(bus.call(1, 7, 21, 4));
  bus.hear(3, MadeBus::order(kTerm, 40, kTerm, {MadeBus::entry(kTerm, {MadeBus::ref(1, 9)})}, 40));
  bus.pass(1s);
  bus.hear(1, MadeBus::batch(MadeBus::ref(1, 9), 21, 4));
  bus.see(bus.answer(1, 7, 41));
  bus.pass(20s);
  CHECK(bus.in_order({"request 21/4", "ordered at index 41", "batch n1:9", "response ok"}));
}

TEST_CASE("orders of thousands of other batches do not push out the one that came last") {
  Followed bus;
  bus.begin();
  for (std::uint64_t i = 0; i < 5000; ++i)
    bus.hear(3, MadeBus::order(kTerm, 40 + i, kTerm, {MadeBus::entry(kTerm, {MadeBus::ref(4, 1 + i)})}, 40));
  bus.see(bus.call(1, 7, 21, 4));
  bus.hear(3, MadeBus::order(kTerm, 5040, kTerm, {MadeBus::entry(kTerm, {MadeBus::ref(1, 9)})}, 40));
  bus.see(bus.call(2, 8, 22, 1));
  bus.hear(3, MadeBus::order(kTerm, 5041, kTerm, {MadeBus::entry(kTerm, {MadeBus::ref(4, 5001)})}, 40));
  bus.hear(1, MadeBus::batch(MadeBus::ref(1, 9), 21, 4));
  bus.pass(20s);
  CHECK(bus.in_order({"request 21/4", "ordered at index 5041"}));
}

TEST_CASE("programs get one JSON object a hop") {
  FollowOptions options;
  options.jsonl = true;
  Followed bus({}, options);
  bus.begin();
  bus.whole_way();
  bus.pass(1s);
  std::istringstream lines(bus.text());
  std::vector<std::string> hops;
  for (std::string line; std::getline(lines, line);) {
    const auto row = nlohmann::json::parse(line);
    hops.push_back(row["hop"]);
    if (row["hop"] == "order") CHECK(row["since_first_us"] == 2000);
  }
  CHECK(hops ==
        std::vector<std::string>{"call", "batch", "order", "ack", "ack", "commit", "ack", "announced", "answer"});
}

TEST_CASE("only calls that the filters pick are taken for the next one, and nothing seen is told as such") {
  FollowOptions options;
  options.picks = [](const Seen& seen) { return seen.from == Uid{2}; };
  Followed bus({}, options);
  bus.begin();
  bus.whole_way();
  bus.pass(5s);
  CHECK_FALSE(bus.view->done());
  bus.view->end();
  CHECK(bus.text().empty());
  CHECK_FALSE(bus.view->told_anything());
}

namespace {

/// n3 leads by Raft, and brings a command that came to `gateway` to n1 and n2.
void carried_way(Followed& bus, std::uint64_t gateway) {
  bus.names.learn_voters(kLot, {Uid{1}, Uid{2}, Uid{3}});
  const auto batch = MadeBus::batch(MadeBus::ref(gateway, 9), 21, 4);
  const auto order = MadeBus::order(kTerm, 40, kTerm, {MadeBus::entry(kTerm, {batch.ref})}, 40);
  bus.see(bus.call(gateway, 7, 21, 4));
  if (gateway != 3) bus.hear(gateway, batch, 3);
  for (const std::uint64_t member : {1, 2}) bus.hear(3, MadeBus::entries(order, {batch}), member);
  bus.hear(1, MadeBus::ack(kTerm, 41, 40), 3);
  for (const std::uint64_t member : {1, 2})
    bus.hear(3, MadeBus::entries(MadeBus::order(kTerm, 41, kTerm, {}, 41)), member);
  bus.see(bus.answer(gateway, 7, 41));
  bus.hear(2, MadeBus::ack(kTerm, 41, 41), 3);
}

}  // namespace

TEST_CASE("where the leader carries the payload, a request is followed to it, to each member and back") {
  Followed bus;
  carried_way(bus, 1);
  bus.pass(100ms);
  CHECK(bus.view->done());
  CHECK(bus.in_order({"request 21/4 to lot-1, log index 41: 7.000 ms", "client → n1", "n1     → n3",
                      "batch n1:9 with 1 request", "n3     → n1", "ordered at index 41, term 5.n3", "n3     → n2",
                      "ordered at index 41, term 5.n3", "n1     → n3", "ack 41",
                      "committed by 1 of 3 voters and the leader", "announces the commit", "response ok, index 41",
                      "n2     → n3", "ack 41"}));
  CHECK(bus.text().find("not seen") == std::string::npos);
  CHECK(bus.text().find("again") == std::string::npos);
}

TEST_CASE("the trace of a Raft group shows no multicast, and its commit has no route") {
  Followed table;
  carried_way(table, 1);
  table.pass(100ms);
  CHECK_THAT(table.text(), !Catch::Contains("*") &&
                               Catch::Contains("n3     → n1      announces the commit in Entries") &&
                               Catch::Contains("ms                   committed by"));
  FollowOptions options;
  options.jsonl = true;
  Followed json({}, options);
  carried_way(json, 1);
  json.pass(100ms);
  CHECK_THAT(json.text(), !Catch::Contains("*") && Catch::Contains(R"("to":null)"));
}

TEST_CASE("a Raft follower's ack and its commit come after that follower's copy of the entry") {
  Followed bus;
  bus.names.learn_voters(kLot, {Uid{1}, Uid{2}, Uid{3}});
  const auto batch = MadeBus::batch(MadeBus::ref(3, 9), 21, 4);
  const auto order = MadeBus::order(kTerm, 40, kTerm, {MadeBus::entry(kTerm, {batch.ref})}, 40);
  bus.see(bus.call(3, 7, 21, 4));
  bus.hear(3, MadeBus::entries(order, {batch}), 1);
  for (const std::uint64_t member : {1, 2}) bus.hear(member, MadeBus::ack(kTerm, 41, 40), 3);
  bus.hear(3, MadeBus::entries(order, {batch}), 2);
  bus.see(bus.answer(3, 7, 41));
  bus.pass(20s);
  CHECK(bus.in_order({"n3     → n2      ordered", "n2     → n3      ack 41", "committed", "response ok"}));
}

TEST_CASE("an ack that is heard before the order counts, and is told after it") {
  Followed bus;
  bus.names.learn_voters(kLot, {Uid{1}, Uid{2}, Uid{3}});
  bus.see(bus.call(1, 7, 21, 4));
  bus.hear(1, MadeBus::batch(MadeBus::ref(1, 9), 21, 4));
  bus.hear(2, MadeBus::ack(kTerm, 41, 40));
  bus.hear(3, MadeBus::order(kTerm, 40, kTerm, {MadeBus::entry(kTerm, {MadeBus::ref(1, 9)})}, 40));
  bus.hear(3, MadeBus::ack(kTerm, 41, 40));
  bus.see(bus.answer(1, 7, 41));
  bus.pass(1s);
  CHECK(bus.in_order({"ordered at index 41", "n2     → *", "ack 41", "n3     → *", "ack 41",
                      "committed by 2 of 3 voters", "response ok"}));
}

TEST_CASE("a trace keeps its order when all of the leader's messages reach the sniffer late") {
  Followed bus;
  bus.begin();
  for (const std::uint64_t uid : {1, 2}) bus.hear(uid, MadeBus::ack(kTerm, 41, 40));
  bus.pass(100ms);
  bus.see(bus.call(3, 7, 21, 4));
  bus.hear(3, MadeBus::batch(MadeBus::ref(3, 9), 21, 4));
  bus.hear(3, MadeBus::order(kTerm, 40, kTerm, {MadeBus::entry(kTerm, {MadeBus::ref(3, 9)})}, 40));
  bus.see(bus.answer(3, 7, 41));
  bus.pass(20s);
  CHECK(bus.in_order({"client → n3", "ordered at index 41", "ack 41", "ack 41", "committed", "response ok"}));
}

TEST_CASE("a trace starts with the request when the gateway's messages reach the sniffer late") {
  Followed bus;
  bus.begin();
  bus.hear(3, MadeBus::order(kTerm, 40, kTerm, {MadeBus::entry(kTerm, {MadeBus::ref(1, 9)})}, 40));
  for (const std::uint64_t uid : {2, 3}) bus.hear(uid, MadeBus::ack(kTerm, 41, 40));
  bus.pass(100ms);
  bus.see(bus.call(1, 7, 21, 4));
  bus.hear(1, MadeBus::batch(MadeBus::ref(1, 9), 21, 4));
  bus.see(bus.answer(1, 7, 41));
  bus.pass(20s);
  CHECK(bus.in_order({"client → n1", "batch n1:9", "ordered at index 41", "ack 41", "committed", "response ok"}));
}

TEST_CASE("a leader that carries the payload sends itself no batch, and none is missing") {
  Followed bus;
  carried_way(bus, 3);
  bus.pass(100ms);
  CHECK(bus.view->done());
  CHECK(bus.in_order({"client → n3", "ordered at index 41, term 5.n3", "ack 41", "response ok, index 41"}));
  CHECK(bus.text().find("batch") == std::string::npos);
  CHECK(bus.text().find("not seen") == std::string::npos);
}

}  // namespace gavel::sniffer::follow_test
