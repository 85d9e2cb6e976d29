// When a connection runs callbacks, and how listeners share a topic.
#include <catch2/catch.hpp>

#include "client/remote/connection.hpp"
#include "common/wire/limits.hpp"

namespace gavel::cli::callbacks_test {
namespace {

constexpr GroupId kGroup{7};
/// No node has port 1, and these tests need no response.
constexpr const char* kNoNode = "tcp://127.0.0.1:1";

/// The client refuses this request without sending it.
Bytes too_large() { return Bytes(wire::kMaxRequestBytes + 1, 'x'); }

/// Subscriptions without sockets. Each listener records the log indexes of its events, and its gaps.
struct Topic {
  Subscription listen(std::string& record, std::uint64_t after) {
    return subscriptions.add(
        TimePoint(1h), {kGroup, {}}, {Slot{after}, client::kWholeSlot},
        {.on_event = [&record](const client::Event& event) { record += std::to_string(event.slot.value) + ' '; },
         .on_resync = [&record](const client::Resync& /*resync*/) { record += "gap "; }});
  }
  void push(std::uint64_t slot) { subscriptions.route(client::Event{kGroup, Slot{slot}, 1, {}, {}}); }
  void deliver() {
    for (const auto& [effect, recipients] : std::exchange(queue, {})) Subscriptions::deliver(effect, recipients);
  }

  client::Client client{{}, Random(1)};
  std::vector<std::pair<client::Effect, Subscriptions::Recipients>> queue;
  Subscriptions subscriptions{client, [this](client::Effect effect, Subscriptions::Recipients recipients) {
                                queue.emplace_back(std::move(effect), std::move(recipients));
                              }};
  std::string first;
  std::string second;
};

}  // namespace

TEST_CASE("terminal: only a turn runs callbacks, even that of an immediate refusal") {
  std::vector<client::OutcomeKind> outcomes;
  const auto record = [&outcomes](const client::Outcome& outcome) { outcomes.push_back(outcome.kind); };
  Connection connection(Settings{}, kNoNode);
  connection.begin_query(kGroup, too_large(), 1h, record);
  connection.forget(connection.begin_command(kGroup, too_large(), 1h, record));
  const Subscription subscription = connection.watch(kGroup, {}, 0, {}, {});
  connection.set_log_in({}, {});
  CHECK(outcomes.empty());
  CHECK(connection.turn_without_waiting());
  CHECK(outcomes == std::vector{client::OutcomeKind::too_large});
}

TEST_CASE("terminal: a connection that is destroyed runs no callback, and a subscription may outlive it") {
  bool has_run = false;
  Subscription subscription;
  {
    Connection connection(Settings{}, kNoNode);
    subscription = connection.watch(kGroup, {}, 0, {}, {});
    connection.begin_with_next(wire::CallKind::query, kGroup, too_large(),
                               [&has_run](const client::Outcome& /*outcome*/) { has_run = true; });
  }
  CHECK_FALSE(has_run);
  CHECK_FALSE(subscription.is_shared());
}

TEST_CASE("terminal: a second listener takes nothing from the first, and gets no event after its end") {
  Topic topic;
  Subscription first = topic.listen(topic.first, 1);
  Subscription second = topic.listen(topic.second, 2);
  CHECK(first.is_shared());
  topic.push(2);
  topic.push(3);
  topic.deliver();
  topic.push(4);
  second.reset();
  topic.subscriptions.sweep();
  topic.deliver();
  CHECK(topic.first == "2 3 4 ");
  CHECK(topic.second == "3 ");
  CHECK_FALSE(first.is_shared());
  CHECK(topic.subscriptions.size() == 1);
  first.reset();
  CHECK(topic.subscriptions.size() == 0);
}

TEST_CASE("terminal: a listener that joins behind the others is notified of its gap") {
  Topic topic;
  const Subscription first = topic.listen(topic.first, 1);
  topic.push(5);
  const Subscription second = topic.listen(topic.second, 4);
  topic.push(6);
  topic.deliver();
  CHECK(topic.first == "5 6 ");
  CHECK(topic.second == "gap 6 ");
}

TEST_CASE("terminal: a topic that is watched again starts at its new position, without the queued events") {
  Topic topic;
  Subscription subscription = topic.listen(topic.first, 1);
  topic.push(5);
  subscription.reset();
  subscription = topic.listen(topic.second, 2);
  topic.push(3);
  topic.deliver();
  CHECK(topic.first.empty());
  CHECK(topic.second == "3 ");
}

TEST_CASE("terminal: after a restore, a listener also gets events below its old position") {
  Topic topic;
  const Subscription subscription = topic.listen(topic.first, 9);
  topic.subscriptions.route(client::Resync{.group = kGroup, .slot = {}, .topic = {}, .restored = true});
  topic.push(2);
  topic.deliver();
  CHECK(topic.first == "gap 2 ");
}

}  // namespace gavel::cli::callbacks_test
