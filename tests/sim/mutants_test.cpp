// Every deliberate mistake of common/order/mistakes.hpp and node/services/mistakes.hpp is caught, and those of
// node/services/sql/mistakes.hpp that touch purchases by a checker, within a
// bounded number of seeds, in the mode, script or drill that is directed at it.
#include <algorithm>
#include <catch2/catch.hpp>

#include "common/hosting/mistakes.hpp"
#include "common/house/sale/mistakes.hpp"
#include "common/order/mistakes.hpp"
#include "node/services/mistakes.hpp"
#include "node/services/sql/mistakes.hpp"
#include "tests/sim/mutant_modes.hpp"
#include "tests/sim/run.hpp"

namespace gavel::sim {
namespace {

constexpr std::uint64_t kControlSeeds = 3;

std::optional<Outcome> first_violation(RunOptions run, std::uint64_t seeds) {
  Statistics statistics;
  for (run.seed = 1; run.seed <= seeds; ++run.seed)
    if (auto outcome = run_seed(run, statistics); !outcome.passed) return outcome;
  return std::nullopt;
}

void passes(const RunOptions& run, std::uint64_t seeds) {
  if (const auto found = first_violation(run, seeds)) FAIL_CHECK("seed " << found->seed << ": " << found->what);
}

template <class Mistake>
void is_caught(Mistake mistake, const std::string& name, Mode usual) {
  const RunOptions run = search_for(name, usual);
  active_mistake<Mistake> = mistake;
  const auto found = first_violation(run, kSearchSeeds);
  active_mistake<Mistake> = Mistake::none;
  REQUIRE(found);
  INFO("seed " << found->seed << ": " << found->what);
  CHECK(found->invariant != Invariant::contract);
  // Other tests run the modes without bugs. A script or a drill has only this control.
  if (!run.mode) passes(run, std::max(found->seed, kControlSeeds));
}
}  // namespace

#define X(name, text) \
  TEST_CASE("a checker fires on " #name ": " text) { is_caught(order::Mistake::name, #name, Mode::mixed); }
GAVEL_MISTAKES(X)
#undef X

#define X(name, text)                                               \
  TEST_CASE("a checker of the cluster fires on " #name ": " text) { \
    is_caught(cluster::Mistake::name, #name, Mode::pool);           \
  }
GAVEL_CLUSTER_MISTAKES(X)
#undef X

#define X(name, text)                                               \
  TEST_CASE("a checker of the cluster fires on " #name ": " text) { \
    is_caught(hosting::Mistake::name, #name, Mode::pool);           \
  }
GAVEL_HOSTING_MISTAKES(X)
#undef X

#define X(name) \
  TEST_CASE("a checker of purchases fires on " #name) { is_caught(shop::Mistake::name, #name, Mode::shop); }
X(oversells)
X(keeps_stock)
X(frees_stock_early)
X(pays_refunded)
X(charges_again)
#undef X

#define X(name) \
  TEST_CASE("a checker of sales fires on " #name) { is_caught(sale::Mistake::name, #name, Mode::sale); }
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

#define X(name, text) \
  TEST_CASE("a checker of lockouts fires on " #name ": " text) { is_caught(sale::Mistake::name, #name, Mode::lockout); }
GAVEL_LOCKOUT_MISTAKES(X)
#undef X

TEST_CASE("the record of bids exposes a false report that nothing happened, and a bid that applies twice") {
  const auto [mistake, finding] = GENERATE(
      table<cluster::Mistake, std::string>({{cluster::Mistake::declines_pending_bids, "reported that nothing happened"},
                                            {cluster::Mistake::expires_pending_bids, "applied one twice"}}));
  RunOptions run = in_drill("cut_off_gateway");
  Statistics statistics;
  bool is_found = false;
  const InjectedBug injected(mistake);
  for (run.seed = 1; run.seed <= kSearchSeeds && !is_found; ++run.seed)
    is_found = run_seed(run, statistics).what.find(finding) != std::string::npos;
  INFO(finding);
  CHECK(is_found);
}

TEST_CASE("no checker fires where no mistake is made") {
  passes(in_mode(Mode::mixed), 20);
  passes(in_mode(Mode::heal), 5);
  passes(in_mode(Mode::sale), 5);
  passes(in_mode(Mode::shop), 5);
  passes(in_drill("time_skip"), kControlSeeds);
}

}  // namespace gavel::sim
