// Flips bits in the entries and snapshots of a real log, while its node runs and while it is stopped.
#include <catch2/catch.hpp>

#include "common/store/durable_store.hpp"
#include "common/store/scrubber.hpp"
#include "node/host/integrity_watch.hpp"
#include "node/host/node_setup.hpp"
#include "tests/unit/common/store/integrity_support.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::integrity {
namespace {

constexpr GroupId kGroup{9};
constexpr const char* kInSnapshot = "bytes of the snapshot";
constexpr const char* kInEntry = "bytes of an entry";

/// Counts its commands. Its snapshots and commands contain text by which a test finds them on disk.
class Counter final : public host::ServiceMachine {
 public:
  std::uint16_t kind() const override { return 99; }
  Bytes apply(const order::CommandContext& /*context*/, BytesView /*command*/, Events& /*events*/) override {
    return std::to_string(++count_);
  }
  Bytes query(BytesView /*question*/) const override { return {}; }
  Rope snapshot() const override { return kInSnapshot + std::to_string(count_); }
  Result<void> restore(BytesView /*snapshot*/) override { return {}; }
  Digest digest() const override { return Digest{count_ + 1}; }
  bool has_state() const override { return true; }
  std::optional<WallTime> next_deadline() const override { return {}; }
  Bytes deadline_command() const override { return {}; }

 private:
  std::uint64_t count_ = 0;
};

store::DurableOptions small_segments() {
  store::DurableOptions options;
  options.segment_bytes = 8 * store::kBlock;
  return options;
}

/// Everything that recovery returns, or nothing if it reports corruption.
std::optional<Bytes> recovered_from(const store::Files& files) {
  const store::Directory directory;
  store::write_files(directory.path(), files);
  store::DurableStore store(directory.path(), small_segments());
  const auto image = store.recover();
  if (!image) return std::nullopt;
  Bytes all;
  for (const auto& [group, kept] : *image) {
    all += kept.meta + *kept.snapshot.joined();
    for (const auto& [slot, record] : kept.records) all += *record.joined();
  }
  return all;
}

/// A node with the only replica of one group.
struct LoggingNode {
  explicit LoggingNode(Duration scrub_interval) {
    REQUIRE(store.recover());
    setup.self = {Uid{1}, {1U << 24U}};
    setup.options.compact_entries = 16;
    setup.log_scrubber = store.start_scrubbing(scrub_interval);
    replicas.found(now, kGroup, {{Uid{1}}, {}}, kLevel, std::make_unique<Counter>(), effects);
    while (!replicas.find(kGroup)->replica->leads()) turn();
    for (int i = 0; i < 24; ++i) command();
  }
  void turn() {
    now.at += 10ms;
    replicas.tick(now, effects);
    watch.run(now, effects);
    while (!effects.writes.empty()) {
      const auto writes = std::exchange(effects.writes, {});
      std::vector<store::Operation> operations;
      for (const auto& write : writes) operations.push_back(write.operation);
      REQUIRE((store.write(operations) && store.sync()));
      replicas.on_durable(now, writes.back().ticket, effects);
    }
  }
  void command() {
    replicas.step(now, kGroup, order::Submit{{{{++submitted}, {wire::RequestKind::proposal, {}, {}, kInEntry}}}},
                  effects);
    turn();
  }
  std::vector<wire::Alarm> alarms() const {
    std::vector<wire::Alarm> all;
    watch.add_alarms(all);
    return all;
  }
  store::Files files() const { return store::read_files(directory.path()); }

  store::Directory directory;
  store::DurableStore store{directory.path(), small_segments()};
  host::NodeSetup setup;
  host::Counters counters;
  host::Replicas replicas{setup, counters};
  host::IntegrityWatch watch{setup, replicas, counters, [](GroupId /*group*/) { return "counter"; }};
  host::NodeEffects effects;
  Now now{TimePoint{} + 1s, {}};
  std::uint64_t submitted = 0;
};

/// Flips a bit near a random occurrence of the text: in it, or in the headers and fields before it.
void flip_near(const std::string& directory, const std::string& text, Random& random) {
  std::vector<std::pair<std::string, std::size_t>> places;
  for (const auto& [name, bytes] : store::read_files(directory))
    for (auto at = bytes.find(text); at != Bytes::npos; at = bytes.find(text, at + 1)) places.emplace_back(name, at);
  REQUIRE_FALSE(places.empty());
  const auto& [name, at] = places[below(random, places.size())];
  flip(directory + "/" + name, at + text.size() - 1 - below(random, text.size() + 96), random);
}

}  // namespace

TEST_CASE("a flipped bit in a stopped node's log entry or snapshot is reported, or was in data that is obsolete") {
  const auto files = LoggingNode(1h).files();
  const auto intact = recovered_from(files);
  REQUIRE(intact);
  const std::string text = GENERATE(kInSnapshot, kInEntry);
  int reported = 0;
  for (std::uint64_t seed = 1; seed <= 30; ++seed) {
    INFO(text << ", seed " << seed);
    Random random(seed);
    const store::Directory copy;
    store::write_files(copy.path(), files);
    flip_near(copy.path(), text, random);
    const auto recovered = recovered_from(store::read_files(copy.path()));
    CHECK((!recovered || recovered == intact));
    reported += recovered ? 0 : 1;
  }
  CHECK(reported > 7);
}

TEST_CASE("a running node rewrites a log in which a bit has flipped, with its vote, its snapshot and every entry") {
  const std::string text = GENERATE(kInSnapshot, kInEntry);
  int repaired = 0;
  for (std::uint64_t seed = 1; seed <= 20; ++seed) {
    INFO(text << ", seed " << seed);
    Random random(seed);
    const bool busy = seed % 2 == 0;
    LoggingNode node(1ms);
    LoggingNode twin(1h);
    flip_near(node.directory.path(), text, random);
    if (recovered_from(node.files())) continue;  // The bit was in a segment that is free.
    wait_until([&] { return node.setup.log_scrubber->status().corruptions > 0; });
    node.turn();
    twin.turn();
    REQUIRE(node.alarms().size() == 1);
    CHECK(node.alarms().front().code == "replica_corrupt");
    if (busy) {
      node.command();
      twin.command();
    } else {
      REQUIRE(node.store.idle());
    }
    node.turn();
    CHECK(recovered_from(node.files()) == recovered_from(twin.files()));
    REQUIRE(node.alarms().size() == 1);
    CHECK(node.alarms().front().code == "corruption_repaired");
    CHECK(node.counters.metrics.integrity.log_repairs == 1);
    node.now.at += 61min;
    node.turn();
    CHECK(node.alarms().empty());
    ++repaired;
  }
  CHECK(repaired > 4);
}

TEST_CASE("scrubbing reports nothing while the log grows and its segments are recycled") {
  LoggingNode node(1us);
  for (int i = 0; i < 1500; ++i) node.command();
  wait_until([&] { return node.setup.log_scrubber->status().scrubbed_bytes > 0; });
  CHECK(node.setup.log_scrubber->status().corruption.empty());
}

}  // namespace gavel::integrity
