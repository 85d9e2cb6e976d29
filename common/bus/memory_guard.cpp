#include "common/bus/memory_guard.hpp"

#include <sys/eventfd.h>
#include <unistd.h>

#include <condition_variable>
#include <csignal>
#include <mutex>
#include <vector>

#include "common/base/check.hpp"

namespace gavel::bus {
namespace {

void guard_memory(const std::stop_token& stop, const std::vector<Listener*>& listeners, int fd) {
  std::mutex mutex;
  std::unique_lock lock(mutex);
  std::condition_variable_any stopped;
  while (!stopped.wait_for(lock, stop, 50ms, [&] { return stop.stop_requested(); }))
    for (Listener* listener : listeners)
      if (listener->check_memory() || listener->has_report()) ::eventfd_write(fd, 1);
}

}  // namespace

MemoryGuard::MemoryGuard(std::span<Listener* const> listeners) : fd_(::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC)) {
  GAVEL_CHECK(fd_ >= 0, "the kernel gives an eventfd");
  // The thread inherits a mask that blocks all signals, which are for the program's own threads.
  sigset_t blocked;
  sigset_t usual;
  ::sigfillset(&blocked);
  ::pthread_sigmask(SIG_BLOCK, &blocked, &usual);
  thread_ = std::jthread(guard_memory, std::vector(listeners.begin(), listeners.end()), fd_);
  ::pthread_sigmask(SIG_SETMASK, &usual, nullptr);
}

MemoryGuard::~MemoryGuard() {
  thread_ = {};
  ::close(fd_);
}

void MemoryGuard::acknowledge() const {
  eventfd_t count = 0;
  ::eventfd_read(fd_, &count);
}

}  // namespace gavel::bus
