// Keeps a wrong system clock from becoming the cluster's time. That time never goes back, so one start with a clock
// that is far ahead would date every later invoice and backup in the future.
#pragma once

#include <optional>
#include <string>

#include "node/host/cluster_clock.hpp"
#include "node/host/node_effects.hpp"

namespace gavel::host {

class DateCheck {
 public:
  /// A longer downtime needs a confirmed date.
  static constexpr std::chrono::days kUsualDowntime{30};

  explicit DateCheck(const NodeSetup& setup) : setup_(setup) {}

  /// Whether the node may continue at this time.
  bool accepts(TimePoint now, const ClusterClock::Estimate& estimate);
  /// Logs the start and the end of a wait.
  void run(TimePoint now, bool time_is_known, NodeEffects& effects);
  /// Why the node waits, and what to do. Empty if it does not wait.
  std::string trouble() const;

 private:
  const NodeSetup& setup_;
  ClusterClock::Estimate refused_;
  std::optional<TimePoint> refused_since_;
  bool waits_ = false;
};

}  // namespace gavel::host
