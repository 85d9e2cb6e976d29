// The threads that work on the file store, and the periodic check of the store. The serving thread only queues tasks
// and collects results, so a store that hangs delays nothing else. The threads start with the first task.
#pragma once

#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/base/time.hpp"
#include "common/threads/worker_pool.hpp"
#include "node/host/file_task.hpp"

namespace gavel::wire {
struct Counter;
}

namespace gavel::files {

class FileService {
 public:
  FileService(Uid node, std::string data_directory, std::string s3_credentials);
  /// Does not wait for a thread that hangs in the store.
  ~FileService();
  FileService(const FileService&) = delete;
  FileService& operator=(const FileService&) = delete;

  /// The gateway bounds the number of tasks in progress.
  void give(host::FileTask task);
  /// Readable when there are results to take.
  int fd() const;
  std::vector<host::FileResult> take();

  /// Call about once a second. Returns a line for the log when problem() begins or ends.
  std::optional<std::string> watch(TimePoint now, const Setting& setting);
  /// Why this node cannot read a store that it should be able to read. Empty if there is no such problem.
  const std::string& problem() const { return problem_; }
  /// Why a write has failed. It lasts until a test write succeeds, so it needs no further upload to end.
  const std::string& write_problem() const { return write_problem_; }
  void add_counters(std::vector<wire::Counter>& counters) const;

 private:
  struct Shared;

  /// Call it with the shared mutex locked.
  void watch_writes(TimePoint now, const Location& location);

  std::shared_ptr<Shared> shared_;
  WorkerPool workers_;

  std::optional<Location> watched_;
  TimePoint check_began_ = kLongAgo;
  bool checking_ = false;
  std::optional<bool> readable_;  ///< Nothing before the first check has ended.
  bool was_readable_ = false;
  std::string problem_;
  std::string write_problem_;
  TimePoint test_write_at_ = kLongAgo;
};

}  // namespace gavel::files
