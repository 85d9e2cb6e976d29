// One member's calls on three simulated replicas, which keep 64 replies in a session as version 1.6.0 does.
#include <catch2/catch.hpp>

#include "common/base/random.hpp"
#include "common/group/calls.hpp"
#include "common/wire/limits.hpp"
#include "tests/unit/common/order/order_pipe.hpp"

namespace gavel::group {
namespace {

/// Drives the calls of replica 1 as a host does, and keeps its own record of them.
class Caller {
 public:
  Caller(const order::Options& options, Calls given) : pipe(options), calls(std::move(given)) {
    pipe.found({1, 2, 3}, wire::Policy::sequencer, kLevel);
    REQUIRE(pipe.until([this] { return pipe.leader() == 3U; }));
  }

  void commands(std::int64_t count) {
    for (; count > 0; --count) {
      const auto name = std::to_string(++sent_);
      record += (sent_ > 1 ? "," : "") + name;
      calls.command(name, expect(name));
    }
  }
  void query() { calls.query("list", expect(record)); }

  void turn() {
    if (pipe[1].noted("installs the snapshot")) calls.covered(), ++snapshots;
    pipe[1].notes.clear();
    for (auto& answer : std::exchange(pipe[1].answers, {})) {
      --in_flight;
      if (answer.status != wire::AnswerStatus::ok) ++refusals;
      calls.answered(std::move(answer));
    }
    auto taken = calls.take();
    in_flight += taken.size();
    if (!taken.empty()) pipe.step(1, order::Submit{std::move(taken)});
  }
  void finish() {
    REQUIRE(pipe.until([this] { return turn(), calls.open() == 0 && in_flight == 0; }));
  }
  bool is_correct() { return wrong_replies_ == 0 && pipe[1].machine->list() == record; }

  order::Pipe pipe;
  Calls calls;
  std::string record;
  std::size_t in_flight = 0;
  int snapshots = 0;
  int refusals = 0;

 private:
  Then expect(const std::string& wanted) {
    return [this, wanted, place = ++made_](const Result<Bytes>& reply) {
      if (place != ++answered_ || reply != wanted) ++wrong_replies_;
    };
  }

  int sent_ = 0;
  int made_ = 0;
  int answered_ = 0;
  int wrong_replies_ = 0;
};

void answer_openings(Calls& calls) {
  std::uint64_t session = 0;
  for (const auto& opening : calls.take()) {
    REQUIRE(opening.request.kind == wire::RequestKind::open);
    calls.answered({opening.id, wire::AnswerStatus::ok, Slot{1}, {++session}, {}});
  }
}

}  // namespace

TEST_CASE("1,024 commands in flight survive a snapshot from a member that keeps 64 replies") {
  const bool in_one_session = GENERATE(false, true);  // The control, in which the record must show the fault.
  Caller caller({.compact_entries = 4, .retained_entries = 0},
                in_one_session ? Calls(1024) : Calls::for_host({.reply_window = 1024}));
  caller.commands(1024);
  caller.finish();
  caller.pipe.cut(2, 1);
  caller.pipe.cut(3, 1);
  caller.commands(1024);
  caller.turn();
  REQUIRE(caller.in_flight == 1024);
  for (int entry = 0; entry < 12; ++entry) REQUIRE(caller.pipe.ask(3, {wire::RequestKind::query, {}, {}, {}}));
  caller.pipe.heal();
  caller.finish();
  REQUIRE(caller.snapshots > 0);
  CHECK(caller.is_correct() == !in_one_session);
}

TEST_CASE("calls keep their order while sessions expire or are evicted, and while the replica is busy") {
  const auto options = GENERATE(order::Options{.session_ttl = 20ms}, order::Options{.sessions = 6},
                                order::Options{.requests_waiting = 10});
  Random random(GENERATE(1U, 2U, 3U));
  Caller caller(options, Calls::for_host({.reply_window = 4}));
  for (int round = 0; round < 100; ++round) {
    caller.commands(random.between(std::int64_t{0}, std::int64_t{random.chance(0.2) ? 70 : 6}));
    if (random.chance(0.5)) caller.query();
    if (random.chance(0.2)) caller.pipe.submit(2, {wire::RequestKind::open, {}, {}, {}});
    const Duration pause = random.between(Duration(200us), Duration(random.chance(0.3) ? 25ms : 1ms));
    caller.pipe.until([&] { return caller.turn(), false; }, pause);
  }
  caller.finish();
  CHECK(caller.refusals > 0);
  CHECK(caller.is_correct());
}

TEST_CASE("a host has at most 16 sessions and 4 MiB in flight, and a smaller reply window limits each session") {
  const auto [window, bytes, most] = GENERATE(
      table<std::uint64_t, std::size_t, std::size_t>({{4096, 1, 1024}, {4, 1, 64}, {64, wire::kMaxRequestBytes, 64}}));
  auto calls = Calls::for_host({.reply_window = window});
  for (std::size_t i = 0; i < 2 * most; ++i) calls.command(Bytes(bytes, 'x'), {});
  answer_openings(calls);
  const auto taken = calls.take();
  CHECK(taken.size() == most);
  std::uint64_t highest = 0;
  for (const auto& each : taken) highest = std::max(highest, each.request.number.value);
  CHECK(highest == std::min<std::uint64_t>(window, 64));
}

TEST_CASE("a call that has timed out is never submitted again, and ends only once") {
  Calls calls(1);
  std::vector<CallFailure> failures;
  for (const char* command : {"submitted", "waiting"})
    calls.call(
        wire::RequestKind::command, command,
        [&](const Result<Bytes>& reply) { failures.push_back(failure_of(reply.error())); }, TimePoint(1s));
  answer_openings(calls);
  const auto taken = calls.take();
  calls.on_time(TimePoint(1s));
  calls.deliver();
  CHECK(calls.open() == 0);
  const auto status = GENERATE(wire::AnswerStatus::ok, wire::AnswerStatus::busy, wire::AnswerStatus::expired);
  calls.answered({taken.at(0).id, status, {}, {}, {}});
  CHECK(calls.take().empty());
  CHECK(calls.open() == 0);
  CHECK(failures == std::vector{CallFailure::outcome_unknown, CallFailure::not_run});
}

}  // namespace gavel::group
