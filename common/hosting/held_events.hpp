// The events that wait for the watchers of a crowded topic. A TCP send costs far more than an event, and ZeroMQ joins a
// client's consecutive frames into one send. The frames are kept here, because a history may drop their events.
#pragma once

#include <algorithm>
#include <cstddef>
#include <utility>
#include <vector>

#include "common/base/bytes_map.hpp"
#include "common/base/time.hpp"

namespace gavel::gateway {

/// Each function that sends calls `out(routing_id, frame)`.
class HeldEvents {
 public:
  /// The events of a topic with at most this many watchers are never held.
  static constexpr std::size_t kMaxUncrowded = 100;
  /// The pause between two batches grows with the crowd, so that their sends use a constant share of a core.
  static constexpr Duration kPausePerClient = 300us;
  static constexpr Duration kLongestPause = 300ms;
  /// A client's frames leave early once they have this size.
  static constexpr std::size_t kMaxBytes = 4096;

  template <class Out>
  void add(const Bytes& routing_id, Bytes frame, const Out& out) {
    Batch& batch = batches_[routing_id];
    batch.bytes += batch.frames.emplace_back(std::move(frame)).size();
    if (batch.bytes >= kMaxBytes) release(routing_id, out);
  }

  /// Call it before the client gets any other frame, so that nothing overtakes an event.
  template <class Out>
  void release(BytesView routing_id, const Out& out) {
    const auto found = batches_.find(routing_id);
    if (found == batches_.end()) return;
    for (Bytes& frame : found->second.frames) out(routing_id, std::move(frame));
    batches_.erase(found);
  }

  template <class Out>
  void release_due(TimePoint now, const Out& out) {
    if (now < next_due()) return;
    released_at_ = now;
    for (auto& [routing_id, batch] : std::exchange(batches_, {}))
      for (Bytes& frame : batch.frames) out(routing_id, std::move(frame));
  }

  /// The first event after a silence is due immediately.
  TimePoint next_due() const {
    if (batches_.empty()) return kNever;
    return released_at_ + std::min<Duration>(kPausePerClient * std::ssize(batches_), kLongestPause);
  }

  void forget(BytesView routing_id) { batches_.erase(Bytes(routing_id)); }

 private:
  struct Batch {
    std::vector<Bytes> frames;
    std::size_t bytes = 0;
  };

  BytesMap<Batch> batches_;
  TimePoint released_at_ = kLongAgo;
};

}  // namespace gavel::gateway
