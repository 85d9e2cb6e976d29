// Threads for work that blocks, so that the serving thread never waits for it.
#pragma once

#include <condition_variable>
#include <deque>
#include <mutex>
#include <thread>
#include <vector>

#include "client/web/http/loop.hpp"

namespace gavel::web {

/// Callers bound the queue. Threads start when there is work for them.
class Workers {
 public:
  Workers(Loop& loop, std::size_t threads) : loop_(loop), most_threads_(threads) {}
  Workers(const Workers&) = delete;
  Workers& operator=(const Workers&) = delete;
  ~Workers();

  /// Calls `work` on a worker thread, and then `done` on the serving thread, which also destroys `done`.
  void run(Task work, Task done);

 private:
  struct Job {
    Task work;
    Task done;
  };
  void serve();

  Loop& loop_;
  const std::size_t most_threads_;
  std::mutex mutex_;
  std::condition_variable changed_;
  std::deque<Job> jobs_;
  std::size_t idle_ = 0;
  bool stopping_ = false;
  std::vector<std::thread> threads_;
};

}  // namespace gavel::web
