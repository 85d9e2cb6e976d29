#include "tools/bench/library/member.hpp"

#include <sched.h>
#include <unistd.h>

#include <format>
#include <iostream>

#include "common/bus/clock.hpp"
#include "common/examples/bucket_store.hpp"
#include "common/group/host.hpp"
#include "tools/bench/cluster/usage.hpp"
#include "tools/bench/figures/latencies.hpp"

namespace gavel::bench {
namespace {

class CommandCounter final : public order::StateMachine {
 public:
  std::uint16_t kind() const override { return 1000; }
  Bytes apply(const order::CommandContext& /*context*/, BytesView /*command*/, Events& /*events*/) override {
    return std::to_string(++count_);
  }
  Bytes query(BytesView /*question*/) const override { return std::to_string(count_); }
  Rope snapshot() const override { return std::to_string(count_); }
  Result<void> restore(BytesView snapshot) override {
    count_ = std::stoull(Bytes(snapshot));
    return {};
  }
  Digest digest() const override { return {count_}; }

 private:
  std::uint64_t count_ = 0;
};

/// A full BucketStore, in which each command replaces the next key's value. Its replies count the commands too.
class LargeStore final : public order::StateMachine {
 public:
  explicit LargeStore(std::size_t bytes) : keys_(bytes / kLineBytes) {
    Bytes lines;
    for (std::size_t key = 0; key < keys_; ++key) lines += std::format("{:07} {:x<128}\n", key, "");
    (void)store_.restore(lines);
  }
  std::uint16_t kind() const override { return store_.kind(); }
  Bytes apply(const order::CommandContext& context, BytesView command, Events& events) override {
    store_.apply(context, std::format("set {:07} {}", count_ % keys_, command), events);
    return std::to_string(++count_);
  }
  Bytes query(BytesView key) const override { return store_.query(key); }
  Rope snapshot() const override {
    Rope rope(std::to_string(count_) + "\n");
    rope.append(store_.snapshot());
    return rope;
  }
  Result<void> restore(BytesView snapshot) override {
    count_ = std::stoull(Bytes(example::take_until(snapshot, '\n')));
    return store_.restore(snapshot);
  }
  Digest digest() const override { return store_.digest(); }

 private:
  static constexpr std::size_t kLineBytes = 137;
  std::size_t keys_;
  std::uint64_t count_ = 0;
  example::BucketStore store_;
};

std::unique_ptr<order::StateMachine> machine_with(std::size_t megabytes) {
  if (megabytes == 0) return std::make_unique<CommandCounter>();
  return std::make_unique<LargeStore>(megabytes * 1'000'000);
}

/// Sends a command whenever one is answered.
class CommandLoop {
 public:
  CommandLoop(group::Host& host, std::size_t in_flight, std::size_t bytes) : host_(host), command_(bytes, 'x') {
    for (std::size_t i = 0; i < in_flight; ++i) send();
  }

  Result<void> measure(Duration length, const std::vector<pid_t>& members) {
    while (health_ && answered_ == 0) run_for(1ms);
    run_for(std::min<Duration>(length, 500ms));
    latencies_ = {};
    const auto cpu_before = processor_time(members);
    const TimePoint began = bus::steady_now();
    run_for(length);
    while (health_ && latencies_.empty()) run_for(1ms);
    if (!health_) return health_;
    const std::chrono::duration<double> took = bus::steady_now() - began;
    const std::chrono::duration<double, std::micro> cpu = processor_time(members) - cpu_before;
    const auto count = static_cast<double>(latencies_.count());
    std::cout << count / took.count() << ' ' << cpu.count() / count << ' ' << latencies_.percentile(50).count() << ' '
              << latencies_.percentile(99).count() << std::endl;
    return {};
  }

 private:
  void send() {
    host_.command(command_, [this, sent = bus::steady_now()](const Result<Bytes>& reply) {
      if (reply != std::to_string(++answered_))
        health_ = fail(reply ? "a command was lost, repeated or reordered" : reply.error().message);
      latencies_.record(bus::steady_now() - sent);
      send();
    });
  }

  void run_for(Duration length) {
    for (const TimePoint end = bus::steady_now() + length; health_ && bus::steady_now() < end;)
      if (const auto polled = host_.poll(1s); !polled) health_ = polled;
  }

  group::Host& host_;
  const Bytes command_;
  std::uint64_t answered_ = 0;
  Latencies latencies_;
  Result<void> health_;
};

Result<void> serve_as_member(const std::vector<std::string>& words) {
  if (words.size() != 7 && words.size() != 12) return fail("wrong number of arguments; run gavel-bench library");
  const auto policy = wire::policy_named(words[0]);
  if (!policy) return fail("unknown ordering policy '" + words[0] + "'; run gavel-bench library");
  const sched_param usual{};
  ::sched_setscheduler(0, SCHED_OTHER, &usual);  // A user's program does not inherit the policy of gavel-bench.
  group::Settings settings{
      .data = words[1], .members = {words[3], words[4], words[5]}, .self = words[2], .order = *policy};
  settings.options.hold_down = 24h;  // The first member remains the leader.
  const auto host = group::Host::open(settings, machine_with(std::stoul(words[6])));
  if (!host) return fail(host.error().message);  // This must also compile with earlier releases.
  if (words.size() == 7) return (*host)->run();
  return CommandLoop(**host, std::stoul(words[7]), std::stoul(words[8]))
      .measure(Duration(std::stoll(words[9])), {::getpid(), std::stoi(words[10]), std::stoi(words[11])});
}

}  // namespace

int run_library_member(const std::vector<std::string>& arguments) {
  const auto ended = serve_as_member(arguments);
  if (!ended) std::cerr << "error: " << ended.error().message << std::endl;
  return ended ? 0 : 1;
}

}  // namespace gavel::bench
