// Threads for work that blocks, so that the serving thread never waits for it.
#pragma once

#include <cstddef>
#include <functional>
#include <memory>
#include <stop_token>

#include "common/base/time.hpp"

namespace gavel {

/// Tasks start in order, and threads start when there is work for them. Callers bound the queue.
/// Declare a pool after the members that its tasks use, so that it stops first.
class WorkerPool {
 public:
  /// A long task checks its token regularly.
  using Task = std::move_only_function<void(const std::stop_token&)>;

  WorkerPool() : WorkerPool(1) {}
  explicit WorkerPool(std::size_t max_threads);
  /// Waits for the running tasks, and drops the others.
  ~WorkerPool();
  WorkerPool(const WorkerPool&) = delete;
  WorkerPool& operator=(const WorkerPool&) = delete;

  /// Throws std::system_error and drops the task if the pool has no thread and cannot start one.
  void give(Task task);
  /// As give(), but the task starts before those that wait.
  void give_first(Task task);
  /// Stops the pool. Tasks that still run after `timeout` outlive it, so they must own everything that they use.
  void stop_within(Duration timeout);

  /// Inside a task, the number of its thread, below `max_threads`. Use it to keep a connection for each thread.
  static std::size_t thread_index();

 private:
  struct State;
  void prepare_thread();

  std::size_t max_threads_;
  std::shared_ptr<State> state_;
};

}  // namespace gavel
