// Runs a model from seeds, with and without injected bugs.
#pragma once

#include <catch2/catch.hpp>
#include <string>

#include "common/base/injected_bugs.hpp"
#include "tests/random_cases.hpp"

namespace gavel::seeded {

/// Ends a run. It is not a std::exception, so that the code under test cannot catch it.
struct Violation {
  std::string text;
};

inline void expect(bool holds, const std::string& text) {
  if (!holds) throw Violation{text};
}

/// Empty if the seed keeps every invariant.
template <class World>
std::string violation_in(std::uint64_t seed) {
  try {
    World(seed).play();
    return {};
  } catch (const Violation& violation) {
    return violation.text;
  }
}

template <class World>
void require_no_violation(std::uint64_t seeds) {
  for (std::uint64_t seed = 1; seed <= random_cases(seeds); ++seed) {
    CAPTURE(seed);
    REQUIRE(violation_in<World>(seed) == "");
  }
}

/// Checks that a seed finds the bug. The search starts at `first`, and wraps around.
template <class World>
void check_finds(auto mistake, const char* text, std::uint64_t seeds, std::uint64_t first = 1) {
  const InjectedBug injected(mistake);
  std::uint64_t tried = 0;
  while (tried < seeds && violation_in<World>((first - 1 + tried) % seeds + 1).empty()) ++tried;
  INFO(text);
  CHECK(tried < seeds);
}

}  // namespace gavel::seeded
