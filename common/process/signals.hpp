// The signals that a server heeds.
#pragma once

namespace gavel {

class Logger;

/// SIGTERM, SIGINT, SIGUSR1 and SIGUSR2, to be read from a descriptor. To be made before any thread, so that all of
/// them block these. A terminal that goes (SIGHUP) does not end a server.
class Signals {
 public:
  Signals();
  ~Signals();
  Signals(const Signals&) = delete;
  Signals& operator=(const Signals&) = delete;

  int fd() const { return fd_; }
  /// Reads one signal, and returns it if it stops the node. Otherwise logs that it is ignored, and returns 0.
  int take(Logger& log) const;

 private:
  int fd_ = -1;
};

}  // namespace gavel
