// The topics of groups that a client watches, and how far it has seen each: so that after a move to another gateway the
// events go on where they were, none twice, none out of order, and so that a hole is known for one.
#pragma once

#include <algorithm>
#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <utility>

#include "common/base/time.hpp"
#include "common/wire/client_messages.hpp"

namespace gavel::client {

using wire::kWholeSlot;

class Watches {
 public:
  struct Topic {
    GroupId group;
    Bytes name;
    auto operator<=>(const Topic&) const = default;
  };

  void add(Topic topic, Slot slot, std::uint32_t index) { open_[std::move(topic)] = {slot, index, kLongAgo}; }
  bool contains(const Topic& topic) const { return open_.contains(topic); }
  void remove(const Topic& topic) { open_.erase(topic); }
  /// An ended watch's frames can arrive until the Pong with this ID. A new watch of the topic waits for that Pong.
  void drain(Topic topic, std::uint64_t ping) { draining_[std::move(topic)] = ping; }
  /// Returns whether a watch has waited for this Pong, and is now due.
  bool on_pong(std::uint64_t id) {
    bool due = false;
    std::erase_if(draining_, [&](const auto& one) {
      if (one.second > id) return false;
      if (const auto at = open_.find(one.first); at != open_.end()) {
        at->second.fresh = kLongAgo;
        due = true;
      }
      return true;
    });
    return due;
  }
  std::size_t size() const { return open_.size(); }

  /// True if the event is the next one of its watch, which has then seen it; false if it is old or unwanted.
  bool accept(TimePoint now, const wire::Pushed& pushed) {
    Seen* seen = started({pushed.group, pushed.topic});
    if (seen == nullptr || !seen->before(pushed.slot, pushed.index)) return false;
    *seen = {pushed.slot, pushed.index, now};
    return true;
  }
  void accept(const wire::WatchProgress& progress) {
    Seen* seen = started({progress.group, progress.topic});
    if (seen == nullptr) return;
    seen->report_at = kNever;
    seen->is_reported = false;
    if (!seen->before(progress.slot, progress.index)) return;
    seen->slot = progress.slot;
    seen->index = progress.index;
  }
  /// Returns true once, when the refusals have lasted for `patience`.
  bool accept(TimePoint now, const wire::WatchRefused& refused, Duration patience) {
    Seen* seen = started({refused.group, refused.topic});
    if (seen == nullptr) return false;
    seen->report_at = std::min(seen->report_at, now + patience);
    return now >= seen->report_at && !std::exchange(seen->is_reported, true);
  }
  /// Records that the gateway gets no events of a group. Returns true if that holds for every watch.
  bool stall(TimePoint now, TimePoint until, const wire::WatchStalled& stalled) {
    bool all = !open_.empty();
    for (auto& [topic, seen] : open_) {
      if (topic.group == stalled.group) {
        seen.stalled_until = until;
        seen.stall = stalled.cause;
      }
      all = all && now < seen.stalled_until;
    }
    return all;
  }
  /// Why a watch gets no events. Empty if none is stalled.
  std::string why_stalled(TimePoint now) const {
    for (const auto& [topic, seen] : open_)
      if (now < seen.stalled_until) return seen.stall;
    return {};
  }
  /// Up to where the watch has seen; 0 if it has begun with nothing yet.
  Slot seen(const Topic& topic) const {
    const auto at = open_.find(topic);
    return at == open_.end() ? Slot{} : at->second.slot;
  }
  /// True if the watch has really missed something; it then goes on with what the gateway holds.
  bool accept(const wire::PushedGap& gap) {
    Seen* seen = started({gap.group, gap.topic});
    if (seen == nullptr || !seen->before(gap.slot.prev(), kWholeSlot)) return false;
    *seen = {gap.slot.prev(), kWholeSlot, kLongAgo};
    return true;
  }

  /// The places that were seen are of a life that is over: each watch begins with the first event that there is now.
  template <class Tell>
  void begin_anew(Tell&& tell) {
    for (auto& [topic, seen] : open_) {
      if (seen.before({}, 1)) continue;  // it has begun with nothing yet
      seen = {{}, 1, kLongAgo};
      tell(topic);
    }
  }

  /// What to say to the gateway now: each watch that was not heard of for `refresh`; all of them after forget_link().
  /// Returns true if such a watch still waits for its Pong.
  template <class Say>
  bool refresh(TimePoint now, Duration refresh, Say&& say) {
    bool waits = false;
    for (auto& [topic, seen] : open_) {
      if (now < seen.due(refresh)) continue;
      seen.fresh = now;
      seen.is_sent = !draining_.contains(topic);
      if (seen.is_sent) say(wire::Watch{topic.group, seen.slot, seen.index, topic.name});
      waits = waits || !seen.is_sent;
    }
    return waits;
  }
  void forget_link() {
    draining_.clear();
    for (auto& [topic, seen] : open_) seen.fresh = kLongAgo;
  }
  TimePoint next_refresh(Duration refresh) const {
    TimePoint at = kNever;
    for (const auto& [topic, seen] : open_) at = std::min(at, seen.due(refresh));
    return at;
  }

 private:
  struct Seen {
    Slot slot;
    std::uint32_t index = 0;
    TimePoint fresh = kLongAgo;
    TimePoint stalled_until = kLongAgo;
    std::string stall = {};
    bool is_sent = false;
    TimePoint report_at = kNever;  ///< When the gateways' refusals are believed.
    bool is_reported = false;
    /// To watch from now on, said again, would leave out what happened in between: once a link is enough.
    TimePoint due(Duration refresh) const {
      const bool from_now_on = !slot && index == 0;
      return from_now_on && is_sent && report_at == kNever && fresh != kLongAgo ? kNever : fresh + refresh;
    }
    bool before(Slot s, std::uint32_t i) const { return std::pair(slot, index) < std::pair(s, i); }
  };
  Seen* started(const Topic& topic) {
    const auto at = open_.find(topic);
    return at == open_.end() || draining_.contains(topic) ? nullptr : &at->second;
  }

  std::map<Topic, Seen> open_;
  std::map<Topic, std::uint64_t> draining_;
};

}  // namespace gavel::client
