// Linearizable reads outside the log, and the cases in which they move into it.
#include <catch2/catch.hpp>

#include "common/base/features.hpp"
#include "tests/unit/common/order/order_pipe.hpp"

namespace gavel::order::reads_test {

/// Three voters, a learner (4) and an observer (5), which have all applied the command "a".
struct Group : Pipe {
  explicit Group(wire::Policy policy = wire::Policy::sequencer, Level level = kLevel, Options options = {})
      : Pipe(options) {
    found({1, 2, 3}, policy, level);
    add_blank(4);
    add_observer(5);
    for (const auto uid : {1U, 2U, 3U}) step(uid, SetGoal{{{Uid{1}, Uid{2}, Uid{3}}, {Uid{4}}}});
    REQUIRE(propose(1, "a"));
    run(1s);
    REQUIRE(agree());
    start_index = at(1).last();
    watch([this](std::uint64_t /*to*/, const wire::OrderMessage& message) {
      if (const auto* request = std::get_if<wire::ReadIndex>(&message)) rounds = request->round;
    });
  }

  std::uint64_t read(std::uint64_t uid) { return submit(uid, {wire::RequestKind::query, {}, {}, "list"}); }
  std::uint64_t write(std::uint64_t uid) { return submit(uid, {wire::RequestKind::proposal, {}, {}, "b"}); }
  bool is_answered(std::uint64_t uid, std::uint64_t id) {
    return std::ranges::count((*this)[uid].answers, SubmitId{id}, &Answered::id) != 0;
  }
  Answered answer(std::uint64_t uid, std::uint64_t id, Duration limit = 100ms) {
    REQUIRE(until([&] { return is_answered(uid, id); }, limit));
    return *std::ranges::find((*this)[uid].answers, SubmitId{id}, &Answered::id);
  }
  template <class... Message>
  void lose_to(std::uint64_t uid) {
    lose([uid](std::uint64_t /*from*/, std::uint64_t to, const wire::OrderMessage& message) {
      return to == uid && (std::holds_alternative<Message>(message) || ...);
    });
  }
  std::uint64_t new_entries() { return at(2).last().since(start_index); }

