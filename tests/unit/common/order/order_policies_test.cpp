// The three ways to order (PROTOCOL.md §5), as far as a simulated run does not show them: who sends what to whom, and
// how a group's policy comes to those who join it.
#include <catch2/catch.hpp>

#include "common/order/alarm.hpp"
#include "tests/unit/common/order/order_pipe.hpp"
#include "tests/unit/common/order/order_values.hpp"

namespace gavel::order::policies_test {
namespace {

using wire::Policy;

/// Three members that have answered once.
struct Settled : Pipe {
  explicit Settled(Policy policy) {
    found({1, 2, 3}, policy);
    REQUIRE(propose(1, "a"));
    REQUIRE(until([&] { return agree(); }));
  }
  /// Messages of that kind that arrive while `command` is answered, by receiver.
  template <class Message>
  std::map<std::uint64_t, int> count(std::uint64_t gateway, const Bytes& command) {
    std::map<std::uint64_t, int> counts;
    watch([&](std::uint64_t to, const wire::OrderMessage& message) {
      counts[to] += std::holds_alternative<Message>(message) ? 1 : 0;
    });
    REQUIRE(propose(gateway, command));
    watch(nullptr);
    return counts;
  }
};

}  // namespace

TEST_CASE("an alarm is the next until it is cleared or gone") {
  Alarms alarms;
  CHECK(alarms.next() == kNever);
  Alarm one(alarms);
  {
    Alarm other(alarms);
    one.set(TimePoint(5ms));
    other.set(TimePoint(3ms));
    CHECK(alarms.next() == TimePoint(3ms));
  }
  CHECK(alarms.next() == TimePoint(5ms));
  one.set_earlier(TimePoint(9ms));
  CHECK(alarms.next() == TimePoint(5ms));
  CHECK(one.due(TimePoint(5ms)));
  one.clear();
  CHECK(alarms.next() == kNever);
}

TEST_CASE("a group orders by the policy of its genesis, also after a restart and at those who join it blank") {
  for (const auto policy : {Policy::sequencer, Policy::rotating, Policy::raft}) {
    Settled group(policy);
    group.add_blank(4);
    REQUIRE(group.until([&] { return !group.at(4).blank(); }));
    CHECK(group.at(4).policy() == policy);
    group.crash(1);
    group.start(1);
    CHECK(group.at(1).policy() == policy);
    CHECK(group.at(1).status(group.now().at).order == policy);
    CHECK(group.propose(1, "b"));
  }
}

TEST_CASE("where the members order in turn, each orders one of three commands") {
  Settled group(Policy::rotating);
  std::set<Uid> owners;
  for (const auto* command : {"b", "c", "d"}) {
    const auto answer = group.propose(1, command);
    REQUIRE(answer);
    owners.insert(group.at(1).entry(answer->slot).owner);
  }
  CHECK(owners.size() == 3);
}

TEST_CASE("where the leader carries the payload, a gateway sends its batch to nobody else") {
  Settled group(Policy::raft);
  const auto leader = *group.leader();
  const auto gateway = leader == 1 ? 2 : 1;
  const auto batches = group.count<wire::Batch>(gateway, "b");
  for (const auto& [to, count] : batches) CHECK(count == (to == leader ? 1 : 0));
}

TEST_CASE("an observer of such a group follows it once it has asked") {
  Settled group(Policy::raft);
  group.add_observer(9);
  REQUIRE(group.until([&] { return group.at(9).commit() == group.at(1).commit(); }));
  const auto asked = group.count<wire::Fetch>(9, "b");
  CHECK(asked.at(*group.leader()) == 0);
  CHECK(group.until([&] { return group.agree(); }, 20ms));
}

TEST_CASE("in one round, a vote goes to a higher term and never back to a lower one") {
  Settled group(Policy::raft);
  const auto leader = *group.leader();
  const auto voter = leader == 1 ? 2 : 1;
  const auto other = 6 - leader - voter;
  group.crash(leader);
  REQUIRE(group.until([&] { return !group.at(voter).leader(group.now().at); }));
  const auto ask = [&](std::uint64_t candidate, std::uint64_t round) {
    const wire::Vote own{Uid{candidate}, group.at(voter).last_term(), group.at(voter).last(), {}};
    group.step(voter, Received{{Uid{candidate}, Incarnation{50}}, wire::AskVote{term(round, candidate), own}});
    return group.at(voter).promised();
  };
  const auto round = group.at(voter).promised().round + 5;
  CHECK(ask(other, round) == term(round, other));
  CHECK(ask(9, round) == term(round, 9));
  CHECK(ask(other, round) == term(round, 9));
  CHECK(ask(8, round) == term(round, 9));
  CHECK(ask(9, round + 1) == term(round + 1, 9));
}

}  // namespace gavel::order::policies_test
