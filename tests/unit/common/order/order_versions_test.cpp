// A service's versions, refused snapshots and slow digests, on replicas in virtual time.
#include <catch2/catch.hpp>
#include <format>
#include <sstream>

#include "common/base/random.hpp"
#include "common/order/applier.hpp"
#include "common/order/mistakes.hpp"
#include "tests/random_cases.hpp"
#include "tests/unit/common/order/order_pipe.hpp"

namespace gavel::order::versions_test {
namespace {

using wire::Policy;
using wire::RequestKind;

std::uint64_t rule(std::uint64_t sum, std::uint64_t amount, ServiceVersion version) {
  return sum * 31 + amount * version;
}

/// Each version has its own rule and its own snapshot format. An event is "AMOUNT VERSION SUM RELEASE".
class Sum final : public StateMachine {
 public:
  explicit Sum(ServiceVersion release) : release_(release) {}
  std::uint16_t kind() const override { return 98; }
  ServiceVersions service_versions() const override { return {.oldest = 1, .newest = release_}; }
  void on_service_version(ServiceVersion version) override { version_ = version; }
  Bytes apply(const CommandContext& context, BytesView command, Events& events) override {
    sum_ = rule(sum_, std::stoull(Bytes(command)), context.version);
    events.push_back({std::format("{} {} {} {}", command, context.version, sum_, release_)});
    return std::to_string(sum_);
  }
  Bytes query(BytesView /*question*/) const override { return {}; }
  Rope snapshot() const override { return Bytes(version_, '#') + std::to_string(sum_); }
  Result<void> restore(BytesView snapshot) override {
    if (snapshot.find_first_not_of('#') != version_) return fail("wrong format");
    sum_ = std::stoull(Bytes(snapshot.substr(version_)));
    return {};
  }
  Digest digest() const override { return digest_of(*snapshot().joined()); }

 private:
  ServiceVersion release_;
  ServiceVersion version_ = 1;
  std::uint64_t sum_ = 0;
};

/// Three replicas that crash, lose their links, and change between three releases, also backwards.
class UpgradingGroup {
 public:
  explicit UpgradingGroup(std::uint64_t seed) : random_(seed) {
    pipe_.adjust = [](Setup& setup) { setup.restore_pause = 50ms; };
    pipe_.found({1, 2, 3}, std::array{Policy::sequencer, Policy::rotating, Policy::raft}[seed % 3], kLevel);
  }

  /// Returns the first violation, or nothing.
  std::string run() {
    for (int round = 0; round < 40; ++round) {
      if (random_.chance(0.4)) restart(any(), static_cast<ServiceVersion>(random_.between(1, 3)));
      if (random_.chance(0.1)) pipe_.isolate(any());
      if (random_.chance(0.3)) pipe_.heal();
      submit(random_.chance(0.4) ? std::ranges::min(releases_) : 0);
      pipe_.run(random_.between(0us, 150ms));
    }
    pipe_.heal();
    for (const std::uint64_t uid : {1U, 2U, 3U}) restart(uid, 3);
    submit(3);
    pipe_.until([&] { return pipe_.agree() && pipe_.at(1).service_version() == 3; }, 5s);
    for (const std::uint64_t uid : {1U, 2U, 3U}) restart(uid, 3);
    const bool serves = pipe_.propose(1, "0", 5s) && pipe_.until([&] { return pipe_.agree(); }, 1s);
    if (auto violation = check(); !violation.empty()) return violation;
    return serves && pipe_.at(1).service_version() == 3 ? "" : "the group does not finish its upgrade";
  }

 private:
  struct Applied {
    std::uint64_t amount = 0;
    ServiceVersion version = 0;
    std::uint64_t sum = 0;
    bool operator==(const Applied&) const = default;
  };

  std::uint64_t any() { return static_cast<std::uint64_t>(random_.between(1, 3)); }

  void restart(std::uint64_t uid, ServiceVersion release) {
    pipe_.crash(uid);
    starting_ = releases_[uid - 1] = release;
    pipe_.start(uid);
  }

  /// The upgrade is between two commands of one entry.
  void submit(ServiceVersion upgrade) {
    std::vector<Submission> requests;
    for (int i = 0; i < 2; ++i) {
      ++amount_;
      requests.push_back({SubmitId{kFirstId + amount_}, {RequestKind::proposal, {}, {}, std::to_string(amount_)}});
    }
    if (upgrade > 1)
      requests.insert(requests.begin() + 1, {{}, {RequestKind::upgrade, {}, RequestNumber{upgrade}, {}}});
    pipe_.step(any(), Submit{std::move(requests)});
  }

