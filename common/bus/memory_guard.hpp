// The thread that enforces the memory limits of bound sockets (Listener::check_memory). The event loop cannot do that,
// because ZeroMQ continues to read at up to 1 GB a second while the loop is busy. Private to common/bus.
#pragma once

#include <span>
#include <thread>

#include "common/bus/listener.hpp"

namespace gavel::bus {

class MemoryGuard {
 public:
  /// The listeners' sockets are bound already, and outlive this.
  explicit MemoryGuard(std::span<Listener* const> listeners);
  ~MemoryGuard();
  MemoryGuard(const MemoryGuard&) = delete;
  MemoryGuard& operator=(const MemoryGuard&) = delete;

  /// Readable until acknowledge() if a listener may have messages or departures that its own descriptors do not signal.
  int fd() const { return fd_; }
  void acknowledge() const;

 private:
  int fd_;
  std::jthread thread_;
};

}  // namespace gavel::bus
