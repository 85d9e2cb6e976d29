// Both services against the plain reference, from seeds; and each deliberate mistake, which the same comparison finds.
#include <catch2/catch.hpp>
#include <optional>

#include "tests/property/shop_world.hpp"
#include "tests/random_cases.hpp"

namespace gavel::shop {
namespace {

constexpr std::size_t kSteps = 160;

/// What differed in the play of a seed; nothing if all was well.
std::optional<std::string> difference(std::uint64_t seed) {
  try {
    World(seed).play(kSteps);
    return {};
  } catch (const Difference& difference) {
    return difference.what();
  }
}

struct Made {
  Mistake mistake;
  const char* name;
  const char* text;
};

}  // namespace

TEST_CASE("whatever people buy and sell and whoever dies meanwhile, the marketplace does as a plain model does") {
  for (std::uint64_t seed = 1; seed <= random_cases(60); ++seed) {
    const auto found = difference(seed);
    INFO("seed " << seed << ": " << found.value_or(""));
    REQUIRE_FALSE(found.has_value());
  }
}

TEST_CASE("the comparison finds each deliberate mistake") {
#define X(name, text) Made{Mistake::name, #name, text},
  for (const auto& [mistake, name, text] : {GAVEL_SHOP_MISTAKES(X)}) {
#undef X
    active_mistake() = mistake;
    std::uint64_t seed = 1;
    while (seed <= 60 && !difference(seed)) ++seed;
    active_mistake() = Mistake::none;
    INFO(name << ": " << text);
    CHECK(seed <= 60);
  }
}

}  // namespace gavel::shop
