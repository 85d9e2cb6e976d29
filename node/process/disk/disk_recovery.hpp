// Decides when a node restarts after a disk error. A failed sync may have dropped its data, so it is never retried.
// Instead, the node recovers its log from the disk as it does after a crash. This object outlives those restarts.
#pragma once

#include <future>
#include <optional>
#include <string>

#include "common/base/time.hpp"
#include "node/process/disk/disk_watch.hpp"

namespace gavel::node {

class DiskRecovery {
 public:
  explicit DiskRecovery(std::string directory) : directory_(std::move(directory)) {}

  /// Remembers which log the node has opened. It restarts only on that one.
  void on_opened();
  /// The disk, or a restart, has failed. Each failure that follows soon after another doubles the delay.
  void on_failure(TimePoint now);
  /// Call this about once a second. Returns true once for each failure, when the delay has passed, the node's files
  /// are in place and a test write has succeeded. It never waits for the disk.
  bool restart_is_due(TimePoint now);

  bool has_restarted() const { return restarted_at_.has_value(); }
  Duration delay() const { return delay_; }
  /// Why the last test failed, or an empty string.
  const std::string& obstacle() const { return obstacle_; }

 private:
  const std::string directory_;
  std::optional<DiskWatch::FileId> mark_;
  Duration delay_{};
  TimePoint test_from_ = kNever;
  std::optional<TimePoint> restarted_at_;
  std::future<std::string> test_;
  std::string obstacle_;
};

}  // namespace gavel::node
