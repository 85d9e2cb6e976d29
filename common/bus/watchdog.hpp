// Shows a supervisor that a program's main loop still runs. The signs are control bytes on stderr. They are written
// only if GAVEL_WATCHDOG is the ID of the parent process, so a grandchild that inherits the variable writes none.
#pragma once

#include <unistd.h>

#include <cstdlib>
#include <functional>
#include <string>
#include <utility>

#include "common/bus/clock.hpp"

namespace gavel::bus {

class Watchdog {
 public:
  static constexpr char kAlive = '\x11';
  static constexpr char kPaused = '\x13';

  /// Call it on the main loop's thread after start-up. On other threads, feed() and pause() do nothing.
  /// A program that queues its stderr passes the function that does so.
  static void start(std::function<void(char)> enqueue = {}) {
    queue() = std::move(enqueue);
    const char* parent = std::getenv("GAVEL_WATCHDOG");
    if (parent != nullptr && parent == std::to_string(::getppid())) next_sign() = kLongAgo;
  }
  /// Call it at least every few seconds, also while the loop waits for another machine.
  static void feed() {
    if (next_sign() != kNever && steady_now() >= next_sign()) send(kAlive, steady_now() + 1s);
  }
  /// Allows silence until the next feed().
  static void pause() {
    if (next_sign() != kNever) send(kPaused, kLongAgo);
  }

 private:
  static TimePoint& next_sign() {
    thread_local TimePoint at = kNever;
    return at;
  }
  static std::function<void(char)>& queue() {
    thread_local std::function<void(char)> enqueue;
    return enqueue;
  }
  static void send(char sign, TimePoint next) {
    if (queue()) queue()(sign);
    if (queue() || ::write(STDERR_FILENO, &sign, 1) == 1) next_sign() = next;
  }
};

}  // namespace gavel::bus
