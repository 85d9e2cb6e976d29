// The faults of a cluster over time. A fault counts once it has lasted for a moment, so that an ordinary failover or
// a late heartbeat raises no alarm. Pure and bounded.
#pragma once

#include <deque>
#include <string>
#include <vector>

#include "tools/sniffer/diagnosis/cluster_tracker.hpp"
#include "tools/sniffer/diagnosis/faults.hpp"

namespace gavel::sniffer {

struct Incident {
  ClusterFault fault;
  WallTime first_seen;
  WallTime last_seen;
};

class Diagnosis {
 public:
  /// `names` outlives this.
  explicit Diagnosis(const Names& names) : tracker_(names) {}

  /// Needs every message, unfiltered.
  void take(const Seen& seen);
  void tick(WallTime now);
  void fell_behind() { tracker_.fell_behind(); }

  const ClusterState& state() const { return state_; }
  const ReplicaLogs* logs_of(GroupId group) const { return tracker_.logs_of(group); }
  std::vector<Incident> current() const;
  /// The last 200, oldest first.
  const std::deque<Incident>& ended() const { return ended_; }
  /// Whether it has seen heartbeats for long enough to say that nothing is wrong.
  bool is_conclusive() const;
  std::string sentence() const;

 private:
  ClusterTracker tracker_;
  ClusterState state_;
  Duration observed_{};
  std::vector<Incident> open_;  ///< Includes those that have not lasted long enough yet.
  std::deque<Incident> ended_;
};

/// "16:20:05", in UTC.
std::string shown_second(WallTime at);
/// "16:20:05 to 16:20:09  n3 is ...".
std::string shown_ended(const Incident& incident);
inline constexpr const char* kBehindNote =
    "The sniffer cannot keep up with the traffic, so it is not measuring delays.";

}  // namespace gavel::sniffer
