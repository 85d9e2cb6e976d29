// Elections, leadership transfers and snapshot transfers with slow or unreliable members.
#include <algorithm>
#include <catch2/catch.hpp>

#include "common/order/timeouts.hpp"
#include "tests/unit/common/order/order_pipe.hpp"

namespace gavel::order::progress_test {
namespace {

void found_three(Pipe& pipe, wire::Policy policy = wire::Policy::sequencer) {
  pipe.found({1, 2, 3}, policy);
  REQUIRE(pipe.propose(1, "first"));
  pipe.run(200ms);
  REQUIRE(pipe.leader() == 3);
}

/// Cuts node 3 off until another node leads.
void depose_preferred(Pipe& pipe) {
  pipe.isolate(3);
  pipe.run(1s);
  REQUIRE(pipe.leader() != 3);
  pipe.heal();
}

bool preferred_leads_within(Pipe& pipe, Duration limit) {
  return pipe.until([&] { return pipe.leader() == 3; }, limit);
}

/// Loses every third heartbeat on each of the chosen links.
void lose_heartbeats(Pipe& pipe, bool (*chosen)(std::uint64_t from, std::uint64_t to)) {
  pipe.lose([chosen, sent = std::map<std::pair<std::uint64_t, std::uint64_t>, int>()](
                std::uint64_t from, std::uint64_t to, const wire::OrderMessage& message) mutable {
    return chosen(from, to) && std::holds_alternative<wire::Beat>(message) && ++sent[{from, to}] % 3 == 0;
  });
}

Options quick_return() {
  Options options;
  options.hold_down = 500ms;
  options.backoff_limit = 1s;
  return options;
}

}  // namespace

TEST_CASE("survivors with slow disks elect a leader without a failed election") {
  const auto policy = GENERATE(wire::Policy::sequencer, wire::Policy::rotating, wire::Policy::raft);
  const auto slow = GENERATE(values<std::vector<std::uint64_t>>({{1}, {2}, {1, 2}}));
  Pipe pipe;
  found_three(pipe, policy);
  for (const auto uid : slow) pipe.slow_disk(uid, 800ms);
  pipe.crash(3);
  CHECK(pipe.propose(1, "second", 1s + 5 * 800ms));
  CHECK_FALSE(pipe[2].noted("loses the election"));
}

TEST_CASE("a preferred voter whose disk hangs does not delay the election") {
  Pipe pipe;
  pipe.found({1, 2, 3, 4, 5});
  REQUIRE(pipe.propose(1, "first"));
  pipe.run(200ms);
  pipe.slow_disk(4, 1h);
  pipe.crash(5);
  CHECK(pipe.propose(1, "second", 600ms));
}

TEST_CASE("an operator can move the leadership to a slow voter while requests arrive") {
  Pipe pipe;
  found_three(pipe, GENERATE(wire::Policy::sequencer, wire::Policy::rotating, wire::Policy::raft));
  pipe.slow_disk(1, 700ms);
  pipe.slow_disk(2, 700ms);
  for (int i = 0; i < 40; ++i) {
    pipe.submit(2, {wire::RequestKind::proposal, {}, {}, "bid"});
    if (i == 15) pipe.step(3, TransferTo{Uid{1}});
    pipe.run(200ms);
  }
  CHECK(pipe.leader() == 1);
  CHECK(pipe.propose(2, "last"));
}

TEST_CASE("a preferred voter does not get the leadership while it is slow or lossy") {
  auto options = quick_return();
  options.hold_down = 1s;
  Pipe pipe(options);
  found_three(pipe);
  depose_preferred(pipe);
  SECTION("its disk is slow") { pipe.slow_disk(3, 300ms); }
  SECTION("it loses incoming messages") {
    lose_heartbeats(pipe, [](auto /*from*/, auto to) { return to == 3; });
  }
  SECTION("its own messages are lost") {
    lose_heartbeats(pipe, [](auto from, auto /*to*/) { return from == 3; });
  }
  CHECK_FALSE(preferred_leads_within(pipe, 5s));
  CHECK(pipe.propose(1, "second", 10ms));
  pipe.heal();
  pipe.slow_disk(3, 0ms);
  CHECK(preferred_leads_within(pipe, 10s));
}

TEST_CASE("a draining leader transfers the leadership even if all links are lossy") {
  Pipe pipe;
  found_three(pipe);
  lose_heartbeats(pipe, [](auto /*from*/, auto /*to*/) { return true; });
  pipe.run(3s);
  pipe.step(3, SetDraining{true});
  CHECK(pipe.until([&] { return pipe.leader() == 2; }, 200ms));
}

TEST_CASE("a draining leader chooses a healthy voter before a preferred one that is slow") {
  Pipe pipe;
  found_three(pipe);
  pipe.slow_disk(2, 800ms);
  REQUIRE(pipe.propose(1, "second"));
  pipe.run(1s);
  pipe.step(3, SetDraining{true});
  CHECK(pipe.until([&] { return pipe.leader() == 1; }, 200ms));
}

TEST_CASE("a lossy leader yields to a healthy preferred voter") {
  Pipe pipe;
  found_three(pipe);
  depose_preferred(pipe);
  lose_heartbeats(pipe, [](auto from, auto to) { return from == 2 || to == 2; });
  CHECK(preferred_leads_within(pipe, 10s));
}

TEST_CASE("the wait for the leadership doubles after each short reign, and a long reign resets it") {
  Pipe pipe(quick_return());
  found_three(pipe);
  const auto returns_after = [&](Duration wait) {
    depose_preferred(pipe);
    CHECK_FALSE(preferred_leads_within(pipe, wait));
    REQUIRE(preferred_leads_within(pipe, 400ms));
    pipe.run(200ms);
  };
  for (const auto wait : {1s, 2s, 4s}) returns_after(wait);
  pipe.run(6s);
  returns_after(500ms);
}

TEST_CASE("a snapshot transfer continues where it stopped after a gap of one second") {
  Options options;
  options.compact_entries = 8;
  options.retained_entries = 0;
  options.bytes_per_entry = 64;
  Pipe pipe(options);
  found_three(pipe);
  pipe.crash(1);
  for (int i = 0; i < 20; ++i) REQUIRE(pipe.propose(2, Bytes(100, 'x')));
  std::vector<std::uint64_t> offsets;
  pipe.watch([&](std::uint64_t /*to*/, const wire::OrderMessage& message) {
    if (const auto* chunk = std::get_if<wire::SnapshotChunk>(&message)) offsets.push_back(chunk->offset);
  });
  pipe.start(1);
  REQUIRE(pipe.until([&] { return offsets.size() == 10; }));
  pipe.isolate(1);
  pipe.run(1s);
  pipe.heal();
  CHECK(pipe.until([&] { return pipe.agree(); }));
  CHECK(std::ranges::is_sorted(offsets));
}

TEST_CASE("time limits double with each failed round up to a cap, and a commit resets them") {
  const Options options;
  Timeouts timeouts(options);
  timeouts.started(4, {});
  CHECK(timeouts.election(5) == 1s);
  CHECK(timeouts.election(7) == 4s);
  CHECK(timeouts.election(500) == 16s);
  CHECK(timeouts.hop(500) == 960ms);
  timeouts.committed(500, {});
  CHECK(timeouts.election(501) == 1s);
  CHECK(timeouts.hop(501) == options.hop_timeout);
}

TEST_CASE("a fetch over a slow link is repeated only until the round trip is known") {
  RetryInterval interval(20ms);
  TimePoint now;
  const auto requests_for_one_response = [&](Duration round_trip) {
    const auto response = now + round_trip;
    int requests = 0;
    for (; now < response; ++requests) now = interval.sent(now);
    interval.answered(now = response);
    return requests;
  };
  CHECK(requests_for_one_response(1s) == 6);
  CHECK(requests_for_one_response(1s) == 2);
  CHECK(requests_for_one_response(1s) == 1);
  CHECK(requests_for_one_response(1ms) == 1);
  CHECK(interval.sent(now) == now + 20ms);
}

}  // namespace gavel::order::progress_test
