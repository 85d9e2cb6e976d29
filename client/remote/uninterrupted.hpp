// Lets a thread finish a request although the program has been asked to stop.
#pragma once

namespace gavel::cli {

/// While it exists, interrupted() is false on this thread. Other threads are not affected.
class Uninterrupted {
 public:
  Uninterrupted();
  ~Uninterrupted();
  Uninterrupted(const Uninterrupted&) = delete;
  Uninterrupted& operator=(const Uninterrupted&) = delete;
};

}  // namespace gavel::cli
