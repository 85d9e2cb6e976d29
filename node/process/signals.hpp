// The signals that a node heeds.
#pragma once

namespace gavel::node {

/// SIGTERM and SIGINT, to be read from a descriptor. To be made before any thread, so that all of them block these. A
/// terminal that goes (SIGHUP) does not end a node.
class Signals {
 public:
  Signals();
  ~Signals();
  Signals(const Signals&) = delete;
  Signals& operator=(const Signals&) = delete;

  int fd() const { return fd_; }
  /// The next signal that arrived; 0: none.
  int take() const;

 private:
  int fd_ = -1;
};

}  // namespace gavel::node
