// The rows of `--requests`, which the screen lists too.
#include <algorithm>
#include <catch2/catch.hpp>
#include <sstream>

#include "common/wire/services/catalogue.hpp"
#include "tests/unit/tools/sniffer/sniffer_row_traffic.hpp"
#include "tools/sniffer/rows/request_tracker.hpp"
#include "tools/sniffer/rows/row_printer.hpp"

namespace gavel::sniffer::rows_test {
namespace {

using Texts = std::vector<std::string>;
using Status = wire::AnswerStatus;

struct Traffic : MadeBus {
  void add(Seen seen) { messages.push_back(std::move(seen)); }
  void wait(Duration time) {
    for (const WallTime end = now + time; now < end;) {
      now = std::min(end, now + 100ms);
      messages.emplace_back().at = now;
    }
  }
  Seen bid_call(std::uint64_t gateway, std::uint64_t id, std::uint64_t number = 1) {
    return named_call(call(gateway, id, 21, number), auction::Bid::kKind);
  }
  Seen read_call(std::uint64_t gateway, std::uint64_t id) {
    return named_call(call(gateway, id, 0, 0), auction::AskShow::kKind);
  }
  void command(std::uint64_t number, const Bytes& body, const Bytes& refusal = {}) {
    add(named_call(call(1, number, 21, number), wire::claimed_kind(body).value()));
    add(heard(1, batch_of_commands(number, {body})));
    wait(2ms);
    add(answer(1, number, 28 + number, Status::ok, refusal));
  }
  static wire::Order members(std::uint64_t index, wire::Config config, std::uint64_t commit) {
    wire::Entry change = entry(term(1, 3), {});
    change.kind = wire::EntryKind::config;
    change.config = std::move(config);
    return order(term(1, 3), index - 1, term(1, 3), {change}, commit);
  }

  std::string printed(RowPrinterOptions options = {}) {
    std::ostringstream out;
    const auto view = make_row_printer(out, names, std::move(options));
    for (const Seen& seen : messages) {
      view->tick(seen.at);
      view->show(seen);
    }
    view->end();
    return out.str();
  }
  /// Without the heading, the times and the padding.
  Texts rows(const Texts& filter = {}, bool with_routine = false) {
    std::istringstream in(printed({.filter = Filter::parse(filter).value(), .with_routine = with_routine}));
    Texts lines;
    for (std::string line; std::getline(in, line);) {
      line.erase(std::unique(line.begin(), line.end(), [](char a, char b) { return a == ' ' && b == ' '; }),
                 line.end());
      if (!line.starts_with("TIME")) lines.push_back(line.substr(line.find(' ') + 1));
    }
    return lines;
  }