  std::string check() {
    std::map<std::pair<Slot, std::uint32_t>, Applied> history;
    for (const std::uint64_t uid : {1U, 2U, 3U})
      for (const Happened& happened : pipe_[uid].events) {
        Applied applied;
        ServiceVersion release = 0;
        std::istringstream(happened.event.body) >> applied.amount >> applied.version >> applied.sum >> release;
        if (applied.version > release) return "a release applies a version that it lacks";
        if (history.try_emplace({happened.slot, happened.index}, applied).first->second != applied)
          return "a result has changed";
      }
    Applied last{.version = 1};
    std::set<std::pair<std::uint64_t, Bytes>> results;
    for (const auto& [position, applied] : history) {
      if (position.second > 1 && applied.version != last.version) return "an entry has two versions";
      if (applied.version < last.version) return "the version falls";
      if (applied.sum != rule(last.sum, applied.amount, applied.version)) return "a command is lost";
      results.emplace(kFirstId + applied.amount, std::to_string(applied.sum));
      last = applied;
    }
    for (const std::uint64_t uid : {1U, 2U, 3U}) {
      if (pipe_[uid].noted("differs")) return "digests differ";
      if (pipe_.at(uid).restore_error()) return "a snapshot is unreadable";
      for (const Answered& answer : pipe_[uid].answers)
        if (answer.id.value > kFirstId && answer.status == wire::AnswerStatus::ok &&
            !results.contains({answer.id.value, answer.body}))
          return "an acknowledged result is not in the history";
    }
    return {};
  }

  static constexpr std::uint64_t kFirstId = 1000;
  Random random_;
  ServiceVersion starting_ = 1;
  std::array<ServiceVersion, 3> releases_{1, 1, 1};
  std::uint64_t amount_ = 0;
  Pipe pipe_{{.compact_entries = 12, .retained_entries = 4, .digest_interval = 2},
             [this] { return std::make_unique<Sum>(starting_); }};
};

/// Replicas as a library's host sets them up. Their digests take `cost`, and their restore() can be made to fail.
struct LibraryGroup {
  struct Machine final : ListMachine {
    Machine(LibraryGroup& owner, std::uint64_t own_uid) : group(owner), uid(own_uid) {}
    Digest digest() const override {
      ++group.digests[uid];
      group.pipe[uid].busy_until = group.time_at(uid) + group.cost[uid] + std::exchange(group.suspension, {});
      return ListMachine::digest();
    }
    Result<void> restore(BytesView snapshot) override {
      if (!group.refuses) return ListMachine::restore(snapshot);
      ++group.refusals;
      corrupt();
      return fail("unknown format");
    }
    LibraryGroup& group;
    std::uint64_t uid;
  };

  explicit LibraryGroup(Policy policy = Policy::sequencer, Duration each = {}, Level level = kLevel)
      : cost{{1, each}, {2, each}, {3, each}} {
    pipe.adjust = [this](Setup& setup) {
      starting = setup.self.uid.value;
      setup.stopwatch = [this, uid = starting] { return time_at(uid); };
      setup.restore_pause = 1s;
    };
    pipe.found({1, 2, 3}, policy, level);
    REQUIRE(pipe.propose(1, "a"));
  }
  TimePoint time_at(std::uint64_t uid) { return std::max(pipe.now().at, pipe[uid].busy_until); }
  void serve(Duration time, Duration gap = 250ms) {
    for (const TimePoint end = pipe.now().at + time; pipe.now().at < end; pipe.run(gap)) {
      REQUIRE(pipe.until([&] { return pipe.now().at >= pipe[1].busy_until; }));
      REQUIRE(pipe.propose(1, "b"));
    }
  }

