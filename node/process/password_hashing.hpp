// Runs Argon2id on a worker thread, so that the event loop never waits for it. At the interactive limits, a password
// needs 64 MiB and about 60 ms of CPU time. The thread starts with the first password, and the owner polls fd() for
// results. The destructor drops pending work.
#pragma once

#include <mutex>
#include <vector>

#include "common/threads/worker_pool.hpp"
#include "node/host/node_effects.hpp"

namespace gavel::node {

/// Hashes or verifies a password. It takes equally long without a stored hash, so timing does not reveal unknown
/// accounts.
host::Hashed hashed(host::HashPassword work);

class PasswordHashing {
 public:
  PasswordHashing();
  PasswordHashing(const PasswordHashing&) = delete;
  PasswordHashing& operator=(const PasswordHashing&) = delete;

  void give(host::HashPassword work);
  /// Readable when take() has results.
  int fd() const { return done_event_.fd; }
  std::vector<host::Hashed> take();

 private:
  /// Signals finished work. It must outlive the worker, which writes to it.
  struct EventDescriptor {
    EventDescriptor();
    ~EventDescriptor();
    EventDescriptor(const EventDescriptor&) = delete;
    EventDescriptor& operator=(const EventDescriptor&) = delete;
    const int fd;
  };

  void deliver(host::Hashed result);

  EventDescriptor done_event_;
  std::mutex mutex_;
  std::vector<host::Hashed> done_;
  WorkerPool worker_;  ///< Declared last, so that it stops before the other members are destroyed.
};

}  // namespace gavel::node
