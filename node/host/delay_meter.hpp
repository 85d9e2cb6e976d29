// Measures what makes a node a slow leader: its round trips to the other voters, and the pauses of its own process.
// Followers measure too, because a transfer helps only if another voter is quicker. Only `gavel health` uses the
// results.
#pragma once

#include <bitset>
#include <deque>
#include <map>
#include <vector>

#include "node/host/mesh.hpp"
#include "node/host/replicas.hpp"

namespace gavel::host {

/// Estimates for how much of the time the process is paused, from how many of its timers fire late.
class PauseSampler {
 public:
  /// Returns when to call it again.
  TimePoint sample(TimePoint now);
  std::uint64_t percent() const { return 100 * late_.count() / late_.size(); }

 private:
  TimePoint due_ = kNever;
  std::bitset<40> late_;
};

class DelayMeter {
 public:
  DelayMeter(const NodeSetup& setup, const Replicas& replicas, const Mesh& mesh)
      : setup_(setup), replicas_(replicas), mesh_(mesh) {}

  /// Returns when to call it again.
  TimePoint run(TimePoint now, NodeEffects& effects);
  /// Returns false if the response is for the cluster's clock instead.
  bool on_response(TimePoint now, Uid from, const wire::TellTime& response);
  void add_counters(TimePoint now, std::vector<wire::Counter>& counters) const;

 private:
  struct Link {
    std::deque<Duration> round_trips;
    TimePoint responded = kLongAgo;
  };

  void ping_voters(TimePoint now, NodeEffects& effects);

  const NodeSetup& setup_;
  const Replicas& replicas_;
  const Mesh& mesh_;
  std::map<Uid, Link> links_;
  TimePoint next_ping_ = kLongAgo;
  bool votes_ = false;
  PauseSampler pauses_;
};

}  // namespace gavel::host
