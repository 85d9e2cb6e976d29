// One member's calls on three simulated replicas, which keep 64 replies in a session as version 1.6.0 does.
#include <catch2/catch.hpp>
#include <sstream>

#include "common/base/random.hpp"
#include "common/group/calls.hpp"
#include "common/wire/limits.hpp"
#include "tests/random_cases.hpp"
#include "tests/unit/common/order/order_pipe.hpp"

namespace gavel::group {
namespace {

/// A call as the test saw it. Commands are named 1, 2, 3 and so on.
struct RecordedCall {
  bool is_query = false;
  std::size_t command = 0;                  ///< For a query, the last command before it.
  std::optional<Result<Bytes>> reply = {};  ///< Stays empty if the member crashes first.
  bool after_snapshot = false;              ///< The member installed a snapshot while the call was pending.
};

std::vector<std::size_t> commands_in(const Bytes& list) {
  std::vector<std::size_t> commands;
  std::istringstream text(list);
  for (std::string name; std::getline(text, name, ',');) commands.push_back(std::stoul(name));
  return commands;
}

/// Compares the record with the state machine's final list. Returns the first broken promise, or an empty string.
std::string broken_promise(const std::vector<RecordedCall>& record, const Bytes& list, bool sessions_expire) {
  const auto applied = commands_in(list);
  if (std::ranges::adjacent_find(applied, std::greater_equal{}) != applied.end())
    return "a command ran twice or out of order";
  std::size_t acknowledged = 0;
  for (const auto& [is_query, command, reply, after_snapshot] : record) {
    if (!reply) continue;
    if (!*reply) {
      if (sessions_expire && after_snapshot && failure_of(reply->error()) == CallFailure::outcome_unknown) continue;
      return "a call failed: " + reply->error().message;
    }
    const Bytes& body = **reply;
    if (is_query) {
      const std::size_t last_seen = body.empty() ? 0 : std::stoul(body.substr(body.rfind(',') + 1));
      if (!list.starts_with(body) || last_seen < acknowledged) return "a query missed an earlier command";
      if (last_seen > command && !after_snapshot) return "a query saw a later command";
      continue;
    }
    const auto place = std::ranges::lower_bound(applied, command);
    if (place == applied.end() || *place != command) return "an acknowledged command was lost";
    if (body != std::to_string(place - applied.begin() + 1)) return "a command got the wrong reply";
    acknowledged = command;
  }
  return {};
}

/// Drives the calls of replica 1 as a host does, and keeps its own record of them.
class Caller {
 public:
  Caller(const order::Options& options, const Calls& given, wire::Policy policy = wire::Policy::sequencer)
      : pipe(options), calls(given), unused_(given) {
    pipe.found({1, 2, 3}, policy, kLevel);
    REQUIRE(pipe.until([this] { return pipe.leader() == 3U; }));
  }

  void commands(std::int64_t count) {
    for (; count > 0; --count) {
      ++sent_;
      calls->command(std::to_string(sent_), record({.command = sent_}));
    }
  }
  void query() { calls->query("list", record({.is_query = true, .command = sent_})); }

  /// Replica 1 takes its pending calls with it.
  void crash(std::uint64_t uid) {
    pipe.crash(uid);
    if (uid != 1) return;
    calls.emplace(unused_);
    pipe[1].answers.clear();
    pipe[1].notes.clear();
    crashed_calls += record_.size() - std::exchange(next_reply_, record_.size());
    in_flight = 0;
  }
  void repair() {
    pipe.heal();
    for (const std::uint64_t uid : {1U, 2U, 3U})
      if (!pipe[uid].replica) pipe.start(uid);
  }

  void turn() {
    if (!pipe[1].replica) return;
    if (pipe[1].noted("installs the snapshot")) {
      ++snapshots;
      for (std::size_t i = next_reply_; i < record_.size(); ++i) record_[i].after_snapshot = true;
    }
    pipe[1].notes.clear();
    for (auto& answer : std::exchange(pipe[1].answers, {})) {
      --in_flight;
      if (answer.status != wire::AnswerStatus::ok) ++refusals;
      calls->answered(std::move(answer));
    }
    auto taken = calls->take();
    in_flight += taken.size();
    if (!taken.empty()) pipe.step(1, order::Submit{std::move(taken)});
  }
  void run(Duration time) {
    pipe.until([this] { return turn(), false; }, time);
  }
  void finish() {
    REQUIRE(pipe.until([this] { return turn(), calls->open() == 0 && in_flight == 0; }, 60s));
  }
  /// `sessions_expire` allows the one error that the manual names for a call without a timeout.
  std::string fault(bool sessions_expire = false) {
    if (next_reply_ != record_.size() || !replies_in_order_) return "the replies are incomplete or out of order";
    return broken_promise(record_, pipe[1].machine->list(), sessions_expire);
  }

  order::Pipe pipe;
  std::optional<Calls> calls;
  std::size_t in_flight = 0;
  std::size_t crashed_calls = 0;
  int snapshots = 0;
  int refusals = 0;