  Slot start_index;
  std::uint64_t rounds = 0;
};

TEST_CASE("a read through any replica needs no disk, under every policy") {
  Group group(GENERATE(wire::Policy::sequencer, wire::Policy::rotating, wire::Policy::raft));
  group.disks_work(false);
  for (std::uint64_t uid = 1; uid <= 5; ++uid) {
    const Answered answer = group.answer(uid, group.read(uid), 1ms);
    CHECK(answer.body == "a");
    CHECK(answer.slot == group.start_index);
  }
  CHECK(group.new_entries() == 0);
}

TEST_CASE("P8 a read at a lagging replica waits for the entry that the others have applied") {
  Group group(GENERATE(wire::Policy::sequencer, wire::Policy::rotating, wire::Policy::raft));
  const std::uint64_t reader = GENERATE(4U, 5U);
  group.lose_to<wire::Order, wire::Entries>(reader);
  group.answer(2, group.write(2));
  const auto read = group.read(reader);
  group.run(10ms);
  group.heal();
  CHECK(group.answer(reader, read, 1s).body == "a,b");
  CHECK(group.new_entries() == 1);
}

TEST_CASE("below level 7, a read is a log entry") {
  Group group(wire::Policy::sequencer, level_of(Feature::quorum_reads) - 1);
  CHECK(group.answer(1, group.read(1)).slot == group.start_index.next());
  CHECK(group.rounds == 0);
}

TEST_CASE_METHOD(Group, "an empty query is a log entry") {
  CHECK(answer(1, submit(1, {wire::RequestKind::query, {}, {}, {}})).slot == start_index.next());
}

TEST_CASE_METHOD(Group, "reads that arrive during a round share the next one") {
  for (int i = 0; i < 50; ++i) read(1);
  answer(1, read(1));
  CHECK(rounds == 2);
}

TEST_CASE_METHOD(Group, "a command does not wait for a read's round, and requests keep their order") {
  lose_to<wire::ReadIndexReply>(1);
  const auto before = read(1);
  run(1ms);
  heal();
  const auto command = write(1);
  const auto after = read(1);
  answer(1, command, 2ms);
  CHECK(answer(1, before).body == "a");
  CHECK(answer(1, after).body == "a,b");
  CHECK(new_entries() == 1);
}

TEST_CASE_METHOD(Group, "a read waits for a stalled command without entering the log") {
  disks_work(false);
  write(2);
  run(1ms);
  const auto id = read(1);
  run(2s);
  CHECK_FALSE(is_answered(1, id));
  disks_work(true);
  CHECK(answer(1, id).body == "a,b");
  CHECK(new_entries() == 1);
}

TEST_CASE_METHOD(Group, "a read that waits for an entry without requests enters the log") {
  disks_work(false);
  step(1, SetRank{1});  // The leader probes its successor with an empty entry.
  REQUIRE(until([this] { return new_entries() == 1; }));
  const auto id = read(2);
  run(200ms);
  disks_work(true);
  CHECK(answer(2, id).slot == start_index + 2);
}

TEST_CASE_METHOD(Group, "P8 only voters' replies to this round in this term count, and without them a read is logged") {
  lose_to<wire::ReadIndexReply>(1);
  const auto id = read(1);
  const Incarnation own = (*this)[1].self.incarnation;
  const wire::Term term = at(1).promised();
  const auto reply = [this](std::uint64_t from, const wire::ReadIndexReply& message) {
    step(1, Received{(*this)[from].self, message});
  };
  reply(2, {Incarnation{own.value + 1}, 1, term, start_index});
  reply(2, {own, 0, term, start_index});
  reply(2, {own, 1, {term.round + 1, term.uid}, start_index});
  reply(4, {own, 1, term, start_index});
  REQUIRE_FALSE(is_answered(1, id));
  const bool has_quorum = GENERATE(true, false);
  if (has_quorum) reply(2, {own, 1, term, start_index});
  CHECK(answer(1, id, 1s).slot == (has_quorum ? start_index : start_index.next()));
}

TEST_CASE_METHOD(Group, "after a round has timed out, reads use the log at once for a few seconds") {
  lose_to<wire::ReadIndexReply>(5);
  answer(5, read(5), 1s);
  answer(5, read(5), 10ms);
  heal();
  run(3s);
  answer(5, read(5));
  CHECK(new_entries() == 2);
}

TEST_CASE_METHOD(Group, "P8 a restarted voter reports the entries that it acknowledged before the restart") {
  isolate(1);
  answer(3, write(3));
  crash(2);
  start(2);
  heal();
  isolate(3);
  const auto id = read(1);
  CHECK(answer(1, id, 5s).body == "a,b");
}

TEST_CASE_METHOD(Group, "P8 a change of the configuration moves a waiting read into the log") {
  lose_to<wire::ReadIndexReply>(1);
  const auto id = read(1);
  step(3, SetGoal{{{Uid{1}, Uid{2}, Uid{3}, Uid{4}}, {}}});
  CHECK(answer(1, id).slot == start_index + 2);
}

TEST_CASE("P10 queries that are served together get 16 MiB of responses, and the rest are busy") {
  const bool in_log = GENERATE(false, true);
  Group group(wire::Policy::sequencer, in_log ? level_of(Feature::quorum_reads) - 1 : kLevel);
  group.answer(1, group.submit(1, {wire::RequestKind::proposal, {}, {}, Bytes(60'000, 'b')}));
  std::vector<std::uint64_t> reads(400);
  for (auto& id : reads) id = group.read(1);
  CHECK(group.answer(1, reads[250]).body.size() == 60'002);
  CHECK(group.answer(1, reads.back()).status == wire::AnswerStatus::busy);
  CHECK(group.answer(1, group.read(1)).body.size() == 60'002);
}

TEST_CASE("P10 waiting reads count towards the limits of the gateway's queue") {
  Options options;
  if (GENERATE(true, false))
    options.requests_waiting = 3;
  else
    options.request_bytes_waiting = 12;
  Group group(wire::Policy::sequencer, kLevel, options);
  group.read(1);
  group.read(1);
  const auto last = group.read(1);
  CHECK_FALSE(group.at(1).accepts_requests());
  CHECK(group.answer(1, group.read(1)).status == wire::AnswerStatus::busy);
  CHECK(group.answer(1, last).status == wire::AnswerStatus::ok);
  CHECK(group.at(1).accepts_requests());
}

}  // namespace gavel::order::reads_test
