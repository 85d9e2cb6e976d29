#include "common/hosting/event_history.hpp"

#include <algorithm>
#include <ranges>
#include <utility>

#include "common/base/check.hpp"
#include "common/hosting/mistakes.hpp"

namespace gavel::host {

void EventHistory::append(EventPlace place, const ServiceEvent& event) {
  append(event.topic, Run{place, event.body, {}, event.replaces});
}

void EventHistory::append(std::span<order::Happened> events) {
  const auto continues = [](const order::Happened& before, const order::Happened& next) {
    return next.slot == before.slot && next.index == before.index + 1 && next.event.topic == before.event.topic &&
           !before.event.replaces && !next.event.replaces;
  };
  while (!events.empty()) {
    std::size_t count = 1;
    while (count < events.size() && continues(events[count - 1], events[count])) ++count;
    append(events.front().event.topic, run_of(events.first(count)));
    events = events.subspan(count);
  }
}

EventHistory::Run EventHistory::run_of(std::span<order::Happened> events) {
  std::size_t bytes = 0;
  for (const auto& one : events) bytes += one.event.body.size();
  auto& [slot, index, first] = events.front();
  Run run{{slot, index}, std::move(first.body), {}, first.replaces};
  run.bodies.reserve(bytes);
  run.starts.reserve(events.size() - 1);
  for (const auto& one : events.subspan(1)) {
    run.starts.push_back(static_cast<std::uint32_t>(run.bodies.size()));
    run.bodies += one.event.body;
  }
  if (run.bodies.capacity() > 2 * bytes) run.bodies.shrink_to_fit();  // The bounds count only the bytes in use.
  return run;
}

void EventHistory::append(const Bytes& name, Run run) {
  GAVEL_CHECK(last_ < run.first || order_.empty(), "the places of events grow");
  const auto at = topics_.try_emplace(name).first;
  Topic& topic = freshen(at);
  if (run.first.slot <= complete_after_) return note_loss(at, run.last());  // Its entry has too many events.
  last_ = run.last();
  if (hosting::broken(hosting::Mistake::keeps_first_count) && run.replaces && !topic.runs.empty()) return;
  if (run.replaces)
    while (!topic.runs.empty()) pop_first(topic);
  bytes_ += run.bodies.size();
  size_ += run.size();
  ordered_events_ += run.size();
  order_.push_back({run.first.slot, run.size(), at});
  ++topic.ordered;
  topic.runs.push_back(std::move(run));
  drop_what_is_over();
}

EventHistory::Topic& EventHistory::freshen(Topics::iterator topic) {
  if (!std::exchange(topic->second.fresh, true)) fresh_.push_back(topic);
  return topic->second;
}

EventHistory::Fresh EventHistory::take_fresh() {
  Fresh fresh{std::exchange(restarted_, false), {}};
  fresh.topics.reserve(fresh_.size());
  for (const auto topic : fresh_) {
    fresh.topics.emplace_back(topic->first, std::exchange(topic->second.lost, {}));
    topic->second.fresh = false;
    let_go(topic);
  }
  fresh_.clear();
  return fresh;
}

void EventHistory::bound(Bounds bounds) {
  bounds_ = bounds;
  drop_what_is_over();
}

void EventHistory::drop_what_is_over() {
  while (ordered_events_ > bounds_.events || bytes_ > bounds_.bytes) drop_first_slot();
}

void EventHistory::restart(Slot complete_after) {
  order_.clear();
  fresh_.clear();
  topics_.clear();
  restarted_ = true;
  size_ = bytes_ = ordered_events_ = 0;
  dropped_.clear();
  floor_ = complete_after_ = complete_after;
}

EventPlace EventHistory::lost_through(const Bytes& topic) const {
  const EventPlace unlisted = floor_ ? after_slot(floor_) : EventPlace{};
  const auto dropped = dropped_.find(topic);
  return dropped == dropped_.end() ? unlisted : std::max(unlisted, dropped->second);
}

bool EventHistory::has_fresh_loss(const Bytes& topic) const {
  if (restarted_ || fresh_.empty()) return restarted_;
  const auto found = topics_.find(topic);
  return found != topics_.end() && found->second.lost;
}

std::optional<EventHistory::Event> EventHistory::next(const Bytes& topic, EventPlace after) const {
  const auto found = topics_.find(topic);
  if (found == topics_.end()) return {};
  const auto& runs = found->second.runs;
  const auto run = std::ranges::upper_bound(runs, after, {}, &Run::last);
  if (run == runs.end()) return {};
  const std::uint32_t skipped = after < run->first ? 0 : after.index - run->first.index + 1;
  const std::size_t begin = skipped == 0 ? 0 : run->starts[skipped - 1];
  const std::size_t end = skipped < run->starts.size() ? run->starts[skipped] : run->bodies.size();
  return Event{{run->first.slot, run->first.index + skipped}, run->bodies.substr(begin, end - begin), run->replaces};
}

/// What was replaced is no loss: there is a later one of its topic.
void EventHistory::drop_first_slot() {
  const Slot slot = order_.front().slot;
  for (; !order_.empty() && order_.front().slot == slot; order_.pop_front()) {
    const auto at = order_.front().topic;
    ordered_events_ -= order_.front().events;
    Topic& topic = at->second;
    --topic.ordered;
    if (!topic.runs.empty() && topic.runs.front().first.slot == slot) {
      complete_after_ = slot;
      note_loss(at, topic.runs.front().last());
      pop_first(topic);
    }
    let_go(at);
  }
}

void EventHistory::note_loss(Topics::iterator topic, EventPlace last) {
  if (topic->second.fresh) topic->second.lost = last.slot;
  dropped_[topic->first] = last;
  if (dropped_.size() <= bounds_.events) return;
  // Forgetting the older half keeps the list bounded, and still serves the watchers that are nearly up to date.
  auto slots =
      dropped_ | std::views::values | std::views::transform(&EventPlace::slot) | std::ranges::to<std::vector>();
  const auto middle = slots.begin() + std::ssize(slots) / 2;
  std::ranges::nth_element(slots, middle);
  floor_ = std::max(floor_, *middle);
  std::erase_if(dropped_, [this](const auto& one) { return one.second.slot <= floor_; });
}

void EventHistory::pop_first(Topic& topic) {
  bytes_ -= topic.runs.front().bodies.size();
  size_ -= topic.runs.front().size();
  topic.runs.pop_front();
}

/// Of a topic of which nothing is left and nothing is to be told.
void EventHistory::let_go(Topics::iterator topic) {
  if (topic->second.ordered == 0 && !topic->second.fresh) topics_.erase(topic);
}

}  // namespace gavel::host
