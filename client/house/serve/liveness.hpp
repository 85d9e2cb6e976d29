// Measures how long a child's own loop has been silent, and how often the child crashes.
#pragma once

#include "client/house/serve/system.hpp"

namespace gavel::serve {

/// Which of a process's threads wait for a disk.
enum class DiskWait : std::uint8_t { none, other_thread, main_thread };
/// `user` is the process's user, if that is not the caller's.
DiskWait disk_wait_of(pid_t pid, const std::optional<User>& user);
/// The kernel function in which a thread sleeps. `task` is its folder in /proc.
std::string wait_channel_of(const fs::path& task, const std::optional<User>& user);

/// Three crashes are a pattern, unless the program has run for ten minutes in between.
class CrashHistory {
 public:
  void add(TimePoint now) {
    count_ = now < forgotten_at_ ? count_ + 1 : 1;
    forgotten_at_ = now + 10min;
  }
  bool is_repeating(TimePoint now) const { return count_ >= 3 && now < forgotten_at_; }

 private:
  std::uint64_t count_ = 0;
  TimePoint forgotten_at_ = kLongAgo;
};

class Liveness {
 public:
  /// Removes the signs of bus::Watchdog from a child's output. Silence counts only after the first one.
  void take_signs(std::string& output);
  /// For a server without a watchdog, a response to an HTTP request is the sign. This does not wait for it.
  void probe(const bus::Address& server, TimePoint now);
  /// Time in which the child waits for a disk does not count, because a restart would not help.
  void advance(TimePoint now, const std::function<DiskWait()>& disk_wait);

  bool is_watched() const { return is_watched_; }
  Duration silence() const { return silence_; }

 private:
  bool is_watched_ = false;
  Duration silence_ = {};
  std::optional<TimePoint> advanced_;
  Descriptor probe_ = Descriptor();
  TimePoint probe_at_ = kLongAgo;
};

}  // namespace gavel::serve
