// Lets a program stop an import that is still reading or planning, which can take many seconds.
#pragma once

#include <functional>
#include <utility>

namespace gavel::sheet {

/// While it exists, stop_if_cancelled() calls `check` on this thread. `check` cancels by throwing, because the readers
/// take an error for a reason to try another layout or encoding.
class CancellationScope {
 public:
  explicit CancellationScope(std::function<void()> check)
      : check_(std::move(check)), outer_(std::exchange(current, this)) {}
  ~CancellationScope() { current = outer_; }
  CancellationScope(const CancellationScope&) = delete;
  CancellationScope& operator=(const CancellationScope&) = delete;

  static void check() {
    if (current != nullptr) current->check_();
  }

 private:
  static inline thread_local const CancellationScope* current = nullptr;
  std::function<void()> check_;
  const CancellationScope* outer_;
};

/// Call it in each long loop, but never in the callback of a C library.
inline void stop_if_cancelled() { CancellationScope::check(); }

}  // namespace gavel::sheet
