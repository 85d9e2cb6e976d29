// Writes the log without waiting for its reader. A pipe, socket or terminal gets a bounded queue and a thread.
// A regular file has no reader to wait for. It is written directly, so a killed node loses none of its lines.
#pragma once

#include <cstddef>
#include <cstdint>
#include <memory>
#include <string>

#include "common/threads/worker_pool.hpp"

namespace gavel {

/// Thread-safe.
class LogOutput {
 public:
  static constexpr std::size_t kQueueBytes = 512U << 10U;

  explicit LogOutput(int fd);
  /// Does not wait for the reader. Call flush() first.
  ~LogOutput();
  LogOutput(const LogOutput&) = delete;
  LogOutput& operator=(const LogOutput&) = delete;

  /// A full queue drops its oldest lines, so it always keeps the error that ends the process.
  void write(std::string text);
  /// Call this before the process ends. Returns false if lines are still queued after a few seconds.
  bool flush();
  bool is_idle() const;
  std::uint64_t dropped_lines() const;

 private:
  struct Queue;

  const int fd_;
  const bool is_file_;
  const std::shared_ptr<Queue> queue_;  ///< A blocked thread keeps it alive.
  WorkerPool writer_;
};

}  // namespace gavel