 private:
  Then record(RecordedCall call) {
    record_.push_back(std::move(call));
    return [this, place = record_.size() - 1](Result<Bytes> reply) {
      if (place != next_reply_++) replies_in_order_ = false;
      record_[place].reply = std::move(reply);
    };
  }

  const Calls unused_;
  std::vector<RecordedCall> record_;
  std::size_t sent_ = 0;
  std::size_t next_reply_ = 0;
  bool replies_in_order_ = true;
};

struct FaultTrial {
  std::string fault;
  int snapshots = 0;
  std::size_t crashed_calls = 0;
  std::size_t most_in_flight = 0;
};

/// Makes calls while replicas crash and links are cut. The logs are short, so a replica that lags needs a snapshot.
FaultTrial call_under_faults(std::uint64_t seed, const Calls& calls) {
  constexpr std::array kPolicies{wire::Policy::sequencer, wire::Policy::rotating, wire::Policy::raft};
  Random random(seed);
  const auto any_replica = [&random] { return static_cast<std::uint64_t>(random.between(std::int64_t{1}, 3)); };
  const bool sessions_expire = seed % 4 == 0;
  order::Options options{.heartbeat = 10ms,
                         .suspicion = 50ms,
                         .hop_timeout = 5ms,
                         .election_timeout = 40ms,
                         .candidacy_jitter = 8ms,
                         .stall = 150ms,
                         .compact_entries = 4,
                         .retained_entries = 0};
  if (sessions_expire) options.session_ttl = 60ms;
  Caller caller(options, calls, kPolicies.at(seed % kPolicies.size()));
  FaultTrial trial;
  for (int round = 0; round < 12; ++round) {
    if (random.chance(0.6)) caller.repair();
    if (caller.pipe[1].replica) {
      caller.commands(random.between(std::int64_t{0}, random.chance(0.15) ? 1500 : 150));
      if (random.chance(0.5)) caller.query();
      caller.commands(random.between(std::int64_t{0}, 20));
    }
    caller.run(random.between(Duration(200us), Duration(2ms)));  // The fault strikes while calls are in flight.
    trial.most_in_flight = std::max(trial.most_in_flight, caller.in_flight);
    if (random.chance(0.3)) caller.crash(any_replica());
    if (random.chance(0.1)) caller.pipe.isolate(any_replica());
    if (random.chance(0.3))
      for (const std::uint64_t from : {2U, 3U}) caller.pipe.cut(from, 1);  // Its commands commit, but it cannot tell.
    if (const auto from = any_replica(); random.chance(0.2)) caller.pipe.cut(from, any_replica());
    for (int entry = 0; entry < 8; ++entry) {
      caller.pipe.submit(2 + any_replica() % 2, {wire::RequestKind::mark, {}, {}, {}});
      caller.run(random.between(Duration(1ms), Duration(20ms)));
    }
  }
  caller.repair();
  caller.commands(1);
  caller.finish();
  REQUIRE(caller.pipe.until([&caller] { return caller.pipe.agree(); }));
  trial.fault = caller.fault(sessions_expire);
  trial.snapshots = caller.snapshots;
  trial.crashed_calls = caller.crashed_calls;
  return trial;
}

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
  CHECK(caller.fault().empty() == !in_one_session);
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
    caller.run(pause);
  }
  caller.finish();
  CHECK(caller.refusals > 0);
  CHECK(caller.fault() == "");
}

TEST_CASE("calls run in order and exactly once through crashes, cut links and snapshots") {
  FaultTrial all;
  for (std::uint64_t seed = 1; seed <= random_cases(200); ++seed) {
    INFO("seed " << seed);
    const auto trial = call_under_faults(seed, Calls::for_host({}));
    REQUIRE(trial.fault == "");
    all.snapshots += trial.snapshots;
    all.crashed_calls += trial.crashed_calls;
    all.most_in_flight = std::max(all.most_in_flight, trial.most_in_flight);
  }
  CHECK(all.snapshots > 0);
  CHECK(all.crashed_calls > 0);
  CHECK(all.most_in_flight >= 1024);
}

TEST_CASE("it is noticed if 1,024 calls share one session") {
  std::string fault;
  for (std::uint64_t seed = 1; seed <= 200 && fault.empty(); ++seed) fault = call_under_faults(seed, Calls(1024)).fault;
  CHECK(fault != "");
}

TEST_CASE("the record of calls shows a lost, repeated or reordered command, and a wrong reply") {
  const std::vector<RecordedCall> record{{.command = 1, .reply = "1"},
                                         {.is_query = true, .command = 1, .reply = "1"},
                                         {.command = 2, .reply = "2"},
                                         {.command = 3}};
  for (const char* list : {"1,2", "1,2,3"}) CHECK(broken_promise(record, list, false) == "");
  for (const char* list : {"1", "1,2,2", "1,3,2", "1,2,3,3"}) CHECK(broken_promise(record, list, false) != "");
  for (const auto& [call, reply] : std::map<std::size_t, Bytes>{{0, "2"}, {1, ""}, {2, "3"}}) {
    auto wrong = record;
    wrong[call].reply = reply;
    CHECK(broken_promise(wrong, "1,2", false) != "");
  }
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
