#include "client/remote/subscriptions.hpp"

#include <algorithm>
#include <variant>

namespace gavel::cli {

/// Its subscribers own it, so it expires with the last of them.
struct SharedTopic {
  Subscriptions::Place position;  ///< No event up to here arrives any more.
  Subscriptions::Recipients subscribers = {};
};

struct Subscriber {
  std::shared_ptr<SharedTopic> topic;
  Subscriptions::Place after;
  /// A call holds its own reference, because a listener may end its subscription.
  std::shared_ptr<const Listener> listener;
};

bool Subscription::is_shared() const { return subscriber_ && subscriber_->topic.use_count() > 1; }

Subscription Subscriptions::add(TimePoint now, const client::Watches::Topic& topic, Place after, Listener listener) {
  sweep();
  auto shared = find(topic);
  if (!shared) {
    topics_[topic] = shared = std::make_shared<SharedTopic>(SharedTopic{.position = after});
    client_.watch(now, topic.group, after.first, after.second, topic.name);
  }
  auto subscriber = std::make_shared<Subscriber>(
      Subscriber{.topic = shared, .after = after, .listener = std::make_shared<const Listener>(std::move(listener))});
  std::erase_if(shared->subscribers, [](const auto& one) { return one.expired(); });
  shared->subscribers.emplace_back(subscriber);
  const bool is_from_now_on = after == Place{};
  if (!is_from_now_on && after < shared->position)
    queue_(client::Resync{.group = topic.group, .slot = shared->position.first.next(), .topic = topic.name},
           {subscriber});
  return Subscription(std::move(subscriber));
}

void Subscriptions::sweep() {
  std::erase_if(topics_, [this](const auto& entry) {
    if (entry.second.expired()) client_.unwatch(entry.first.group, entry.first.name);
    return entry.second.expired();
  });
}

std::size_t Subscriptions::size() const {
  return static_cast<std::size_t>(
      std::ranges::count_if(topics_, [](const auto& entry) { return !entry.second.expired(); }));
}

std::shared_ptr<SharedTopic> Subscriptions::find(const client::Watches::Topic& topic) const {
  const auto found = topics_.find(topic);
  return found == topics_.end() ? nullptr : found->second.lock();
}

void Subscriptions::route(client::Event event) {
  const auto shared = find({event.group, event.topic});
  if (!shared) return;
  shared->position = {event.slot, event.index};
  Recipients recipients;
  for (const auto& one : shared->subscribers)
    if (const auto subscriber = one.lock(); subscriber && subscriber->after < shared->position)
      recipients.push_back(one);
  queue_(std::move(event), std::move(recipients));
}

void Subscriptions::route(client::Resync resync) {
  const auto shared = find({resync.group, resync.topic});
  if (!shared) return;
  shared->position = resync.slot ? Place{resync.slot.prev(), client::kWholeSlot} : Place{};
  // After a restore, the old log's positions mean nothing.
  for (const auto& one : shared->subscribers)
    if (const auto subscriber = one.lock(); subscriber && resync.restored) subscriber->after = {};
  queue_(std::move(resync), shared->subscribers);
}

void Subscriptions::deliver(const client::Effect& effect, const Recipients& recipients) {
  const auto* event = std::get_if<client::Event>(&effect);
  const auto* resync = std::get_if<client::Resync>(&effect);
  for (const auto& recipient : recipients) {
    if (recipient.expired()) continue;
    const auto listener = recipient.lock()->listener;
    if (event != nullptr && listener->on_event) listener->on_event(*event);
    if (resync != nullptr && listener->on_resync) listener->on_resync(*resync);
  }
}

}  // namespace gavel::cli
