// The number of random cases that a test runs.
#pragma once

#include <cstdint>
#include <cstdlib>

namespace gavel {

/// `make test` and CI set GAVEL_FEWER_CASES. `make check` runs all cases.
inline bool runs_fewer_cases() { return std::getenv("GAVEL_FEWER_CASES") != nullptr; }

/// Returns `all`, or a sixth of it in `make test`. Do not use it to limit the search for an injected bug.
inline std::uint64_t random_cases(std::uint64_t all) { return runs_fewer_cases() ? (all + 5) / 6 : all; }

}  // namespace gavel
