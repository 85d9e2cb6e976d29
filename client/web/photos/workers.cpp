#include "client/web/photos/workers.hpp"

#include <utility>

namespace gavel::web {

Workers::~Workers() {
  {
    const std::lock_guard lock(mutex_);
    stopping_ = true;
  }
  changed_.notify_all();
  for (std::thread& thread : threads_) thread.join();
}

void Workers::run(Task work, Task done) {
  const std::lock_guard lock(mutex_);
  jobs_.push_back({std::move(work), std::move(done)});
  if (jobs_.size() > idle_ && threads_.size() < most_threads_) threads_.emplace_back([this] { serve(); });
  changed_.notify_one();
}

void Workers::serve() {
  std::unique_lock lock(mutex_);
  for (;;) {
    ++idle_;
    changed_.wait(lock, [this] { return stopping_ || !jobs_.empty(); });
    --idle_;
    if (stopping_) return;
    Job job = std::move(jobs_.front());
    jobs_.pop_front();
    lock.unlock();
    std::exchange(job.work, {})();
    loop_.post(std::exchange(job.done, {}));
    lock.lock();
  }
}

}  // namespace gavel::web
