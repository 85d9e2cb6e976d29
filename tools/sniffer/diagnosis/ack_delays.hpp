// Samples a group's log entries, and measures how long each replica takes to acknowledge them. Bounded.
#pragma once

#include <deque>
#include <map>
#include <optional>
#include <vector>

#include "common/base/ids.hpp"
#include "common/base/time.hpp"

namespace gavel::sniffer {

class AckDelays {
 public:
  /// A shorter delay is never a fault.
  static constexpr Duration kNoticeable = 50ms;

  struct Summary {
    Duration median{};
    Duration sustained{};  ///< Three quarters of the samples took at least this long. Zero if there are too few.
  };

  /// Returns whether the entry became a sample.
  bool ordered(Slot index, WallTime at);
  void acknowledged(Uid replica, Slot durable, WallTime at);
  /// The leader reports its commit index.
  void committed(Slot index, const std::vector<Uid>& voters, WallTime at);
  /// The replica owes no ack for the entries so far, because it was not following the leader.
  void excuse(Uid replica);
  /// Keeps the completed measurements, because a slow node can be the cause of elections.
  void begin_term();
  void discard_after(WallTime at);

  /// Covers the recent entries. Returns nothing if there are none.
  std::optional<Summary> of(Uid replica, WallTime now) const;
  /// For how long after a quorum's acks the leader still reported an entry as uncommitted.
  std::optional<Summary> of_commits(WallTime now) const;

 private:
  struct Sample {
    Slot index;
    WallTime at;
    std::map<Uid, std::optional<Duration>> acks = {};  ///< An excused replica has no value.
    Duration uncommitted{};
    bool closed = false;  ///< It belongs to an earlier term.
  };
  template <class Measure>
  std::optional<Summary> summarize(WallTime now, Measure measure) const;

  std::deque<Sample> samples_;  ///< The newest is first.
};

}  // namespace gavel::sniffer
