#include "node/host/event_history.hpp"

#include <algorithm>
#include <utility>

#include "common/base/check.hpp"
#include "node/services/mistakes.hpp"

namespace gavel::host {
namespace {

/// Also frees most of the buffer of a topic that has become quiet.
template <class Buffer>
void erase_front(Buffer& buffer, std::size_t count) {
  constexpr std::size_t kSpareBytes = 256;
  buffer.erase(buffer.begin(), buffer.begin() + static_cast<std::ptrdiff_t>(count));
  if (buffer.capacity() > 8 * buffer.size() + kSpareBytes / sizeof(typename Buffer::value_type)) buffer.shrink_to_fit();
}

}  // namespace

void EventHistory::append(EventPlace place, const ServiceEvent& event) {
  GAVEL_CHECK(last_ < place || runs_.empty(), "the places of events grow");
  const bool same_topic = !runs_.empty() && runs_.back().topic->first == event.topic;
  NamedTopic& named = same_topic ? *runs_.back().topic : *topics_.try_emplace(event.topic).first;
  Topic& topic = named.second;
  if (!std::exchange(topic.fresh, true)) fresh_.push_back(&named);
  if (place.slot <= complete_after_) {  // one slot had more than there is room for
    topic.lost = place.slot;
    return;
  }
  last_ = place;
  if (event.replaces && !topic.kept().empty()) {
    if (cluster::broken(cluster::Mistake::keeps_first_count)) return;
    drop_first(topic, topic.kept().size());
  }
  bytes_ += event.body.size();
  ++size_;
  topic.events.push_back({place, topic.bodies.size(), static_cast<std::uint32_t>(event.body.size()), event.replaces});
  topic.bodies += event.body;
  if (!same_topic || runs_.back().slot != place.slot) {
    runs_.push_back({place.slot, &named});
    ++topic.runs;
  }
  ++runs_.back().events;
  ++events_in_runs_;
  drop_what_is_over();
}

EventHistory::Fresh EventHistory::take_fresh() {
  Fresh fresh{std::exchange(restarted_, false), {}};
  fresh.topics.reserve(fresh_.size());
  for (NamedTopic* topic : fresh_) {
    fresh.topics.emplace_back(topic->first, std::exchange(topic->second.lost, {}));
    topic->second.fresh = false;
    let_go(*topic);
  }
  fresh_.clear();
  return fresh;
}

void EventHistory::bound(Bounds bounds) {
  bounds_ = bounds;
  drop_what_is_over();
}

void EventHistory::drop_what_is_over() {
  while (events_in_runs_ > bounds_.events || bytes_ > bounds_.bytes) drop_first_slot();
}

void EventHistory::restart(Slot complete_after) {
  runs_.clear();
  fresh_.clear();
  topics_.clear();
  restarted_ = true;
  size_ = bytes_ = events_in_runs_ = 0;
  complete_after_ = complete_after;
}

std::optional<EventHistory::Event> EventHistory::next(const Bytes& topic, EventPlace after) const {
  const auto found = topics_.find(topic);
  if (found == topics_.end()) return {};
  const auto events = found->second.kept();
  const auto it = std::ranges::upper_bound(events, after, {}, &Stored::place);
  if (it == events.end()) return {};
  return Event{it->place, found->second.bodies.substr(it->offset, it->size), it->replaces};
}

/// What was replaced is no loss: there is a later one of its topic.
void EventHistory::drop_first_slot() {
  const Slot slot = runs_.front().slot;
  for (; !runs_.empty() && runs_.front().slot == slot; runs_.pop_front()) {
    const Run& run = runs_.front();
    Topic& topic = run.topic->second;
    events_in_runs_ -= run.events;
    --topic.runs;
    const auto events = topic.kept();
    const auto count = std::ranges::upper_bound(events, after_slot(slot), {}, &Stored::place) - events.begin();
    if (count > 0) {
      complete_after_ = slot;
      if (topic.fresh) topic.lost = slot;
      drop_first(topic, static_cast<std::size_t>(count));
    }
    let_go(*run.topic);
  }
}

void EventHistory::drop_first(Topic& topic, std::size_t count) {
  const auto gone = topic.kept().first(count);
  const std::size_t dropped_bytes = gone.back().offset + gone.back().size;
  bytes_ -= dropped_bytes - gone.front().offset;
  size_ -= count;
  topic.dropped += count;
  if (2 * topic.dropped < topic.events.size() && 2 * dropped_bytes <= topic.bodies.size()) return;
  erase_front(topic.events, std::exchange(topic.dropped, 0));
  erase_front(topic.bodies, dropped_bytes);
  for (Stored& event : topic.events) event.offset -= dropped_bytes;
}

/// Of a topic of which nothing is left and nothing is to be told.
void EventHistory::let_go(NamedTopic& topic) {
  if (topic.second.runs == 0 && !topic.second.fresh) topics_.erase(topics_.find(topic.first));
}

}  // namespace gavel::host
