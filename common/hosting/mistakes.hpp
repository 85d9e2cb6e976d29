// Bugs that tests inject into the code that serves clients, to prove that the simulator's checkers find them. Only a
// build with GAVEL_MUTANTS contains them.
#pragma once

#include <cstdint>

namespace gavel::hosting {

#define GAVEL_HOSTING_MISTAKES(X)                                                         \
  X(hides_gaps, "a watcher that is behind what the gateway holds is not told of the gap") \
  X(keeps_first_count, "of events that replace each other a gateway keeps the first, and not the last")

enum class Mistake : std::uint8_t {
#define X(name, text) name,
  GAVEL_HOSTING_MISTAKES(X)
#undef X
      none
};

#ifdef GAVEL_MUTANTS
/// The injected bug that is active in this thread.
inline Mistake& active_mistake() {
  static thread_local Mistake active = Mistake::none;
  return active;
}
inline bool broken(Mistake mistake) { return active_mistake() == mistake; }
#else
constexpr bool broken(Mistake /*mistake*/) { return false; }
#endif

}  // namespace gavel::hosting
