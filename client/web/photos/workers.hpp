// Connects a worker pool to the server's event loop.
#pragma once

#include <utility>

#include "client/web/http/loop.hpp"
#include "common/threads/worker_pool.hpp"

namespace gavel::web {

class Workers {
 public:
  Workers(Loop& loop, std::size_t threads) : loop_(loop), pool_(threads) {}

  /// Calls `work` on a worker thread, and then `done` on the serving thread, which also destroys `done`.
  void run(Task work, Task done) {
    pool_.give([this, first = std::move(work), then = std::move(done)](const std::stop_token& /*stop*/) mutable {
      std::exchange(first, {})();
      loop_.post(std::exchange(then, {}));
    });
  }

 private:
  Loop& loop_;
  WorkerPool pool_;
};

}  // namespace gavel::web
