// What a dead leader costs: under half of the highest load, the auction's leader is killed, started again, and the next
// one is killed, many times; and nothing that was acknowledged may be missing afterwards.
#pragma once

#include <functional>
#include <string>
#include <vector>

#include "tools/bench/load/bids_run.hpp"

namespace gavel::bench {

struct FailoverOptions {
  std::size_t runs = 50;
  /// Bids a second; 0: half of what there is at most.
  double rate = 0;
  std::size_t lots = 0;  ///< of a sale; 0: it is an auction
  /// If not 0, the cluster has this many failure domains, and the leader's whole domain falls silent.
  std::size_t domains = 0;
  Duration delay = 70ms;  ///< Of each message between two domains, in one direction.
  /// If not 0, this is added to each log sync of `slow_survivors` of the two nodes that survive the leader.
  Duration sync_delay = {};
  std::size_t slow_survivors = 1;
};

struct FailoverRun {
  std::string killed;
  std::string slow;  ///< The names of the survivors with a slow disk.
  /// From the signal until the first bid was acknowledged that was sent after the death.
  Duration gap{};
  /// The longest time without any answer around it.
  Duration silence{};
  /// The longest that any bid took, including those whose clients had to find another gateway.
  Duration slowest{};
};

struct FailoverFigures {
  double rate = 0;
  std::vector<FailoverRun> runs;
  /// Accepted bids that were acknowledged; those of them that are not in the history as acknowledged; bids that are in
  /// it twice.
  std::size_t acknowledged = 0;
  std::size_t lost = 0;
  std::size_t doubled = 0;

  double median_ms() const;
  double worst_ms() const;
};

/// What a cluster needs to be like for this: who leads changes by death alone.
void prepare_for_failover(OwnClusterOptions& options);

/// The cluster has to be one of this program's own.
FailoverFigures measure_failover(Target& target, const FailoverOptions& options,
                                 const std::function<void(const std::string&)>& say = {});

/// Measures with FailoverOptions::sync_delay. Each run starts three new nodes with default timing, so that it inherits
/// no backoff, and no restarted node takes the lead back.
FailoverFigures measure_slow_failover(TargetOptions cluster, const FailoverOptions& options,
                                      const std::function<void(const std::string&)>& say);

}  // namespace gavel::bench
