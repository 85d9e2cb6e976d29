// Every deliberate mistake of common/order/mistakes.hpp and node/services/mistakes.hpp is caught, and those of
// node/services/sql/mistakes.hpp that touch purchases by a checker, within a
// bounded number of seeds, in the mode that is directed at it.
#include <catch2/catch.hpp>

#include "common/order/mistakes.hpp"
#include "common/sale/mistakes.hpp"
#include "node/services/mistakes.hpp"
#include "node/services/sql/mistakes.hpp"
#include "tests/sim/mutant_modes.hpp"
#include "tests/sim/run.hpp"

namespace gavel::sim {
namespace {

/// Makes runs until one is violated; nothing if none is.
std::optional<Outcome> first_violation(const MutantMode& directed) {
  Statistics statistics;
  for (std::uint64_t i = 0; i < directed.seeds; ++i) {
    RunOptions run;
    run.seed = directed.first + i;
    run.mode = directed.mode;
    run.policy = directed.policy;
    auto outcome = run_seed(run, statistics);
    if (!outcome.passed) return outcome;
  }
  return std::nullopt;
}

/// The same with the mistake.
template <class Mistake>
std::optional<Outcome> first_violation(Mistake& active, Mistake mistake, const MutantMode& directed) {
  active = mistake;
  auto found = first_violation(directed);
  active = Mistake::none;
  return found;
}

void is_caught(const std::optional<Outcome>& found) {
  REQUIRE(found);
  INFO("seed " << found->seed << ": " << found->what);
  CHECK(found->invariant != Invariant::contract);
}
}  // namespace

#define X(name, text)                                                                              \
  TEST_CASE("a checker fires on " #name ": " text) {                                               \
    is_caught(first_violation(order::active_mistake(), order::Mistake::name, mutant_mode(#name))); \
  }
GAVEL_MISTAKES(X)
#undef X

#define X(name, text)                                                                                          \
  TEST_CASE("a checker of the cluster fires on " #name ": " text) {                                            \
    is_caught(first_violation(cluster::active_mistake(), cluster::Mistake::name, cluster_mutant_mode(#name))); \
  }
GAVEL_CLUSTER_MISTAKES(X)
#undef X

#define X(name)                                                                                          \
  TEST_CASE("a checker of purchases fires on " #name) {                                                  \
    is_caught(first_violation(shop::active_mistake(), shop::Mistake::name, cluster_mutant_mode(#name))); \
  }
X(oversells)
X(keeps_stock)
X(frees_stock_early)
X(pays_refunded)
X(charges_again)
#undef X

#define X(name)                                                                                       \
  TEST_CASE("a checker of sales fires on " #name) {                                                   \
    is_caught(first_violation(sale::active_mistake(), sale::Mistake::name, sale_mutant_mode(#name))); \
  }
X(later_of_equals)
X(forgets_reserve)
X(keeps_voided)
X(first_sealed_counts)
X(never_credits)
X(rewrites_invoices)
X(charges_twice)
X(repeats_requests)
X(misses_corrections)
X(loses_credit)
X(skips_numbers)
X(needs_no_receipt)
X(outage_costs_time)
#undef X

TEST_CASE("no checker fires where no mistake is made") {
  CHECK_FALSE(first_violation({Mode::mixed, 1, 20}));
  CHECK_FALSE(first_violation({Mode::heal, 1, 5}));
  CHECK_FALSE(first_violation({Mode::sale, 100, 5}));  // in 102 time skips while a node asks for it
  CHECK_FALSE(first_violation({Mode::shop, 1, 5}));
}

}  // namespace gavel::sim
