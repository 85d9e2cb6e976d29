// Both services against the plain reference, from seeds; and each deliberate mistake, which the same comparison finds.
#include <catch2/catch.hpp>

#include "tests/property/seeded_runs.hpp"
#include "tests/property/shop_world.hpp"

namespace gavel::shop {

TEST_CASE("whatever people buy and sell and whoever dies meanwhile, the marketplace does as a plain model does") {
  seeded::require_no_violation<World>(60);
}

TEST_CASE("the comparison finds each deliberate mistake") {
#define X(name, text) seeded::check_finds<World>(Mistake::name, text, 60);
  GAVEL_SHOP_MISTAKES(X)
#undef X
}

}  // namespace gavel::shop
