// Bugs that tests inject into the code that serves clients, to prove that the simulator's checkers find them. Only a
// build with GAVEL_MUTANTS contains them.
#pragma once

#include <cstdint>

#include "common/base/injected_bugs.hpp"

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

using gavel::broken;

}  // namespace gavel::hosting
