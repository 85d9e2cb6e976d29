// Replicas of one group joined by a pipe: virtual time, a disk that is always a moment late, and messages that arrive
// in order unless a test cuts a link. No randomness but the replicas' own jitter.
#pragma once

#include <algorithm>
#include <deque>
#include <functional>
#include <map>
#include <memory>
#include <optional>
#include <set>
#include <string>
#include <vector>

#include "common/base/digest.hpp"
#include "common/order/replica.hpp"
#include "common/wire/codec.hpp"

namespace gavel::order {

/// Appends every command to a list; the reply is its place. A query yields the whole list, separated by commas.
class ListMachine : public StateMachine {
 public:
  std::uint16_t kind() const override { return 99; }
  Bytes apply(const CommandContext& /*context*/, BytesView command, Events& events) override {
    if (!list_.empty()) list_ += ",";
    list_ += command;
    events.push_back({Bytes(command)});
    return std::to_string(++count_);
  }
  Bytes query(BytesView /*question*/) const override { return list_; }
  Rope snapshot() const override {  // in two pieces, as a service may
    Rope rope(std::to_string(count_) + ":");
    rope.append(list_);
    return rope;
  }
  Result<void> restore(BytesView snapshot) override {
    const auto colon = snapshot.find(':');
    count_ = std::stoul(Bytes(snapshot.substr(0, colon)));
    list_ = snapshot.substr(colon + 1);
    return {};
  }
  Digest digest() const override { return digest_of(list_); }
  const Bytes& list() const { return list_; }
  void corrupt() { list_ += "?"; }

 private:
  Bytes list_;
  std::size_t count_ = 0;
};

class Pipe {
 public:
  struct Seat {
    wire::Member self;
    std::unique_ptr<Replica> replica;
    ListMachine* machine = nullptr;
    Recovered disk;  // what survives a crash
    std::deque<Persist> syncing;
    Duration sync_time{};            // 0: each sync is done in the next moment
    std::size_t sync_under_way = 0;  // so many of `syncing`
    TimePoint sync_done{};
    std::vector<Answered> answers;
    std::vector<Happened> events;
    std::vector<std::string> notes;
    std::uint64_t steps = 0;
    TimePoint busy_until = kLongAgo;  // Until then, it takes no step, and its messages wait.

    bool noted(const std::string& what) const {
      return std::any_of(notes.begin(), notes.end(),
                         [&](const std::string& note) { return note.find(what) != std::string::npos; });
    }
  };

  using MakeMachine = std::function<std::unique_ptr<StateMachine>()>;

  /// Without `make_machine`, the replicas have a ListMachine.
  explicit Pipe(Options options = {}, MakeMachine make_machine = {});
  ~Pipe();

  /// A group's founding members, uids as given.
  void found(const std::vector<std::uint64_t>& uids, wire::Policy policy = wire::Policy::sequencer,
             Level level = kFirstLevel);
  void add_blank(std::uint64_t uid) { start(uid); }
  void add_observer(std::uint64_t uid) { start(uid, Participation::observer); }

  void start(std::uint64_t uid, Participation participation = Participation::member);
  /// Loses what was not synced.
  void crash(std::uint64_t uid);
  void cut(std::uint64_t from, std::uint64_t to) { cut_.emplace(from, to); }
  void isolate(std::uint64_t uid);
  void heal();
  using Loses = std::function<bool(std::uint64_t from, std::uint64_t to, const wire::OrderMessage& message)>;
  /// From now on, the messages for which it says so are lost.
  void lose(Loses loses) { loses_ = std::move(loses); }
  /// Looks at every message that is delivered.
  void watch(std::function<void(std::uint64_t to, const wire::OrderMessage& message)> seen) { seen_ = std::move(seen); }

  void step(std::uint64_t uid, Event event);
  void run(Duration time);
  /// Runs until `condition` holds, at most `limit`; whether it held.
  bool until(const std::function<bool()>& condition, Duration limit = 10s);

  std::optional<std::uint64_t> leader() const;
  bool has_leader() const { return leader().has_value(); }

  /// Submits through `gateway` and waits for the answer.
  std::optional<Answered> ask(std::uint64_t gateway, wire::Request request, Duration limit = 10s);
  std::optional<Answered> propose(std::uint64_t gateway, Bytes command, Duration limit = 10s);
  /// Whether every live member applied up to the same slot with the same digest.
  bool agree() const;

  Seat& operator[](std::uint64_t uid) { return seats_.at(uid); }
  Replica& at(std::uint64_t uid) { return *seats_.at(uid).replica; }
  Now now() const { return now_; }
  /// The queue that was over its bound at the end of any step; empty if none ever was (invariant 10).
  const std::string& overfull() const { return overfull_; }
  std::uint64_t submit(std::uint64_t gateway, wire::Request request);
  void disks_work(bool work) { disks_work_ = work; }
  /// Each sync takes that long from now on; what comes meanwhile waits for the next.
  void slow_disk(std::uint64_t uid, Duration sync_time) { seats_.at(uid).sync_time = sync_time; }

  /// Is called before a replica starts.
  std::function<void(Setup&)> adjust = [](Setup& /*setup*/) {};

 private:
  struct Flying {
    std::uint64_t from;
    std::uint64_t to;
    wire::OrderMessage message;
  };
  void post(std::uint64_t from, std::uint64_t to, const wire::OrderMessage& message);
  void advance(Duration time);
  void sync(std::uint64_t uid, Seat& seat);

  Options options_;
  MakeMachine make_machine_;
  Now now_{TimePoint(1s), WallTime{1'000'000'000}};
  std::map<std::uint64_t, Seat> seats_;
  std::vector<Flying> wires_;
  std::vector<Flying> delayed_;  // From or to a busy replica.
  TimePoint delayed_until_ = kNever;
  std::set<std::pair<std::uint64_t, std::uint64_t>> cut_;
  Loses loses_;
  std::function<void(std::uint64_t, const wire::OrderMessage&)> seen_;
  Effects effects_;
  std::uint64_t incarnations_ = 0;
  std::uint64_t submits_ = 0;
  bool disks_work_ = true;
  std::string overfull_;
};

}  // namespace gavel::order
