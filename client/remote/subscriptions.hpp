// The listeners of a connection's topics. A gateway keeps one watch for each topic, so several listeners share it.
#pragma once

#include <cstdint>
#include <functional>
#include <map>
#include <memory>
#include <utility>
#include <vector>

#include "client/core/client.hpp"

namespace gavel::cli {

struct Listener {
  std::function<void(const client::Event&)> on_event;
  std::function<void(const client::Resync&)> on_resync;
};

struct Subscriber;
struct SharedTopic;

/// Owns a listener, which is never called after this is destroyed or reset. Store it beside the data that the listener
/// uses. It may outlive its connection.
class Subscription {
 public:
  Subscription() = default;
  explicit Subscription(std::shared_ptr<Subscriber> subscriber) : subscriber_(std::move(subscriber)) {}
  Subscription(Subscription&&) = default;
  Subscription& operator=(Subscription&&) = default;

  explicit operator bool() const { return subscriber_ != nullptr; }
  void reset() { subscriber_.reset(); }
  /// Whether another listener receives the same events.
  bool is_shared() const;

 private:
  std::shared_ptr<Subscriber> subscriber_;
};

class Subscriptions {
 public:
  /// A position among a topic's events: the log index, and the number within that entry.
  using Place = std::pair<Slot, std::uint32_t>;
  using Recipients = std::vector<std::weak_ptr<Subscriber>>;
  /// Queues an Event or a Resync, so that the owner can later pass it to deliver().
  using Queue = std::function<void(client::Effect effect, Recipients recipients)>;

  Subscriptions(client::Client& client, Queue queue) : client_(client), queue_(std::move(queue)) {}

  /// The listener gets the events after `after`. Other listeners keep their position: if they are already further, the
  /// new one gets a Resync first.
  Subscription add(TimePoint now, const client::Watches::Topic& topic, Place after, Listener listener);
  /// Ends the watches that have lost their last listener.
  void sweep();
  /// The number of topics that have a listener.
  std::size_t size() const;

  /// These queue what the client has received, for the present listeners.
  void route(client::Event event);
  void route(client::Resync resync);
  /// Calls the recipients whose subscriptions still exist.
  static void deliver(const client::Effect& effect, const Recipients& recipients);

 private:
  std::shared_ptr<SharedTopic> find(const client::Watches::Topic& topic) const;

  client::Client& client_;
  Queue queue_;
  std::map<client::Watches::Topic, std::weak_ptr<SharedTopic>> topics_;
};

}  // namespace gavel::cli
