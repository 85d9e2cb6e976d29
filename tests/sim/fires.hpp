// Tests a checker with a history that was broken by hand.
#pragma once

#include <catch2/catch.hpp>

#include "tests/sim/checkers/violation.hpp"

namespace gavel::sim {

/// Requires that the action violates this invariant, and no other.
template <class Action>
void fires(Invariant invariant, Action action) {
  try {
    action();
  } catch (const Violation& violation) {
    INFO(violation.what());
    CHECK(violation.invariant == invariant);
    CHECK(describe(violation).contains(name_of(invariant)));
    return;
  }
  FAIL("nothing fired, and " << name_of(invariant) << " should have");
}

}  // namespace gavel::sim
