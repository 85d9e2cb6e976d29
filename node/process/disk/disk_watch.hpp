// Detects a disk that is slow, hangs or rejects writes, and a data directory that was deleted or replaced while the
// node runs. It works on its own threads, because a frozen disk can also block the node's main thread.
#pragma once

#include <condition_variable>
#include <cstdint>
#include <mutex>
#include <optional>
#include <string>
#include <thread>
#include <vector>

#include "common/base/time.hpp"
#include "common/wire/alarm.hpp"
#include "node/process/disk/sync_times.hpp"

namespace gavel::node {

class Log;

/// Whether the file system reports this much free space, and some free inodes.
bool disk_has_room(const std::string& path, std::uint64_t bytes);

class DiskWatch {
 public:
  struct FileId {
    std::uint64_t device = 0;
    std::uint64_t inode = 0;
    bool operator==(const FileId&) const = default;
  };
  /// Identifies the log in a data directory by its mark file.
  static std::optional<FileId> mark_of(const std::string& directory);
  /// The path that is gone or has been replaced since mark_of() returned `mark`, or an empty string.
  static std::string missing_path(const std::string& directory, std::optional<FileId> mark);

  /// `directory` is the data directory. Its log must be open.
  DiskWatch(std::string directory, Log& log, Duration sync_delay);
  /// Does not wait for a disk that hangs.
  ~DiskWatch();
  DiskWatch(const DiskWatch&) = delete;
  DiskWatch& operator=(const DiskWatch&) = delete;

  /// Call this about once a second, with the number of syncs that the log has completed and whether writes are pending.
  void on_log_progress(TimePoint now, std::uint64_t syncs, bool pending);
  /// Records the duration of one of the log's syncs. While the log is idle, test writes take their place.
  void on_sync(TimePoint now, Duration took);
  /// The injected fault that delays the log's syncs. It is added to the duration of each test write.
  void set_sync_delay(Duration delay);
  /// Returns the disk's sync time if it is slow, and otherwise 0.
  Duration slow_sync_time() const;
  /// Appends the problems that can end without a restart.
  void add_alarms(std::vector<wire::Alarm>& alarms) const;
  /// Set once the node's files are gone. Nothing that the node writes from then on survives a restart.
  std::optional<wire::Alarm> loss() const;

 private:
  struct Outcome {
    std::string missing = {};  ///< The path that is gone.
    bool wrote = false;        ///< A test write was attempted.
    int write_error = 0;
    Duration write_time = {};
  };

  static Outcome probe(const std::string& directory, std::optional<FileId> mark, bool write);
  void run();
  std::optional<wire::Alarm> problem() const;

  const std::string directory_;
  Log& log_;
  /// The log keeps its mark file open, so no other file can get this ID.
  const std::optional<FileId> mark_;

  mutable std::mutex mutex_;  // Guards the members below.
  std::condition_variable wake_;
  bool stopping_ = false;
  std::uint64_t syncs_ = 0;
  bool log_pending_ = false;
  TimePoint log_seen_at_{};
  Duration log_waited_{};    ///< How long the log's pending writes have made no progress.
  Duration probe_waited_{};  ///< How long the current probe has been running.
  int write_error_ = 0;
  std::string missing_;
  SyncTimes sync_times_;
  Duration sync_delay_;

  std::thread thread_;
};

}  // namespace gavel::node
