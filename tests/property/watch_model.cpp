// A watch delivers each event once and in order, or reports a gap. The real client talks to the real gateways' side of
// watches, through second watches, stalls, full queues, dropped frames, snapshots and failovers.
#include <deque>
#include <format>
#include <map>
#include <set>

#include "client/core/client.hpp"
#include "common/hosting/front.hpp"
#include "common/hosting/mistakes.hpp"
#include "tests/property/seeded_runs.hpp"

namespace gavel::watch_model {
namespace {

using host::EventPlace;
using seeded::expect;

constexpr GroupId kGroup{1};
const Bytes kRoute = "client";
const std::array<Bytes, 3> kWatched{"busy", "calm", "quiet"};

struct Server {
  explicit Server(host::EventHistory::Bounds bounds) : history(Slot{}, bounds) {}

  gateway::Front<gateway::BasicClient> front{{"test", {}, {1}, {1}}, 1};
  host::EventHistory history;
  Slot applied;
};

class World {
 public:
  explicit World(std::uint64_t seed) : random_(seed), client_(options(), Random(seed)) {
    for (int i = 0; i < 2; ++i)
      servers_.emplace_back(host::EventHistory::Bounds{.events = static_cast<std::size_t>(random_.between(8, 150))});
    // The other watchers begin after the end of the log, so they only make the topic crowded.
    if (seed % 8 == 0)
      for (std::size_t i = 0; i < gateway::HeldEvents::kMaxUncrowded; ++i)
        servers_.front().front.watches.watch(std::to_string(i), {kGroup, "busy"}, {Slot{UINT32_MAX}});
  }

  void play() {
    for (int step = 0; step < 1500; ++step) {
      act();
      take_effects();
    }
    is_calm_ = true;
    for (int step = 0; step < 100; ++step) {
      for (Server& server : servers_) {
        apply(server, log_.size());
        pump(server);
      }
      while (!to_server_.empty()) deliver_to_server();
      while (!to_client_.empty()) deliver_to_client();
      pass(100ms);
    }
    for (const auto& [topic, place] : places_) expect(!next(topic, place), "an event of " + topic + " never arrived");
  }

 private:
  static client::Options options() {
    client::Options all;
    all.cluster = "test";
    all.id = ClientId{9};
    all.gateways = {"0", "1"};
    return all;
  }

  void act() {
    Server& any = servers_[random_.next() % servers_.size()];
    const auto choice = random_.between(0, 99);
    if (choice < 12) return append_entry();
    if (choice < 24) return apply(any, random_.next() % 4);
    if (choice < 34) return pump(any);
    if (choice < 54) return deliver_to_server();
    if (choice < 80)
      for (auto frames = random_.between(1, 30); frames > 0; --frames) deliver_to_client();
    else if (choice < 94)
      pass(random_.between(Duration(1ms), Duration(150ms)));
    else if (choice < 98)
      change_watch();
    else if (choice < 99)
      client_.on_gateway_lost(now_);
    else if (is_forgetful_)
      any.history.restart(any.applied = Slot{log_.size()});
  }

  // ---- the group

  void append_entry() {
    auto& entry = log_.emplace_back();
    const auto count = static_cast<std::uint32_t>(random_.chance(0.03) ? 200 : random_.between(0, 6));
    for (std::uint32_t index = 1; index <= count; ++index) {
      Bytes topic = kWatched[random_.chance(0.002) ? 2 : random_.chance(0.05) ? 1 : 0];
      if (is_forgetful_ && random_.chance(0.3)) topic = std::to_string(random_.next() % 500);
      entry.push_back({Slot{log_.size()}, index, {std::format("{}.{}", log_.size(), index), topic}});
    }
  }

  void apply(Server& server, std::size_t entries) {
    for (; entries > 0 && server.applied.value < log_.size(); --entries) {
      auto events = log_[server.applied.value];
      server.history.append(events);
      server.applied = server.applied.next();
    }
  }

  std::optional<EventPlace> next(const Bytes& topic, EventPlace after) const {
    for (auto slot = std::max<std::uint64_t>(after.slot.value, 1); slot <= log_.size(); ++slot)
      for (const order::Happened& one : log_[slot - 1])
        if (one.event.topic == topic && after < EventPlace{one.slot, one.index}) return EventPlace{one.slot, one.index};
    return {};
  }

  // ---- the gateways

