#include "common/threads/worker_pool.hpp"

#include <condition_variable>
#include <deque>
#include <mutex>
#include <system_error>
#include <thread>
#include <utility>
#include <vector>

namespace gavel {
namespace {

thread_local std::size_t index_in_pool = 0;

}  // namespace

/// A thread that hangs keeps this alive after the pool is gone.
struct WorkerPool::State {
  void serve(std::size_t index) {
    index_in_pool = index;
    std::unique_lock lock(mutex);
    for (;;) {
      given.wait(lock, [this] { return stop.stop_requested() || !tasks.empty(); });
      if (stop.stop_requested()) return;
      Task task = std::move(tasks.front());
      tasks.pop_front();
      ++busy;
      lock.unlock();
      std::exchange(task, {})(stop.get_token());  // Its captures are also destroyed outside the lock.
      lock.lock();
      --busy;
      finished.notify_one();
    }
  }

  void request_stop() {
    stop.request_stop();
    const std::lock_guard lock(mutex);
    given.notify_all();
  }

  std::stop_source stop;
  std::mutex mutex;  ///< Guards the rest. After a stop, only the pool's owner uses `threads`.
  std::condition_variable given;
  std::condition_variable finished;
  std::deque<Task> tasks;
  std::size_t busy = 0;
  std::vector<std::thread> threads;
};

WorkerPool::WorkerPool(std::size_t max_threads) : max_threads_(max_threads), state_(std::make_shared<State>()) {}

WorkerPool::~WorkerPool() {
  state_->request_stop();
  for (std::thread& thread : state_->threads) thread.join();
}

void WorkerPool::give(Task task) {
  const std::lock_guard lock(state_->mutex);
  prepare_thread();
  state_->tasks.push_back(std::move(task));
}

void WorkerPool::give_first(Task task) {
  const std::lock_guard lock(state_->mutex);
  prepare_thread();
  state_->tasks.push_front(std::move(task));
}

void WorkerPool::stop_within(Duration timeout) {
  state_->request_stop();
  std::unique_lock lock(state_->mutex);
  if (state_->finished.wait_for(lock, timeout, [this] { return state_->busy == 0; })) return;
  for (std::thread& thread : state_->threads) thread.detach();
  state_->threads.clear();
}

std::size_t WorkerPool::thread_index() { return index_in_pool; }

/// Wakes or starts a thread for one more task. Called with the lock held.
void WorkerPool::prepare_thread() {
  state_->given.notify_one();
  const std::size_t started = state_->threads.size();
  if (state_->stop.stop_requested() || started == max_threads_ || started > state_->busy + state_->tasks.size()) return;
  try {
    state_->threads.emplace_back([state = state_, started] { state->serve(started); });
  } catch (const std::system_error&) {
    if (started == 0) throw;
  }
}

}  // namespace gavel
