// Reports corruption and its repair in the log, in alarms and in metrics, and rewrites a log that the scrubber has
// found corrupt. Replicas detect and repair their own corruption (common/order/PROTOCOL.md §8).
#pragma once

#include <functional>
#include <map>
#include <set>
#include <string>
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

 private:
  struct Repair {
    TimePoint at;
    std::string text;
  };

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
  std::uint64_t scrubber_findings_ = 0;
  std::string log_corruption_;  ///< Empty unless the log is being repaired.
};

}  // namespace gavel::host