  /// Like a host, it sends nothing more after its queue was full, and then forgets the client.
  auto out() {
    return [this](BytesView /*routing_id*/, const Bytes& frame) {
      is_unreachable_ = is_unreachable_ || (!is_calm_ && to_client_.size() >= 120);
      if (!is_unreachable_) to_client_.push_back(frame);
    };
  }
  gateway::Watches::Push push(Server& server) {
    return [this, &server](const Bytes& routing_id, const wire::ToClient& message) {
      server.front.push(routing_id, message, kLevel, out());
      return true;
    };
  }
  void end_turn(Server& server) {
    if (std::exchange(is_unreachable_, false)) server.front.forget(kRoute);
  }

  void pump(Server& server) {
    server.front.watches.pump(now_, kGroup, server.history, push(server));
    server.front.watches.pump_due(
        now_, [&server](GroupId) { return &server.history; }, push(server));
    server.front.held.release_due(now_, out());
    end_turn(server);
  }

  void deliver_to_server() {
    if (to_server_.empty()) return;
    auto received = server_->front.receive(now_, kRoute, to_server_.front());
    to_server_.pop_front();
    if (received)
      serve(*server_, received->message);
    else
      push (*server_)(kRoute, received.error().refusal);
    end_turn(*server_);
  }

  void serve(Server& server, const wire::FromClient& message) {
    auto& front = server.front;
    if (const auto* hello = std::get_if<wire::Hello>(&message)) {
      front.clients.welcome(now_, kRoute, *hello, level_);
      push(server)(kRoute, wire::Welcome{{1}, "node", {}, kLevel});
    }
    if (const auto* unwatch = std::get_if<wire::Unwatch>(&message))
      front.watches.unwatch(kRoute, {kGroup, unwatch->topic});
    if (!is_calm_ && random_.chance(0.03)) return;  // A rate limit can drop the other frames.
    if (const auto* ping = std::get_if<wire::Ping>(&message)) push(server)(kRoute, wire::Pong{ping->id});
    if (const auto* watch = std::get_if<wire::Watch>(&message)) {
      expect(!front.watch(now_, kRoute, *watch, 64, &server.history, server.applied, push(server)), "a refusal");
      front.report_progress(kRoute, *watch, server.history, server.applied, out());
    }
  }

  // ---- the client

  void pass(Duration time) {
    client_.tick(now_ += time);
    take_effects();
  }

  void change_watch() {
    const Bytes& topic = kWatched[random_.next() % kWatched.size()];
    if (random_.chance(0.2)) {
      places_.erase(topic);
      return client_.unwatch(kGroup, topic);
    }
    const auto newest = std::max<std::int64_t>(std::ssize(log_), 1);
    const EventPlace after{
        Slot{static_cast<std::uint64_t>(random_.between(std::max<std::int64_t>(newest - 12, 1), newest))},
        static_cast<std::uint32_t>(random_.between(0, 4))};
    places_[topic] = after;
    client_.watch(now_, kGroup, after.slot, after.index, topic);
  }

  void deliver_to_client() {
    if (to_client_.empty()) return;
    client_.on_frame(now_, to_client_.front());
    to_client_.pop_front();
    take_effects();
  }

  void take_effects() {
    for (const client::Effect& effect : std::exchange(client_.effects(), {})) {
      const auto* connect = std::get_if<client::Connect>(&effect);
      if (connect != nullptr || std::holds_alternative<client::Disconnect>(effect)) {
        for (Server& server : servers_) server.front.forget(kRoute);
        to_server_.clear();
        to_client_.clear();
      }
      if (connect != nullptr) server_ = &servers_[std::stoul(connect->endpoint)];
      if (const auto* send = std::get_if<client::Send>(&effect)) to_server_.push_back(send->frame);
      if (const auto* event = std::get_if<client::Event>(&effect)) check(*event);
      if (const auto* gap = std::get_if<client::Resync>(&effect)) check(*gap);
    }
  }

  void check(const client::Event& event) {
    EventPlace& place = places_.at(event.topic);
    expect(next(event.topic, place) == EventPlace{event.slot, event.index}, event.body + " is not the next event");
    expect(event.body == std::format("{}.{}", event.slot.value, event.index), "an event has the wrong body");
    place = {event.slot, event.index};
  }