  std::vector<Seen> messages;
};

}  // namespace

TEST_CASE_METHOD(Traffic, "a row shows who bid what, and the verdict") {
  command(1, encoded_bid("ann", 25));
  command(2, encoded_bid("python", 2), "too low");
  CHECK(printed() ==
        "TIME      WHO      REQUEST         GROUP   VIA  INDEX  RESULT               TOOK\n"
        "22:13:20  ann      bid 25.00       lot-1   n1      29  accepted             2 ms\n"
        "22:13:20  python   bid 2.00        lot-1   n1      30  refused (too low)    2 ms\n");
  CHECK(
      printed({.jsonl = true, .most = 1}) ==
      R"({"time":"2023-11-14T22:13:20.000000Z","kind":"command","who":"ann","request":"bid 25.00","group":"lot-1",)"
      R"("via":"n1","index":29,"result":"accepted","took_us":2000,"type":"auction.Bid","client":"4d","label":null,"session":21,)"
      R"("number":1,"attempts":1,"term":null})"
      "\n");
}

TEST_CASE_METHOD(Traffic, "a forwarded request is one row, whenever and however its batch arrives") {
  const auto place = GENERATE(0, 1, 2);
  const bool by_raft = GENERATE(false, true);
  const wire::Batch bid = batch_of_commands(1, {encoded_bid("ann", 25)});
  add(bid_call(5, 1));
  add(answer(5, 1, 29));
  const auto ordered = order(term(1, 3), 28, term(1, 3), {entry(term(1, 3), {bid.ref})});
  messages.insert(messages.begin() + place, by_raft ? heard(3, entries(ordered, {bid}), 2) : heard(1, bid));
  CHECK(rows() == Texts{"ann bid 25.00 lot-1 n5 29 accepted <1 ms"});
}

TEST_CASE_METHOD(Traffic, "the close of an auction is one row, however often the nodes report it") {
  const bool is_sold = GENERATE(true, false);
  directory::AuctionClosed closed{"lot-1", {}, kLot};
  if (is_sold) closed.outcome.winner = "ann";
  closed.outcome.price = Money{2500, Currency::parse("EUR").value()};
  closed.outcome.slot = Slot{31};
  const wire::RequestList list{{{wire::RequestKind::proposal, {}, {}, wire::encode_as<directory::Command>(closed)}}};
  const wire::Batch report{ref(1, 1), share(wire::encode(list))};
  add(heard(3, entries(order(term(1, 3), 28, term(1, 3), {entry(term(1, 3), {report.ref})}, 90), {report}), 2));
  CHECK(rows().empty());
  for (const std::uint64_t node : {1U, 2U}) {
    add(heard(node, report));
    messages.back().group = kDirectoryGroup;
  }
  CHECK(rows() == Texts{is_sold ? "ann wins at 25.00 lot-1 31 closed" : "ends unsold lot-1 31 closed"});
  CHECK(rows({"bidder=ann"}).size() == (is_sold ? 1 : 0));
  CHECK_THAT(printed({.jsonl = true}), Catch::Contains(R"("kind":"close")"));
}

TEST_CASE_METHOD(Traffic, "without a tap, a command is committed, in whatever order the members' messages arrive") {
  std::vector<Seen> all{heard(1, batch(ref(1, 1), 21, 1)),
                        heard(3, order(term(1, 3), 6, term(1, 3), {entry(term(1, 3), {ref(1, 1)})}, 6)),
                        heard(2, ack(term(1, 3), 7, 7))};
  do {
    messages = all;
    CHECK(rows() == Texts{"command lot-1 n1 7 committed <1 ms"});
  } while (std::ranges::next_permutation(all, {}, &Seen::number).found);

  messages = {all[0], all[1], heard(2, ack(term(1, 3), 7, 6))};
  CHECK(rows() == Texts{"command lot-1 n1 waiting"});
  wait(kRowPatience + 1s);
  CHECK(rows() == Texts{"command lot-1 n1 no commit seen"});
}

TEST_CASE_METHOD(Traffic, "without a tap, a new leader's commit settles only the entries that it has kept") {
  add(heard(1, batch(ref(1, 1), 21, 1)));
  add(heard(1, batch(ref(1, 2), 21, 2)));
  add(heard(3, order(term(1, 3), 6, term(1, 3), {entry(term(1, 3), {ref(1, 1)}), entry(term(1, 3), {ref(1, 2)})}, 6)));
  add(heard(1, ack(term(2, 2), 8, 8)));
  add(heard(2, order(term(2, 2), 7, term(1, 3), {view(term(2, 2))}, 6)));
  CHECK(rows({"text=command"}) == Texts{"command lot-1 n1 7 committed <1 ms", "command lot-1 n1 waiting"});

  add(heard(2, batch(ref(2, 1), 21, 2)));  // The client retries at another member.
  add(heard(2, order(term(2, 2), 8, term(2, 2), {entry(term(2, 2), {ref(2, 1)})}, 8)));
  add(heard(2, leader_beat(term(2, 2), 9, 9)));
  CHECK(rows({"text=command"}).back() == "command lot-1 n2 9 committed <1 ms");
}

TEST_CASE_METHOD(Traffic, "a replica that catches up makes no rows") {
  const wire::Batch bid = batch_of_commands(1, {encoded_bid("ann", 25)});
  add(heard(3, entries(order(term(1, 3), 0, {}, {entry(term(1, 3), {bid.ref})}, 90), {bid}), 2));
  add(heard(3, entries(members(2, {{Uid{3}}, {}}, 90)), 2));
  CHECK(rows().empty());
}

TEST_CASE_METHOD(Traffic, "a retried command stays one row, with the node that the client called last") {
  add(bid_call(1, 1));
  add(heard(1, batch_of_commands(1, {encoded_bid("ann", 25)})));
  add(answer(1, 1, 0, GENERATE(Status::busy, Status::lost, Status::unknown_group)));
  wait(900ms);
  Seen retry = bid_call(2, 2);
  Seen response = answer(2, 2, 29);
  const ClientId client{GENERATE(77U, 78U)};  // A visitor can retry through another web server.
  for (Seen* seen : {&retry, &response}) std::get<wire::TappedClient>(seen->body).client = client;
  add(retry);
  add(response);
  wait(2s);
  add(bid_call(3, 3));
  add(answer(3, 3, 31));
  CHECK(rows() == Texts{"ann bid 25.00 lot-1 n2 29 accepted 900 ms"});
}

TEST_CASE_METHOD(Traffic, "the same session and number in two groups are two rows") {
  add(named_call(call(1, 7, 21, 1), likes::Like::kKind, GroupId{4}));
  command(1, encoded_bid("ann", 25));
  CHECK(rows() == Texts{"like group 4 n1 waiting", "ann bid 25.00 lot-1 n1 29 accepted 2 ms"});
}

TEST_CASE_METHOD(Traffic, "a row claims only the result that the bus shows") {
  add(named_call(call(1, 1, 21, 1), products::Buy::kKind));
  add(answer(1, 1, 29));
  add(call(1, 2, 21, 2));  // An old tap names neither the request nor a refusal.
  add(heard(1, batch_of_commands(2, {encoded_bid("ann", 2)})));
  add(answer(1, 2, 30));
  add(bid_call(1, 3, 3));
  add(answer(1, 3, 0, Status::needs_log_in));
  add(bid_call(1, 4, 4));
  add(answer(1, 4, 0, Status::lost));
  add(bid_call(1, 5, 5));
  wait(11s);
  add(answer(1, 5, 31));
  CHECK(rows() == Texts{"Buy lot-1 n1 29 answered <1 ms", "ann bid 2.00 lot-1 n1 30 answered <1 ms",
                        "bid lot-1 n1 refused (no login) <1 ms", "bid lot-1 n1 outcome unknown",
                        "bid lot-1 n1 no response seen"});
}

TEST_CASE_METHOD(Traffic, "a row neither shows nor matches a sale's amounts or private chat") {
  sale::Bid bid;
  bid.lot = "12";
  bid.bidder = "ben";
  bid.amount = Money{987'600, Currency::parse("EUR").value()};
  command(1, wire::encode_as<sale::Command>(bid));
  chat::Say say;
  say.room += chat::kPrivateMark;
  say.who.name = "ann";
  say.text = "9876" + std::string(GENERATE(0U, 400U), '!');
  command(2, wire::encode_as<chat::Command>(say));
  CHECK(rows({"lot=lot-1/12"}) == Texts{"ben bid on lot 12 lot-1 n1 29 accepted 2 ms"});
  CHECK(rows({"text=ann chat"}).size() == 1);
  CHECK(rows({"text=9876"}).empty());
  CHECK_THAT(printed({.jsonl = true}), !Catch::Contains("9876"));
}

TEST_CASE_METHOD(Traffic, "reads, new sessions and room presence are rows only on request") {
  add(read_call(1, 100));
  add(read_call(1, 101));
  add(call(1, 200, 0, 0));
  for (const std::uint64_t id : {100U, 101U, 200U}) add(answer(1, id, 28));
  chat::Say say;
  say.who.name = "ann";
  say.room = "lot-1";
  say.text = "hi";
  command(1, wire::encode_as<chat::Command>(say), "not present");
  command(2, wire::encode_as<chat::Command>(chat::Enter{"", say.who}));
  command(3, wire::encode_as<chat::Command>(say));
  command(4, wire::encode_as<chat::Command>(chat::Leave{"", say.who}));
  CHECK(rows() == Texts{"ann chat \"hi\" lot-1 n1 31 accepted 2 ms"});
  CHECK(rows({"text=refused"}).empty());
  CHECK(rows({"type=AskShow"}) == Texts(2, "read the auction lot-1 n1 28 answered <1 ms"));
  CHECK(rows({}, true).size() == 7);
  CHECK(rows({}, true).at(2) == "open a session lot-1 n1 28 answered <1 ms");
}

TEST_CASE_METHOD(Traffic, "a read that waits for a second is one row, however often it is retried") {
  add(read_call(1, 0x101));
  wait(600ms);
  add(read_call(2, 0x103));
  CHECK(rows().empty());
  wait(600ms);
  CHECK(rows() == Texts{"read the auction lot-1 n2 waiting"});
  add(answer(2, 0x103, 28));
  CHECK(rows() == Texts{"read the auction lot-1 n2 28 answered 1.2 s"});
}

TEST_CASE_METHOD(Traffic, "a much later read is not a retry of one whose response was missed") {
  add(read_call(1, 1));
  wait(11s);
  add(read_call(1, 2));
  add(answer(1, 2, 28));
  CHECK(rows({}, true) ==
        Texts{"read the auction lot-1 n1 no response seen", "read the auction lot-1 n1 28 answered <1 ms"});
}

TEST_CASE_METHOD(Traffic, "a gateway's refusal of a retry says nothing about an unanswered attempt") {
  add(bid_call(1, 1));
  add(bid_call(2, 2));
  add(answer(2, 2, 0, Status::needs_log_in));
  CHECK(rows() == Texts{"bid lot-1 n2 outcome unknown <1 ms"});
}

TEST_CASE_METHOD(Traffic, "a filter applies to the whole row") {
  command(1, encoded_bid("ann", 25));
  command(2, encoded_bid("ann", 2), "too low");
  command(3, encoded_bid("ben", 3), "too low");
  for (const char* filter :
       {"bidder=ANN text=refused", "index=30 node=n1 auction=lot-1 type=Bid time=22:13 client=0000",
        "not (text=accepted or bidder=ben)", "text=ann bid 2.00"})
    CHECK(rows({filter}) == Texts{"ann bid 2.00 lot-1 n1 30 refused (too low) 2 ms"});
  CHECK(rows({"node=n2 or group=directory or type=Like or time=22:14 or client=ffff or lot=1"}).empty());
}

TEST_CASE_METHOD(Traffic, "each new leader is a row, but not the one that the sniffer finds in office") {
  const bool had_leader = GENERATE(false, true);
  if (had_leader) add(heard(1, leader_beat(term(1, 1), 28, 28)));
  add(heard(2, token_of_three(term(2, 2)), 3));
  wait(12ms);
  add(heard(3, token_of_three(term(2, 3)), 2));
  add(heard(3, order(term(2, 3), 28, term(1, 1), {view(term(2, 3))})));
  add(heard(1, leader_beat(term(1, 1), 28, 28)));
  add(heard(2, follower_beat(term(2, 3))));
  add(heard(3, leader_beat(term(3, 3), 30, 30)));
  CHECK(rows() == Texts{had_leader ? "n3 replaces n1 lot-1 elected 12 ms" : "n3 becomes leader lot-1 elected 12 ms",
                        "n3 stays leader lot-1 elected"});
}

TEST_CASE_METHOD(Traffic, "a leadership transfer does not read like a failover") {
  add(heard(1, leader_beat(term(1, 1), 28, 28)));
  wire::Token token = token_of_three(term(2, 2));
  token.hand_over = true;
  add(heard(2, token, 3));
  add(heard(2, leader_beat(term(2, 2), 29, 29)));
  CHECK(rows() == Texts{"n2 takes over from n1 lot-1 elected <1 ms"});
}

TEST_CASE_METHOD(Traffic, "each change of members is one row, which waits for its commit") {
  add(heard(3, members(10, {{Uid{1}, Uid{3}}, {}}, 9)));
  add(heard(3, members(11, {{Uid{1}, Uid{3}}, {Uid{5}}}, 10)));
  for (const std::uint64_t to : {1U, 5U}) add(heard(3, entries(members(12, {{Uid{1}, Uid{3}, Uid{5}}, {}}, 11)), to));
  add(heard(3, members(13, {{Uid{3}, Uid{5}}, {}}, 12)));
  wait(11s);
  CHECK(rows() == Texts{"n3 sets voters n1 n3 lot-1 10 committed <1 ms", "n3 adds learner n5 lot-1 11 committed <1 ms",
                        "n3 adds voter n5 lot-1 12 committed <1 ms", "n3 removes voter n1 lot-1 13 no commit seen"});
  CHECK(rows({"node=n5"}).size() == 2);
}

TEST_CASE_METHOD(Traffic, "the sniffer forgets the oldest requests, even if none gets a response") {
  std::vector<std::weak_ptr<RequestRow>> begun;
  RequestTracker tracker(names, [&begun](const SharedRow& row) {
    if (!std::exchange(row->is_consumed, true)) begun.push_back(row);
  });
  for (std::uint64_t i = 1; i <= RequestTracker::kCapacity + 50; ++i) {
    tracker.take(bid_call(1, 512 * i, i));
    tracker.take(read_call(1, 512 * i + 256));
  }
  CHECK(std::ranges::count_if(begun, [](const auto& row) { return row.expired(); }) == 100);
}

}  // namespace gavel::sniffer::rows_test
