// Reports corruption and its repair in the log, in alarms and in metrics, and rewrites a log that the scrubber has
// found corrupt. Replicas detect and repair their own corruption (common/order/PROTOCOL.md §8). If no peer sends a
// copy of a failed database, this reopens and verifies the node's own file, with backoff.
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
#include <utility>
#include <vector>

#include "common/wire/alarm.hpp"
#include "node/host/replicas.hpp"

namespace gavel::host {

class IntegrityWatch {
 public:
  using NameOf = std::function<std::string(GroupId)>;

  IntegrityWatch(const NodeSetup& setup, Replicas& replicas, Counters& counters, NameOf name_of);

  void run(Now now, NodeEffects& effects);
  void add_alarms(std::vector<wire::Alarm>& alarms) const;
  /// The groups whose replica has been started again since the last call. Their pending requests get no response.
  std::vector<GroupId> take_restarted() { return std::exchange(restarted_, {}); }

 private:
  struct Repair {
    TimePoint at;
    std::string text;
  };
  /// A database that has failed. The record outlasts a repair, so that a database that keeps failing also backs off.
  struct Outage {
    bool stopped = false;
    TimePoint since;  ///< The last failure, attempt or repair, or the last progress of a peer's copy.
    unsigned attempts = 0;
    std::uint64_t copy_progress = 0;
  };

  /// Tracks the replica's outage, and returns whether it has waited long enough for a peer's copy.
  bool is_reopening_due(Now now, const Hosted& hosted);
  void reopen(Now now, GroupId group, NodeEffects& effects);
  void watch_replica(Now now, const Hosted& hosted, NodeEffects& effects);
  void watch_database(Now now, const Hosted& hosted, NodeEffects& effects);
  void watch_log(Now now, NodeEffects& effects);
  void watch_rejoining(Now now, NodeEffects& effects);
  /// Group 0 stands for the node's log.
  void note_repair(Now now, GroupId group, const std::string& text, NodeEffects& effects);
  std::string label_of(GroupId group) const;

  const NodeSetup& setup_;
  Replicas& replicas_;
  IntegrityCounts& counts_;
  NameOf name_of_;
  std::map<GroupId, Repair> repairs_;  ///< The latest repair of each group, while it is recent.
  std::set<std::uint64_t> rebuilt_;    ///< The replicas, by Hosted::life, whose rebuilt database was reported.
  bool rejoining_;                     ///< The node has set a corrupt log aside, and is not a member again yet.
  std::map<GroupId, Outage> outages_;
  std::vector<GroupId> restarted_;
  std::uint64_t scrubber_findings_ = 0;
  std::string log_corruption_;  ///< Empty unless the log is being repaired.
};

}  // namespace gavel::host
