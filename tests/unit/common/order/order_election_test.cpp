// Elections in small groups: who leads, who must not, and from whom the log is restored.
#include <catch2/catch.hpp>

#include "tests/unit/common/order/order_pipe.hpp"
#include "tests/unit/common/order/order_values.hpp"

namespace gavel::order {
namespace {

TEST_CASE("P1: nobody leads before its promise and those of a majority are durable") {
  Pipe pipe;
  pipe.disks_work(false);
  pipe.found({1, 2, 3});
  pipe.run(3s);
  CHECK_FALSE(pipe.has_leader());
  pipe.disks_work(true);
  CHECK(pipe.until([&] { return pipe.leader() == 3; }));
}

TEST_CASE("one cut link disturbs nobody: who alone misses the leader promises nothing") {
  Pipe pipe;
  pipe.found({1, 2, 3});
  REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
  REQUIRE(pipe.propose(2, "a"));
  const auto reign = pipe.at(3).promised();
  pipe.cut(3, 1);
  pipe.cut(1, 3);
  pipe.run(3s);
  CHECK(pipe.at(1).promised() == reign);
  CHECK(pipe.at(3).leads());
  REQUIRE(pipe.propose(2, "b"));
  pipe.heal();
  REQUIRE(pipe.until([&] { return pipe.agree(); }));
  CHECK(pipe.at(3).promised() == reign);
}

TEST_CASE("P9: who hears everybody and is heard by no majority does not stand for election") {
  Pipe pipe;
  pipe.found({1, 2, 3});
  REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
  REQUIRE(pipe.propose(2, "a"));
  pipe.cut(1, 2);
  pipe.cut(1, 3);
  pipe.run(500ms);  // for everybody to know
  pipe.crash(3);
  const auto promised = pipe.at(1).promised();
  pipe.run(3s);
  CHECK(pipe.at(1).promised() == promised);
  pipe.heal();
  REQUIRE(pipe.propose(1, "b"));
}

TEST_CASE("P9: who does not hear the leader, and hears its followers, does not come between a hand-over") {
  Options options;
  options.hold_down = 200ms;
  Pipe pipe(options);
  pipe.found({1, 2, 3, 4, 5});
  REQUIRE(pipe.until([&] { return pipe.leader() == 5; }));
  pipe.crash(5);
  REQUIRE(pipe.until([&] { return pipe.leader() == 4; }));
  pipe.cut(1, 4);
  pipe.cut(4, 1);
  pipe.run(2s);
  pipe.start(5);
  pipe.cut(1, 5);
  pipe.cut(5, 1);
  pipe[1].notes.clear();
  REQUIRE(pipe.until([&] { return pipe.leader() == 5; }));
  pipe.run(200ms);
  CHECK(pipe.leader() == 5);
  CHECK_FALSE(pipe[1].noted("starts an election"));
  REQUIRE(pipe.propose(1, "a"));
}

TEST_CASE("in a group of two nobody leads alone, and both together go on") {
  Pipe pipe;
  pipe.found({1, 2});
  REQUIRE(pipe.until([&] { return pipe.leader() == 2; }));
  REQUIRE(pipe.propose(1, "a"));
  pipe.crash(2);
  CHECK_FALSE(pipe.ask(1, {wire::RequestKind::proposal, {}, {}, "b"}, 3s));
  CHECK_FALSE(pipe.has_leader());
  pipe.start(2);
  REQUIRE(pipe.until([&] { return pipe.agree() && pipe[2].machine->list() == "a,b"; }));
}

TEST_CASE("a leader tells which way its token went, from the second election on") {
  Pipe pipe;
  pipe.found({1, 2, 3, 4});
  REQUIRE(pipe.until([&] { return pipe.leader() == 4; }));
  pipe.crash(4);
  REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
  const auto status = pipe.at(3).status(pipe.now().at);
  CHECK(status.way == std::vector<Uid>{{3}, {1}, {2}});
  CHECK(pipe.at(1).status(pipe.now().at).way.empty());
}

TEST_CASE("the ring skips the dead: of five, three go on, and the highest of them leads in the end") {
  Options options;
  options.hold_down = 200ms;
  Pipe pipe(options);
  pipe.found({1, 2, 3, 4, 5});
  REQUIRE(pipe.until([&] { return pipe.leader() == 5; }));
  pipe.crash(5);
  pipe.crash(4);
  const auto died = pipe.now().at;
  REQUIRE(pipe.propose(1, "a"));
  CHECK(pipe.now().at - died < 1s);
  CHECK(pipe.until([&] { return pipe.leader() == 3; }));
}

TEST_CASE("P3: the winner restores what only a lower voter holds") {
  Pipe pipe;
  pipe.found({1, 2, 3});
  REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
  REQUIRE(pipe.until([&] { return pipe.agree(); }));
  pipe.isolate(2);
  REQUIRE(pipe.propose(3, "a"));
  REQUIRE(pipe.propose(3, "b"));
  pipe.crash(3);
  pipe.heal();
  pipe.lose([](std::uint64_t, std::uint64_t, const wire::OrderMessage& message) {  // it must not catch up before
    const auto* fetch = std::get_if<wire::Fetch>(&message);
    return fetch != nullptr && !fetch->recovery;
  });
  REQUIRE(pipe.propose(1, "c"));
  CHECK(pipe.leader() == 2);
  CHECK(pipe[2].noted("fetches missing entries from n1"));
  REQUIRE(pipe.until([&] { return pipe.agree(); }));
  CHECK(pipe[2].machine->list() == "a,b,c");
}

TEST_CASE("P3: a winner that is far behind restores from a snapshot") {
  Options options;
  options.compact_entries = 10;
  options.retained_entries = 0;
  Pipe pipe(options);
  pipe.found({1, 2, 3});
  REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
  REQUIRE(pipe.until([&] { return pipe.agree(); }));
  pipe.isolate(2);
  for (int i = 0; i < 50; ++i) REQUIRE(pipe.propose(1, "x"));
  pipe.crash(3);
  pipe.heal();
  pipe.lose([](std::uint64_t, std::uint64_t, const wire::OrderMessage& message) {  // it must not catch up before
    const auto* fetch = std::get_if<wire::Fetch>(&message);
    return fetch != nullptr && !fetch->recovery;
  });
  pipe.step(1, SetDraining{true});  // so that the one that is behind stands for election
  REQUIRE(pipe.until([&] { return pipe.leader() == 2; }));
  CHECK(pipe[2].noted("installs the snapshot"));
  pipe.heal();
  REQUIRE(pipe.propose(1, "y"));
  REQUIRE(pipe.until([&] { return pipe.agree(); }));
  CHECK(pipe[2].machine->list().size() == 101);
}

TEST_CASE("a voter that promised and then does not answer the recovery is left out of the count") {
  Pipe pipe;
  pipe.found({1, 2, 3, 4, 5});
  REQUIRE(pipe.until([&] { return pipe.leader() == 5; }));
  REQUIRE(pipe.until([&] { return pipe.agree(); }));
  pipe.isolate(3);
  pipe.isolate(4);
  REQUIRE(pipe.propose(5, "a"));
  pipe.crash(5);
  pipe.heal();
  pipe.lose([](std::uint64_t from, std::uint64_t, const wire::OrderMessage& message) {
    const auto* entries = std::get_if<wire::Entries>(&message);
    return from == 1 && entries != nullptr && entries->recovery;
  });
  REQUIRE(pipe.propose(2, "b"));
  CHECK(pipe[2].machine->list() == "a,b");
}

TEST_CASE("P3: a candidate that cut its tail while restoring goes by the log that it holds now") {
  Options options;
  options.bytes_per_entry = 1;  // what is fetched comes entry by entry
  Pipe pipe(options);
  pipe.found({1, 2, 3});
  for (const std::uint64_t uid : {1, 2, 3}) {
    pipe.crash(uid);
    pipe[uid].disk.promised = term(5, 2);
    pipe[uid].disk.entries = {noop(term(2, 1))};
  }
  pipe[3].disk.entries.push_back(noop(term(4, 3)));
  pipe[2].disk.entries.insert(pipe[2].disk.entries.end(), {noop(term(3, 2)), noop(term(5, 2))});
  std::uint64_t to_itself = 0;
  std::uint64_t answers = 0;
  pipe.lose([&](std::uint64_t from, std::uint64_t to, const wire::OrderMessage& message) {
    if (from == to) ++to_itself;
    const auto* entries = std::get_if<wire::Entries>(&message);
    return entries != nullptr && entries->recovery && ++answers > 2;  // the newest voter falls silent in between
  });
  for (const std::uint64_t uid : {1, 2, 3}) pipe.start(uid);
  REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
  CHECK(pipe[3].noted("discards its uncommitted entries 2 to 2"));
  CHECK(pipe.at(3).entry(Slot{2}).term == term(3, 2));
  CHECK(pipe.at(3).view().slot == Slot{3});
  CHECK(to_itself == 0);
}

TEST_CASE("P3: a late recovery response cannot remove a committed entry from the winner's log") {
  Pipe pipe;
  pipe.found({1, 2, 3});
  const auto old_term = term(1, 4);
  const auto new_term = term(2, 5);
  for (const std::uint64_t uid : {1, 2, 3}) {
    pipe.crash(uid);
    pipe[uid].disk.promised = new_term;
  }
  // Node 3 has missed two new voters. They and node 1 have committed index 4, where node 2 has an older entry.
  pipe[1].disk.entries = {viewing(term(1, 2)), configuring(term(1, 2), voters({1, 2, 3, 4})),
                          configuring(term(1, 2), voters({1, 2, 3, 4, 5}))};
  pipe[2].disk.entries = pipe[1].disk.entries;
  pipe[1].disk.entries.push_back(viewing(new_term));
  pipe[2].disk.entries.push_back(viewing(old_term));

  wire::Token token;
  pipe.watch([&](std::uint64_t to, const wire::OrderMessage& message) {
    if (const auto* seen = std::get_if<wire::Token>(&message); seen != nullptr && to == 3) token = *seen;
  });
  pipe.lose([](std::uint64_t, std::uint64_t, const wire::OrderMessage& message) {
    const auto* fetch = std::get_if<wire::Fetch>(&message);
    return fetch != nullptr && !fetch->recovery;
  });
  for (const std::uint64_t uid : {1, 2, 3}) pipe.start(uid);
  for (const std::uint64_t uid : {1, 2}) pipe.step(uid, SetDraining{true});  // Node 3 must be the candidate.
  pipe.slow_disk(3, 5ms);
  pipe.until([&] { return pipe[3].noted("adopts the log of n1"); });
  CAPTURE(pipe[1].notes, pipe[2].notes, pipe[3].notes);
  REQUIRE(pipe.at(3).last() == Slot{4});

  // While node 3 syncs those entries, a copy of its token arrives, and then a response from node 2.
  pipe.step(3, Received{pipe[2].self, token});
  wire::Entries late;
  late.term = token.term;
  late.entries = pipe[2].disk.entries;
  late.recovery = true;
  pipe.step(3, Received{pipe[2].self, late});
  REQUIRE(pipe.at(3).entry(Slot{4}).term == old_term);

  REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
  CHECK(pipe.at(3).entry(Slot{4}).term == new_term);
  CHECK(pipe.at(3).promised() == token.term);
}

TEST_CASE("P2: a leader that was cut off steps down, and what only it had ordered is replaced, not lost") {
  Pipe pipe;
  pipe.found({1, 2, 3});
  REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
  REQUIRE(pipe.until([&] { return pipe.agree() && pipe.at(3).commit() == pipe.at(3).last(); }));
  pipe.isolate(3);
  pipe.submit(3, {wire::RequestKind::proposal, {}, {}, "cut off"});
  pipe.run(100ms);
  REQUIRE(pipe.at(3).last() > pipe.at(3).commit());
  REQUIRE(pipe.propose(1, "a"));
  CHECK(pipe.leader() == 2);
  CHECK(pipe.until([&] { return pipe[3].noted("steps down"); }));
  pipe.heal();
  REQUIRE(pipe.until([&] { return !pipe[3].answers.empty(); }));
  CHECK(pipe[3].noted("discards its uncommitted entries"));
  REQUIRE(pipe.until([&] { return pipe.agree(); }));
  CHECK(pipe[1].machine->list() == "a,cut off");
}

TEST_CASE("P9: a member whose promise ran ahead is followed up by a re-election") {
  Pipe pipe;
  pipe.found({1, 2, 3});
  REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
  wire::Token token;
  token.term = term(9, 2);
  token.ring = uids({1, 2, 3});
  token.hand_over = true;
  token.direct = true;
  pipe.step(1, Received{pipe[2].self, token});
  CHECK(pipe.at(1).promised() == term(9, 2));
  REQUIRE(pipe.until([&] { return pipe.leader() == 3 && pipe.at(3).promised() > term(9, 2); }));
  REQUIRE(pipe.propose(1, "a"));
}

TEST_CASE("a token for less than the promise changes nothing, and its sender is told of the promise") {
  Pipe pipe;
  pipe.found({1, 2, 3});
  REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
  const auto reign = pipe.at(1).promised();
  wire::Token token;
  token.term = {0, Uid{2}};
  token.ring = uids({1, 2, 3});
  token.hand_over = true;
  pipe.step(1, Received{pipe[2].self, token});
  CHECK(pipe.at(1).promised() == reign);
}

TEST_CASE("a round that no group reaches is refused, and takes nobody down") {
  Pipe pipe;
  pipe.found({1, 2, 3});
  REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
  wire::Token token;
  token.term = {~0ULL, Uid{2}};
  token.ring = uids({1, 2, 3});
  token.hand_over = true;
  wire::Beat beat;
  beat.promised = token.term;
  beat.following = token.term;
  for (const std::uint64_t uid : {1, 3}) {
    pipe.step(uid, Received{pipe[2].self, token});
    pipe.step(uid, Received{pipe[2].self, beat});
    pipe.step(uid, Received{pipe[2].self, wire::Rejected{token.term}});
  }
  pipe.crash(3);
  REQUIRE(pipe.propose(1, "a"));
}

TEST_CASE("beats that a dead leader left behind do not revive it") {
  Pipe pipe;
  pipe.found({1, 2, 3});
  REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
  REQUIRE(pipe.propose(1, "a"));
  wire::Beat beat;
  beat.promised = beat.following = pipe.at(3).promised();
  beat.role = wire::Role::leader;
  const auto dead = pipe[3].self;
  pipe.crash(3);
  const auto died = pipe.now().at;
  for (const std::uint64_t uid : {1, 2}) {
    pipe.step(uid, PeerLost{Uid{3}});
    pipe.step(uid, Received{dead, beat});
  }
  REQUIRE(pipe.propose(1, "b"));
  CHECK(pipe.now().at - died < 60ms);
}

TEST_CASE("when the candidate dies in mid-election, the next one does not wait for its time to run out") {
  Pipe pipe;
  pipe.found({1, 2, 3, 4, 5});
  REQUIRE(pipe.until([&] { return pipe.leader() == 5; }));
  REQUIRE(pipe.until([&] { return pipe.agree(); }));
  pipe.crash(5);
  for (const std::uint64_t uid : {1, 2, 3, 4}) pipe.step(uid, PeerLost{Uid{5}});
  REQUIRE(pipe.until([&] { return pipe.at(1).promised().uid == Uid{4}; }));
  pipe.crash(4);
  const auto died = pipe.now().at;
  for (const std::uint64_t uid : {1, 2, 3}) pipe.step(uid, PeerLost{Uid{4}});
  REQUIRE(pipe.propose(1, "a"));
  CHECK(pipe.now().at - died < 150ms);
}

TEST_CASE("the last member, drained, goes on leading: there is nobody to hand over to") {
  Pipe pipe;
  pipe.found({1});
  REQUIRE(pipe.until([&] { return pipe.has_leader(); }));
  pipe.step(1, SetDraining{true});
  pipe.run(2s);
  CHECK(pipe.at(1).leads());
  REQUIRE(pipe.propose(1, "a"));
  pipe.crash(1);
  pipe.start(1);
  pipe.step(1, SetDraining{true});
  REQUIRE(pipe.propose(1, "b"));  // and if nobody else does, it stands again
}

TEST_CASE("a hand-over whose successor dies is given up, and the leader goes on") {
  Options options;
  options.hold_down = 200ms;
  Pipe pipe(options);
  pipe.found({1, 2, 3});
  pipe.crash(3);
  REQUIRE(pipe.until([&] { return pipe.leader() == 2; }));
  pipe.start(3);
  pipe.lose([](std::uint64_t, std::uint64_t, const wire::OrderMessage& message) {
    return std::holds_alternative<wire::HandOver>(message);
  });
  REQUIRE(pipe.until([&] { return pipe[2].noted("cancels the leadership transfer"); }));
  CHECK(pipe.at(2).leads());
  REQUIRE(pipe.propose(1, "a"));
  pipe.heal();
  REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
}

TEST_CASE("a leader that is not wanted as voter hands over and is then removed") {
  Pipe pipe;
  pipe.found({1, 2, 3});
  REQUIRE(pipe.until([&] { return pipe.leader() == 3; }));
  for (const std::uint64_t uid : {1, 2, 3}) pipe.step(uid, SetGoal{voters({2, 1})});  // in any order
  REQUIRE(pipe.until([&] { return pipe.at(2).leads() && pipe.at(1).config() == voters({1, 2}); }));
  pipe.crash(3);
  REQUIRE(pipe.propose(1, "a"));
}

}  // namespace
}  // namespace gavel::order
