#include <array>
#include <catch2/catch.hpp>
#include <future>
#include <latch>
#include <thread>

#include "common/threads/worker_pool.hpp"

namespace gavel {

TEST_CASE("a pool with one thread runs its tasks in order, and an urgent task first") {
  std::latch started(1);
  std::latch queued(1);
  std::latch done(3);
  std::string order;
  const auto append = [&](char letter) {
    return [&, letter](const std::stop_token&) {
      order += letter;
      done.count_down();
    };
  };
  WorkerPool pool;
  pool.give([&](const std::stop_token&) {
    started.count_down();
    queued.wait();
  });
  started.wait();
  pool.give(append('b'));
  pool.give(append('c'));
  pool.give_first(append('a'));
  queued.count_down();
  done.wait();
  REQUIRE(done.try_wait());  // wait() can synchronize inside libstdc++, which ThreadSanitizer does not see.
  CHECK(order == "abc");
}

TEST_CASE("a pool runs one task on each thread, and its end stops them and drops the waiting tasks") {
  std::array<int, 3> finished{};
  std::latch started(3);
  {
    WorkerPool pool(3);
    for (int i = 0; i < 5; ++i)
      pool.give([&](const std::stop_token& stop) {
        started.count_down();
        while (!stop.stop_requested()) std::this_thread::yield();
        ++finished.at(WorkerPool::thread_index());
      });
    started.wait();
  }
  CHECK(finished == std::array{1, 1, 1});
}

TEST_CASE("a task that hangs can outlive its pool") {
  struct Steps {
    std::latch started{1};
    std::latch pool_gone{1};
    std::promise<bool> stopped;
  };
  const auto steps = std::make_shared<Steps>();
  auto stopped = steps->stopped.get_future();
  {
    WorkerPool pool;
    pool.give([steps](const std::stop_token& stop) {
      steps->started.count_down();
      steps->pool_gone.wait();
      steps->stopped.set_value(stop.stop_requested());
    });
    steps->started.wait();
    pool.stop_within(1ms);
  }
  steps->pool_gone.count_down();
  CHECK(stopped.get());
}

}  // namespace gavel
