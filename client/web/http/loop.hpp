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

  /// Until SIGTERM or SIGINT.
  void run();
  /// From any thread.
  void post(Task task);
  /// Each time. The descriptor stays its owner's.
  void when_readable(int fd, Task task);
  void on_signal(int number, Task task);

  struct Asio;
  Asio& asio() { return *asio_; }

 private:
  std::unique_ptr<Asio> asio_;
};

/// Calls nobody once it is gone.
class Timer {
 public:
  Timer(Loop& loop, Task task);
  /// In so long, unless it is set for earlier.
  void within(Duration time);

 private:
  struct State;
  std::shared_ptr<State> state_;
};

}  // namespace gavel::web
