// The one thread on which visitors are served. Asio stays behind this header, so that it is compiled once.
#pragma once

#include <functional>
#include <memory>

#include "common/base/time.hpp"

namespace gavel::web {

using Task = std::function<void()>;

class Loop {
 public:
  Loop();
  ~Loop();

  /// Runs until SIGTERM or SIGINT.
  void run();
  /// Safe to call from any thread.
  void post(Task task);
  /// Runs the task whenever the descriptor becomes readable. The caller keeps ownership of the descriptor.
  void when_readable(int fd, Task task);
  void on_signal(int number, Task task);

  struct Asio;
  Asio& asio() { return *asio_; }

 private:
  std::unique_ptr<Asio> asio_;
};

/// Destroying a timer cancels its task.
class Timer {
 public:
  Timer(Loop& loop, Task task);
  /// Schedules the task after this delay, unless it is already due earlier.
  void within(Duration time);

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace gavel::web
