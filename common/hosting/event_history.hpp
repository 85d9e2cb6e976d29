// The latest events of one group, in their order within each topic, for those who watch it through this gateway. Of a
// topic whose events replace each other there is the newest only. Bounded (invariant 10): the oldest slots go first,
// always whole, so that "every event after slot s is here" can be said of one number.
#pragma once

#include <cstdint>
#include <deque>
#include <map>
#include <optional>
#include <span>
#include <utility>
#include <vector>

#include "common/base/bytes.hpp"
#include "common/base/ids.hpp"
#include "common/base/service_event.hpp"
#include "common/order/effects.hpp"

namespace gavel::host {

/// A place in a group's events: after the event that it names, before the next one.
struct EventPlace {
  Slot slot;
  std::uint32_t index = 0;

  auto operator<=>(const EventPlace&) const = default;
};
/// After every event of this slot.
constexpr EventPlace after_slot(Slot slot) { return {slot, UINT32_MAX}; }

class EventHistory {
 public:
  struct Event {
    EventPlace place;
    Bytes body;
    bool replaces = false;
  };
  struct Bounds {
    std::size_t events = 4096;
    std::size_t bytes = std::size_t{1} << 20U;
  };

  /// Starts with nothing, in front of a state that was applied up to this slot.
  explicit EventHistory(Slot complete_after) : EventHistory(complete_after, Bounds()) {}
  EventHistory(Slot complete_after, Bounds bounds)
      : bounds_(bounds), complete_after_(complete_after), floor_(complete_after) {}

  /// Other bounds from now on.
  void bound(Bounds bounds);
  /// Places grow, over all topics.
  void append(EventPlace place, const ServiceEvent& event);
  /// Appends a batch, faster than one event at a time. It may move from the events' bodies.
  void append(std::span<order::Happened> events);
  /// The state jumped to this slot (a snapshot): what happened in between is not known here.
  void restart(Slot complete_after);

  /// Every event after this slot is here, but for those that were replaced.
  Slot complete_after() const { return complete_after_; }
  /// The place of the topic's last event that may be missing here. Other topics' events rarely move it.
  EventPlace lost_through(const Bytes& topic) const;
  /// Whether the next take_fresh() reports a loss that concerns the topic.
  bool has_fresh_loss(const Bytes& topic) const;
  /// The topic's first event after the place, if there is one.
  std::optional<Event> next(const Bytes& topic, EventPlace after) const;
  /// What is new since this was last asked.
  struct Fresh {
    bool restarted = false;
    /// The topics with new events, each once; of those that are gone again already, the slot of the last one.
    std::vector<std::pair<Bytes, Slot>> topics;
  };
  Fresh take_fresh();
  std::size_t size() const { return size_; }

 private:
  /// Consecutive events of one topic in one log entry, which are stored and dropped together.
  struct Run {
    EventPlace first;
    Bytes bodies;
    std::vector<std::uint32_t> starts;  ///< Where each body but the first starts in `bodies`.
    bool replaces = false;              ///< If so, the run has only one event.

    std::uint32_t size() const { return static_cast<std::uint32_t>(starts.size()) + 1; }
    EventPlace last() const { return {first.slot, first.index + size() - 1}; }
  };
  struct Topic {
    std::deque<Run> runs;
    std::size_t ordered = 0;  ///< The number of this topic's runs in order_.
    bool fresh = false;
    Slot lost;  ///< of the fresh ones that are gone already, the last
  };
  using Topics = std::map<Bytes, Topic>;
  struct Ordered {
    Slot slot;
    std::size_t events = 0;
    Topics::iterator topic;
  };
  static Run run_of(std::span<order::Happened> events);
  void append(const Bytes& name, Run run);
  Topic& freshen(Topics::iterator topic);
  void drop_what_is_over();
  void drop_first_slot();
  void note_loss(Topics::iterator topic, EventPlace last);
  void pop_first(Topic& topic);
  void let_go(Topics::iterator topic);

  Bounds bounds_;
  Slot complete_after_;
  /// The last dropped event of each topic. A topic that is not listed has lost nothing after `floor_`.
  std::map<Bytes, EventPlace> dropped_;
  Slot floor_;
  Topics topics_;
  /// All runs in their order, with those that were replaced since.
  std::deque<Ordered> order_;
  std::size_t ordered_events_ = 0;
  std::vector<Topics::iterator> fresh_;
  bool restarted_ = false;
  EventPlace last_;
  std::size_t size_ = 0;
  std::size_t bytes_ = 0;
};

}  // namespace gavel::host