  void check(const client::Resync& gap) {
    EventPlace& place = places_.at(gap.topic);
    const auto missed = next(gap.topic, place);
    expect(is_forgetful_ || (missed && missed->slot < gap.slot), "a gap in " + gap.topic + ", which has lost nothing");
    place = host::after_slot(gap.slot.prev());
  }

  Random random_;
  /// Snapshots, and more topics than a history can list, leave a gateway unsure of what was lost.
  const bool is_forgetful_ = random_.chance(0.5);
  const Level level_ = random_.chance(0.7) ? kLevel : 10;
  TimePoint now_{1h};
  client::Client client_;
  std::vector<std::vector<order::Happened>> log_;
  std::deque<Server> servers_;
  Server* server_ = nullptr;
  std::deque<Bytes> to_server_;
  std::deque<Bytes> to_client_;
  std::map<Bytes, EventPlace> places_;  ///< What the client's user has received of each watched topic.
  bool is_unreachable_ = false;
  bool is_calm_ = false;
};

/// A gateway whose watchers are named by number. The first is a web server. The history keeps only two events.
struct Crowd : Server {
  explicit Crowd(std::size_t watchers) : Server({.events = 2}) {
    for (std::size_t i = 0; i < watchers; ++i) {
      front.clients.welcome(now, std::to_string(i), wire::Hello{}, kLevel)->for_visitors = i == 0;
      front.watches.watch(std::to_string(i), {kGroup, {}}, {});
    }
  }

  auto out() {
    return [this](BytesView routing_id, const Bytes& frame) {
      auto& [frames, moments] = received[Bytes(routing_id)];
      frames.push_back(frame);
      moments.insert(now);
    };
  }
  void pass(Duration time) {
    if (front.next_push() <= now + time) front.held.release_due(now = std::max(now, front.next_push()), out());
    now += time;
  }
  void append(const Bytes& body = "bid") {
    history.append({applied = applied.next(), 1}, {body});
    front.watches.pump(now, kGroup, history, [this](const Bytes& routing_id, const wire::ToClient& message) {
      front.push(routing_id, message, kLevel, out());
      return true;
    });
  }

  struct Received {
    std::vector<Bytes> frames;
    std::set<TimePoint> moments;  ///< Each costs a TCP send.
  };
  std::map<Bytes, Received> received;
  TimePoint now{1h};
};

}  // namespace

TEST_CASE("a watch delivers each event once and in order, or reports a gap") {
  seeded::require_no_violation<World>(150);
}

TEST_CASE("with 100 watchers, no event waits") {
  Crowd crowd(100);
  for (std::size_t events = 1; events <= 3; ++events) {
    crowd.append();
    CHECK(crowd.received["99"].frames.size() == events);
    CHECK(crowd.front.next_push() == kNever);
  }
}

TEST_CASE("a thousand watchers get the same events as a web server, in batches") {
  Crowd crowd(1'000);
  for (std::size_t events = 1; events <= 21; ++events) {
    crowd.append();
    REQUIRE(crowd.received["0"].frames.size() == events);
    crowd.pass(20ms);
    REQUIRE_FALSE(crowd.received["999"].frames.empty());
  }
  crowd.pass(gateway::HeldEvents::kLongestPause);
  CHECK(crowd.front.next_push() == kNever);
  CHECK(crowd.received["999"].frames == crowd.received["0"].frames);
  CHECK(crowd.received["999"].moments.size() <= 4);
}

TEST_CASE("held events go before any other frame, are bounded, and end with their client") {
  Crowd crowd(101);
  crowd.append();
  REQUIRE(crowd.received.size() == 1);
  crowd.front.send("1", wire::Pong{1}, kLevel, crowd.out());
  crowd.front.send_answers("2", wire::Answer{}, crowd.out());
  for (const char* client : {"1", "2"}) {
    CHECK(crowd.received[client].frames.size() == 2);
    CHECK(crowd.received[client].frames.at(0) == crowd.received["0"].frames.at(0));
  }
  crowd.append(Bytes(gateway::HeldEvents::kMaxBytes, 'x'));
  CHECK(crowd.received["3"].frames.size() == 2);
  crowd.append();
  REQUIRE(crowd.front.next_push() != kNever);
  crowd.front.forget_idle(kNever);
  CHECK(crowd.front.next_push() == kNever);
}

TEST_CASE("it is noticed if a gateway hides a gap") {
  seeded::check_finds<World>(hosting::Mistake::hides_gaps, "a hidden gap", 20);
}

}  // namespace gavel::watch_model
