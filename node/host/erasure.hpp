// Erases deleted personal data from this node's disk. Log entries are never edited. For a replica whose service reports
// deletions, the node takes a snapshot, rebuilds the database and empties its write-ahead log, and then has the log
// store overwrite every segment that existed until then.
//
// Nothing records that an erasure has finished. A node repeats it after each start, which covers a crash during an
// erasure as well as deletions that happened while the node was down.
#pragma once

#include <chrono>
#include <cstdint>
#include <map>
#include <optional>

#include "node/host/replicas.hpp"

namespace gavel::host {

class Erasure {
 public:
  /// The minimum time between two erasures of one replica.
  static constexpr Duration kInterval = std::chrono::hours(1);

  explicit Erasure(Replicas& replicas) : replicas_(replicas) {}

  void run(Now now, NodeEffects& effects);

 private:
  struct Pass {
    std::uint64_t deletions = 0;
    Slot slot;  ///< The state at this log index contains those deletions.
  };
  struct Progress {
    std::uint64_t life = 0;
    std::uint64_t erased = 0;  ///< How many deletions the last pass covered.
    TimePoint next = kLongAgo;
    std::optional<Pass> pass;
  };

  void advance(Now now, const Hosted& hosted, Progress& progress, NodeEffects& effects);

  Replicas& replicas_;
  std::map<GroupId, Progress> groups_;
  std::optional<GroupId> people_;
};

}  // namespace gavel::host
