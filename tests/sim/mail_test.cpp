// The mode `mail`: every due message is delivered under all faults, and the checker finds a queue that loses one.
#include <catch2/catch.hpp>

#include "node/services/mistakes.hpp"
#include "tests/sim/run.hpp"

namespace gavel::sim {
namespace {

std::optional<Outcome> first_mail_violation(cluster::Mistake mistake, std::uint64_t seeds) {
  const InjectedBug injected(mistake);
  Statistics statistics;
  std::optional<Outcome> found;
  for (std::uint64_t seed = 1; seed <= seeds && !found; ++seed) {
    RunOptions run;
    run.seed = seed;
    run.mode = Mode::mail;
    if (auto outcome = run_seed(run, statistics); !outcome.passed) found = std::move(outcome);
  }
  return found;
}

const char* symptom_of(cluster::Mistake mistake) {
  return mistake == cluster::Mistake::mail_hurries_wins ? "within ten minutes" : "was not delivered";
}

}  // namespace

TEST_CASE("every due message is delivered although nodes, adapters and the SMTP server fail") {
  const auto found = first_mail_violation(cluster::Mistake::none, 12);
  INFO((found ? "seed " + std::to_string(found->seed) + ": " + found->what : ""));
  CHECK_FALSE(found.has_value());
}

#define X(name, text)                                                             \
  TEST_CASE("the checker of e-mail fires on " #name ": " text) {                  \
    const auto found = first_mail_violation(cluster::Mistake::name, 20);          \
    REQUIRE(found);                                                               \
    INFO("seed " << found->seed);                                                 \
    CHECK_THAT(found->what, Catch::Contains(symptom_of(cluster::Mistake::name))); \
  }
GAVEL_MAIL_MISTAKES(X)
#undef X

}  // namespace gavel::sim
