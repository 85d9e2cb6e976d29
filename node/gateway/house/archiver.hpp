// Puts archived sales into the file store, one at a time, and records them in the metadata group. Every node tries,
// because only some may have the sale or reach the store. The sale's leader goes first, and the first record counts.
// Lots can leave an archived sale until its replicas retire. They report that, and the sale is stored again.
#pragma once

#include <map>
#include <string>

#include "node/gateway/house/default_store.hpp"

namespace gavel::gateway {

class Archiver {
 public:
  /// The ID of its FileTask.
  static constexpr std::uint64_t kTask = DefaultStore::kTask - 1;

  Archiver(const host::NodeSetup& setup, const host::Replicas& replicas, host::Placement& placement, Gathered& gathered,
           DefaultStore& default_store)
      : setup_(setup), replicas_(replicas), placement_(placement), gathered_(gathered), default_store_(default_store) {}

  void run(Now now, host::NodeEffects& effects);
  void on_result(Now now, const host::FileResult& result, host::NodeEffects& effects);

 private:
  struct Attempts {
    TimePoint next;
    unsigned made = 0;
  };

  void propose(directory::StoredArchive record);
  void report_revisions(const DirectoryState& metadata);
  void find_unstored(TimePoint at, const DirectoryState& metadata);
  void attempt(Now now, const directory::Sale& sale, Attempts& attempts, host::NodeEffects& effects);

  const host::NodeSetup& setup_;
  const host::Replicas& replicas_;
  host::Placement& placement_;
  Gathered& gathered_;
  DefaultStore& default_store_;

  std::map<GroupId, Attempts> unstored_;
  Slot searched_;  ///< The metadata group's log index when `unstored_` was last updated.
  TimePoint next_search_ = kLongAgo;
  std::string working_on_;  ///< The ID of the sale whose task is running.
};

}  // namespace gavel::gateway
