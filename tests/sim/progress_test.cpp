// The simulator's `slow`, `thin` and `closing` modes, and scripts for elections that those modes rarely reach.
#include <catch2/catch.hpp>

#include "tests/sim/group_world.hpp"
#include "tests/sim/ledger.hpp"
#include "tests/sim/run.hpp"

namespace gavel::sim {
namespace {

void check_each_policy(Mode mode, std::uint64_t seeds) {
  const auto policy = GENERATE(wire::Policy::sequencer, wire::Policy::rotating, wire::Policy::raft);
  Statistics statistics;
  for (std::uint64_t seed = 1; seed <= seeds; ++seed) {
    RunOptions run;
    run.seed = seed;
    run.mode = mode;
    run.policy = policy;
    const auto outcome = run_seed(run, statistics);
    INFO(replay_command(run) << ": " << outcome.what);
    CHECK(outcome.passed);
  }
}

}  // namespace

TEST_CASE("P9: a slow quorum commits within the bound, whatever the other nodes do") {
  check_each_policy(Mode::slow, 100);
}
TEST_CASE("P9: a member catches up over a thin link with at most three times the data") {
  check_each_policy(Mode::thin, 20);
}
TEST_CASE("a fault at the end of a lot costs no timely bidder the bid") { check_each_policy(Mode::closing, 100); }
TEST_CASE("no lot closes while its bidders have no way in") { check_each_policy(Mode::lockout, 20); }

TEST_CASE("a client leaves a node that is cut off, its bid applies once, and its report is true") {
  Statistics statistics;
  RunOptions run;
  run.drill = "cut_off_gateway";
  for (run.seed = 1; run.seed <= 10; ++run.seed) {
    const auto outcome = run_seed(run, statistics);
    INFO(replay_command(run) << ": " << outcome.what);
    CHECK(outcome.passed);
  }
}

TEST_CASE("P9: a leader that cannot commit its view soon wins back a voter with a higher promise") {
  Plan plan;
  plan.policy = GENERATE(wire::Policy::sequencer, wire::Policy::rotating);
  Statistics statistics;
  GroupWorld world({}, plan, Random(1), {}, statistics);
  SimNode& ahead = world.nodes[0];
  SimNode& leader = world.nodes[1];
  SimNode& hung = world.nodes[2];
  world.found({0, 1, 2});
  world.run_until(TimePoint(1s));
  world.crash(ahead);
  const order::Ticket ticket{1000};
  ahead.disk.write(
      {{ticket, order::PersistKind::promise, {}, wire::encode_shared(wire::PromiseRecord{{50, ahead.uid}})}, {}});
  ahead.disk.synced(ticket);
  world.run_until(TimePoint(2s));

  // The third voter follows the new leader, but never acknowledges its view.
  world.on_moment = [&](SimNode& node, Moment moment) {
    if (&node == &leader && moment == Moment::view) hung.extra_sync = {1h, 1h};
  };
  world.transfer(leader.uid);
  world.run_until(TimePoint(2500ms));
  REQUIRE(leader.replica->leads());
  REQUIRE(leader.replica->commit() < leader.replica->view().slot);

  bool answered = false;
  world.on_answer = [&](SimNode& /*node*/, const order::Answered& /*answer*/) { answered = true; };
  world.restart(ahead);
  world.submit(leader, {wire::RequestKind::query, {}, {}, {}});
  world.run_until(TimePoint(8s));
  CHECK(answered);
}

TEST_CASE("P9: on slow disks, an owner that ordered nothing does not hold up the next leader too") {
  Plan plan;
  plan.policy = wire::Policy::rotating;
  Statistics statistics;
  GroupWorld world({}, plan, Random(1), {}, statistics);
  SimNode& next = world.nodes[1];
  world.found({0, 1, 2});
  world.run_until(TimePoint(1s));
  REQUIRE(next.replica->view().owner(next.replica->last().next())->uid == world.nodes[0].uid);
  world.network.mute(0, Path::order, kNever);
  world.nodes[0].extra_sync = {1h, 1h};
  next.extra_sync = {400ms, 400ms};
  bool answered = false;
  world.on_answer = [&](SimNode& /*node*/, const order::Answered& /*answer*/) { answered = true; };
  world.submit(next, {wire::RequestKind::query, {}, {}, {}});
  world.transfer(next.uid);
  world.run_until(TimePoint(3s));
  REQUIRE(next.replica->leads());
  CHECK(answered);
}

TEST_CASE("P9: a voter stops protecting an election that does not end while another candidate keeps asking") {
  const Uid self{1};
  const Uid stuck{2};
  const Uid waiting{3};
  const wire::Config config{{self, stuck, waiting, Uid{4}, Uid{5}}, {}};
  Now now;
  order::Replica voter({{}, GroupId{7}, {self, Incarnation{1}}},
                       {{}, order::genesis(config, Ledger(), kLevel, {}, wire::Policy::rotating), {}},
                       std::make_unique<Ledger>(), now);
  const auto receive = [&](Uid from, const wire::OrderMessage& message) {
    order::Effects effects;
    voter.step(now, order::Received{{from, Incarnation{1}}, message}, effects);
    if (!effects.persists.empty()) voter.step(now, order::Persisted{effects.persists.back().ticket}, effects);
  };
  const auto request_vote = [&](const wire::Term& term) {
    wire::Token token;
    token.term = term;
    token.ring = config.voters;
    token.direct = true;
    receive(term.uid, token);
  };
  request_vote({1, waiting});
  request_vote({2, stuck});
  wire::Beat campaigning;
  campaigning.promised = {2, stuck};
  campaigning.role = wire::Role::candidate;
  for (; voter.promised().uid == stuck && now.at < TimePoint(16s); now.at += 60ms) {
    receive(stuck, campaigning);
    request_vote({2, waiting});
  }
  CHECK(voter.promised().uid == waiting);
  CHECK(now.at > TimePoint(4s));
  CHECK(now.at < TimePoint(6s));
}

}  // namespace gavel::sim
