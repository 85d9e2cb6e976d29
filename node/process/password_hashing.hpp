// Argon2id on a thread of its own: at the interactive limits a password takes 64 MiB and some 60 ms of a processor, and
// the reactor waits for none of it. The thread begins with the first password. Whoever owns it sleeps on fd(). What is
// under way when it ends is not answered.
#pragma once

#include <mutex>
#include <vector>

#include "common/threads/worker_pool.hpp"
#include "node/host/node_effects.hpp"

namespace gavel::node {

/// What a hash, or a comparison, comes to. Takes as long whether there is something to compare with or not.
host::Hashed hashed(host::HashPassword work);

class PasswordHashing {
 public:
  PasswordHashing();
  PasswordHashing(const PasswordHashing&) = delete;
  PasswordHashing& operator=(const PasswordHashing&) = delete;

  void give(host::HashPassword work);
  /// Readable when there is something to take.
  int fd() const { return done_event_.fd; }
  std::vector<host::Hashed> take();

 private:
  /// Counts what is done. The worker writes to it until it ends.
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
  WorkerPool worker_;  ///< last, so that it ends first
};

}  // namespace gavel::node
