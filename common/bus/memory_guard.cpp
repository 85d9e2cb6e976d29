#include "common/bus/memory_guard.hpp"

#include <sys/eventfd.h>
#include <unistd.h>

#include <condition_variable>
#include <csignal>
#include <mutex>
#include <vector>

#include "common/base/check.hpp"

namespace gavel::bus {

MemoryGuard::MemoryGuard(std::span<Listener* const> listeners) : fd_(::eventfd(0, EFD_NONBLOCK | EFD_CLOEXEC)) {
  GAVEL_CHECK(fd_ >= 0, "the kernel gives an eventfd");
  thread_ =
      std::jthread([fd = fd_, all = std::vector(listeners.begin(), listeners.end())](const std::stop_token& stop) {
        sigset_t signals;  // They are for the program's own threads.
        ::sigfillset(&signals);
        ::pthread_sigmask(SIG_BLOCK, &signals, nullptr);
        std::mutex mutex;
        std::unique_lock lock(mutex);
        std::condition_variable_any stopped;
        while (!stopped.wait_for(lock, stop, 50ms, [&] { return stop.stop_requested(); }))
          for (Listener* listener : all)
            if (listener->check_memory()) ::eventfd_write(fd, 1);
      });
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