  std::map<std::uint64_t, Duration> cost;
  std::map<std::uint64_t, int> digests;
  Duration suspension{};  ///< Delays only the next digest.
  std::uint64_t starting = 0;
  bool refuses = false;
  int refusals = 0;
  Pipe pipe{{.compact_entries = 40, .retained_entries = 4, .digest_interval = 8, .digest_period = 1s},
            [this] { return std::make_unique<Machine>(*this, starting); }};
};

}  // namespace

TEST_CASE("no result changes through upgrades, rollbacks, crashes and partitions under each policy") {
  for (std::uint64_t seed = 1; seed <= random_cases(48); ++seed) {
    CAPTURE(seed);
    REQUIRE(UpgradingGroup(seed).run() == "");
  }
}

#ifdef GAVEL_MUTANTS
TEST_CASE("the checks of versions find each injected bug") {
  const auto [mistake, violation] = GENERATE(
      table<Mistake, std::string>({{Mistake::applies_newest_rules, "a result has changed"},
                                   {Mistake::snapshot_without_version, "a snapshot is unreadable"},
                                   {Mistake::upgrades_within_entry, "an entry has two versions"},
                                   {Mistake::applies_unknown_version, "a release applies a version that it lacks"}}));
  const InjectedBug injected(mistake);
  std::uint64_t seed = 1;
  while (seed < 100 && UpgradingGroup(seed).run() != violation) ++seed;
  CAPTURE(violation);
  CHECK(seed < 100);
}
#endif

TEST_CASE("level 10 reads a snapshot until the service's version rises") {
  Pipe pipe({}, [] { return std::make_unique<Sum>(2); });
  pipe.found({1}, Policy::sequencer, 10);
  REQUIRE(pipe.propose(1, "5"));
  const auto is_readable = [&] { return wire::decode_at<AppliedState>(*pipe[1].disk.snapshot->state.joined(), 10); };
  pipe.step(1, TakeSnapshot{pipe.at(1).commit()});
  pipe.run(10ms);
  CHECK(is_readable());
  REQUIRE(pipe.ask(1, {RequestKind::upgrade, {}, RequestNumber{2}, {}}));
  pipe.run(10ms);
  CHECK_FALSE(is_readable());  // The rise has caused a snapshot, so an old program cannot start from this disk.
  CHECK(pipe.at(1).level() == 10);
}

TEST_CASE("a quiet group computes one digest for its last index, at any feature level") {
  LibraryGroup group(Policy::sequencer, {}, GENERATE(kFirstLevel, kLevel));
  group.pipe.run(2s);
  REQUIRE(group.pipe.at(1).status(group.pipe.now().at).digest_slot == group.pipe.at(1).commit());
  const auto before = group.digests;
  const Slot last = group.pipe.at(1).last();
  group.pipe.run(5s);
  CHECK(group.digests == before);
  CHECK(group.pipe.at(1).last() == last);
}

TEST_CASE("a slow digest is called less often, causes no election, and still finds a corrupt replica") {
  const Policy policy = GENERATE(Policy::sequencer, Policy::rotating, Policy::raft);
  CAPTURE(policy);
  LibraryGroup group(policy, 600ms);
  group.cost[2] = 1200ms;  // This replica chooses a longer period than the others.
  group.serve(15s);        // The leadership settles.
  const auto term = group.pipe.at(1).promised();
  const int before = group.digests[1];
  group.serve(64s, 500ms);
  CHECK(group.pipe.at(1).promised() == term);
  CHECK(group.digests[1] - before == 2);
  group.pipe[2].machine->corrupt();
  group.serve(67s, 500ms);
  CHECK(group.pipe[2].noted("has replaced its state"));
}

TEST_CASE("a digest that takes longer than an outage does not depose the leader") {
  LibraryGroup group(Policy::sequencer, 2500ms);
  group.serve(20s);
  const auto term = group.pipe.at(1).promised();
  REQUIRE(group.pipe.ask(1, {RequestKind::mark, {}, {}, {}}));
  group.serve(10s);
  CHECK(group.pipe.at(1).promised() == term);
}

TEST_CASE("a pause of the machine during a digest does not delay a later failover") {
  LibraryGroup group;
  group.serve(2s);
  group.pipe.run(2s);
  const std::uint64_t leader = group.pipe.leader().value();
  group.suspension = 10s;
  REQUIRE(group.pipe.ask(leader, {RequestKind::mark, {}, {}, {}}, 20s));
  group.pipe.run(15s);
  REQUIRE(group.suspension == Duration{});
  Duration longest_rest{};
  group.pipe.watch([&](std::uint64_t /*to*/, const wire::OrderMessage& message) {
    if (const auto* beat = std::get_if<wire::Beat>(&message)) longest_rest = std::max(longest_rest, beat->rest);
  });
  group.pipe.run(1s);
  CHECK(longest_rest == Duration{});
  group.pipe.crash(group.pipe.leader().value());
  CHECK(group.pipe.until([&] { return group.pipe.has_leader(); }, 2s));
}

TEST_CASE("a replay does not compute a digest for each second of the log") {
  LibraryGroup group;
  group.serve(20s, 1s);
  group.pipe.crash(2);
  group.digests[2] = 0;
  group.pipe.start(2);
  REQUIRE(group.pipe.until([&] { return group.pipe.at(2).commit() == group.pipe.at(1).commit(); }));
  CHECK(group.digests[2] <= 5);
}

TEST_CASE("a replica reports a refused snapshot, serves nothing, and retries ever less often") {
  LibraryGroup group;
  Pipe& pipe = group.pipe;
  pipe.crash(2);
  group.serve(1s, 5ms);
  pipe.start(2);
  group.refuses = true;
  pipe.run(10s);
  CHECK(group.refusals == 4);  // After 0, 1, 3 and 7 seconds.
  REQUIRE(pipe.at(2).restore_error());
  CHECK(pipe.at(2).restore_error()->message == "unknown format");
  CHECK(pipe.ask(2, {RequestKind::query, {}, {}, "?"}).value().status == wire::AnswerStatus::busy);
  group.refuses = false;
  CHECK(pipe.until([&] { return !pipe.at(2).restore_error() && pipe.agree(); }));
}

}  // namespace gavel::order::versions_test
