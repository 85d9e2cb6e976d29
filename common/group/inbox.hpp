// The bounded queue through which other threads hand tasks to a host's thread.
#pragma once

#include <cstddef>
#include <deque>
#include <functional>
#include <mutex>
#include <optional>

#include "common/base/result.hpp"

namespace gavel::group {

/// Runs once, on the host's thread. `serving` has an error if the host has stopped or failed in the meantime.
using PostedTask = std::function<void(Result<void> serving)>;

/// Thread-safe.
class TaskInbox {
 public:
  static constexpr std::size_t kCapacity = 4096;

  TaskInbox();
  ~TaskInbox();
  TaskInbox(const TaskInbox&) = delete;
  TaskInbox& operator=(const TaskInbox&) = delete;

  /// Is readable while tasks wait. It is negative if the system had no descriptor.
  int fd() const { return fd_; }
  Result<void> push(PostedTask task);
  /// Returns all waiting tasks.
  std::deque<PostedTask> take();
  /// From now on, push() returns this error.
  void close(const Error& why);

 private:
  const int fd_;
  std::mutex mutex_;
  std::deque<PostedTask> tasks_;
  std::optional<Error> closed_;
};

}  // namespace gavel::group
