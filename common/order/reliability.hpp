// How reliable each peer has been, judged by its heartbeats (PROTOCOL.md §4, "Leadership transfer"). Every member keeps
// this record, so it outlasts the peer's restarts and is available to any later leader.
#pragma once

#include <cstdint>
#include <map>

#include "common/order/options.hpp"
#include "common/order/peers.hpp"

namespace gavel::order {

class Reliability {
 public:
  Reliability(const Options& options, const Peers& peers) : options_(options), peers_(peers) {}

  /// Call this before `Peers` records the heartbeat.
  void on_beat(Uid from, const wire::Beat& beat, TimePoint now);
  /// The leader was lost without a leadership transfer.
  void leader_failed(Uid leader, TimePoint now);
  /// Drops the records of the peers that `Peers` has forgotten.
  void forget();

  /// Recently, more than one of the peer's heartbeats was lost or late in every twenty heartbeat intervals.
  bool lossy(Uid uid, TimePoint now) const;
  /// The peer has been reachable, eligible and not lossy for the hold-down time.
  bool steady(Uid uid, TimePoint now) const;
  /// The same, with a time that doubles after each of the peer's short reigns.
  bool fit_to_lead(Uid uid, TimePoint now) const;
  /// The peer is writing a promise to its disk, and has not taken so long that the disk seems to hang.
  bool promising(Uid uid, TimePoint now) const;

 private:
  struct Record {
    TimePoint steady_since = kNever;
    TimePoint gaps_until = kLongAgo;  ///< A leaky bucket: each gap between heartbeats moves this time ahead.
    TimePoint promising_since = kNever;
    TimePoint leading_since = kNever;
    std::uint64_t short_reigns = 0;
  };
  Record record_of(Uid uid) const;
  /// Several peers are reachable and all seem lossy, so this member's own link is the likely cause.
  bool all_lossy(TimePoint now) const;

  const Options& options_;
  const Peers& peers_;
  std::map<Uid, Record> records_;
};

}  // namespace gavel::order
