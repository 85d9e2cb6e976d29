// The switch for the injected bugs that each mistakes.hpp lists. Only a build with GAVEL_MUTANTS contains them.
#pragma once

#include <utility>

namespace gavel {

#ifdef GAVEL_MUTANTS
/// The bug of this list that is active in this thread.
template <class Mistake>
inline thread_local Mistake active_mistake = Mistake::none;

template <class Mistake>
bool broken(Mistake mistake) {
  return active_mistake<Mistake> == mistake;
}

/// Activates a bug until the end of the scope.
template <class Mistake>
class InjectedBug {
 public:
  explicit InjectedBug(Mistake mistake) : before_(std::exchange(active_mistake<Mistake>, mistake)) {}
  ~InjectedBug() { active_mistake<Mistake> = before_; }

 private:
  Mistake before_;
};
#else
constexpr bool broken(auto /*mistake*/) { return false; }
#endif

}  // namespace gavel
