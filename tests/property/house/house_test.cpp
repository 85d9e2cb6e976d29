// The model test of the whole house. See "The whole house" in tests/sim/README.md.
#include <catch2/catch.hpp>
#include <cstdlib>
#include <iostream>
#include <sstream>

#include "common/house/sale/mistakes.hpp"
#include "node/services/sql/mistakes.hpp"
#include "tests/property/house/run.hpp"
#include "tests/random_cases.hpp"

namespace gavel::house {
namespace {

constexpr std::uint64_t kUsualSeeds = 48;
constexpr std::uint64_t kSeedsToFindBug = 100;
using Focus = std::set<std::string>;

std::pair<std::uint64_t, std::uint64_t> chosen_seeds() {
  const char* chosen = std::getenv("GAVEL_HOUSE_SEEDS");
  if (chosen == nullptr) return {1, kUsualSeeds};
  std::istringstream text(chosen);
  std::int64_t first = 0;
  std::int64_t last = 0;
  if (!(text >> first) || text.get() != '.' || text.get() != '.' || !(text >> last) || !text.eof() || first < 0 ||
      last < first)
    FAIL("invalid GAVEL_HOUSE_SEEDS '" << chosen << "': expected a range such as 1..2000");
  return {static_cast<std::uint64_t>(first), static_cast<std::uint64_t>(last)};
}

/// Runs seeds with only one rule's checker, until it reports a violation that contains `symptom`.
/// `focus` names the actions that a rare bug needs, so that many seeds reach it.
Options find_violation(Rule rule, const std::string& symptom, Level level, const Focus& focus = {},
                       bool bookkeeping = false) {
  for (std::uint64_t seed = 1; seed <= kSeedsToFindBug; ++seed) {
    Options options{.seed = seed, .level = level, .only = rule, .focus = focus};
    options.draws_bookkeeping = bookkeeping;
    options.draws_payout_risks = rule == Rule::payout;
    options.draws_closings = rule == Rule::closing;
    options.draws_statements = options.draws_unusual_payouts = rule == Rule::bank || rule == Rule::doubt;
    options.draws_doubts = rule == Rule::doubt;
    const Report report = run(options);
    if (report.broken != rule || report.failure.find(symptom) == std::string::npos) continue;
    SUCCEED("seed " << options.seed << ": " << report.failure);
    return options;
  }
  FAIL_CHECK("no seed reports '" << symptom << "'");
  return {};
}

/// The seed that fails with the bug must pass without it.
template <class Mistake>
void check_catches(Rule rule, Mistake bug, const std::string& symptom, const Focus& focus = {},
                   bool bookkeeping = false) {
  active_mistake<Mistake> = bug;
  const Options failing = find_violation(rule, symptom, kLevel, focus, bookkeeping);
  active_mistake<Mistake> = Mistake::none;
  CHECK(run(failing).failure == "");
}

/// Replays a seed that once found a fault, and returns its story. The story must contain `steps` in order, which
/// proves that the seed still reaches its case. The steps are checked at a fixed level, because a new rule at the
/// current level can send a seed another way. The seed must pass at both levels.
std::string replay_case(Options options, std::initializer_list<std::string_view> steps, Level level = 5) {
  if (level != options.level) CHECK(run(options).failure == "");
  options.level = level;
  options.prints_ledger = true;
  const Report report = run(options);
  CHECK(report.failure == "");
  std::size_t position = 0;
  for (const std::string_view step : steps) {
    position = report.story.find(step, position);
    if (position == std::string::npos)
      FAIL("seed " << options.seed << " no longer reaches '" << step << "'. Find a seed that does. Its story is:\n"
                   << report.story);
    position += step.size();
  }
  return report.story;
}

/// The options with which the main test found the replayed seeds. GAVEL_HOUSE_SEEDS selects its seeds.
Options with_all_actions(std::uint64_t seed) {
  return {.seed = seed,
          .draws_bookkeeping = true,
          .draws_payout_risks = true,
          .draws_closings = true,
          .draws_statements = true};
}

/// The text of one document in the ledger that ends a story. Its lines are indented.
std::string document_in(const std::string& story, const std::string& heading) {
  std::istringstream lines(story.substr(story.find('\n' + heading) + 1));
  std::string text;
  std::getline(lines, text);
  for (std::string line; std::getline(lines, line) && line.starts_with(' ');) text += '\n' + line;
  return text;
}

/// Returns how often each action has succeeded.
std::map<std::string, int> check_seeds(std::uint64_t first, std::uint64_t last) {
  std::map<std::string, int> successes;
  int failures = 0;
  for (std::uint64_t seed = first; seed <= last; ++seed) {
    Options options = with_all_actions(seed);
    options.draws_unusual_payouts = options.draws_doubts = true;
    // Many actions compete for open trades, so this one rarely finds one by chance. Card refunds are rare too.
    if (seed % 24 == 23) options.focus = {"consign", "sell", "pay a cancelled run"};
    if (seed % 24 == 1) options.focus = {"list an item", "buy", "refund to a card", "fail a refund"};
    const Report report = run(options);
    for (const auto& [name, count] : report.successes) successes[name] += count;
    if (seed % 100 == 0) std::cout << "reached seed " << seed << " of " << last << std::endl;
    if (first == last || (!report.failure.empty() && failures == 0)) std::cout << report.story;
    if (report.failure.empty()) continue;
    ++failures;
    std::cout << "GAVEL_HOUSE_SEEDS=" << seed << ".." << seed << " fails: " << report.failure << std::endl;
  }
  REQUIRE(failures == 0);
  return successes;
}

}  // namespace

TEST_CASE("every cent reaches the right person, in a few seeds") { check_seeds(kUsualSeeds + 1, kUsualSeeds + 6); }

TEST_CASE("every cent reaches the right person, whatever staff, visitors and jobs do", "[seeds]") {
  const auto [first, last] = chosen_seeds();
  const auto successes = check_seeds(first, last);
  if (first != 1 || last < kUsualSeeds) return;  // A few seeds need not cover everything.
  for (const auto& [name, count] : successes) {
    INFO(name);
    CHECK(count > 0);
  }
  for (const std::string code : {"payment_repeated", "entry_repeated", "already_imported", "unpaid_lots", "paid_before",
                                 "open_debit", "refund_not_due", "payment_debited", "unusual_amount"}) {
    INFO(code);
    CHECK(successes.contains("the model foresees " + code));
  }
}

TEST_CASE("the model passes a refusal after a deadline, a cheque for a corrected lot, and a restore after a deletion") {
  for (const std::uint64_t seed : {382U, 1068U, 1956U}) check_seeds(seed, seed);
}

TEST_CASE("the consignors of an archived sale are paid after an account is unlinked") {
  replay_case({442}, {"\nBob (account smith) consigns vase 4 to winter", "\nstaff archive, with open balances, winter",
                      "\nBob (account smith) enters details", "\nstaff unlink Bob (account smith)",
                      "\nBob receives 80.03 EUR for winter-S0001"});
}

TEST_CASE("a settlement does not list a recalled lot under its former seller") {
  const std::string story =
      replay_case({212}, {"(account miller) consigns vase 4 to spring", "\nstaff move vase 4 (spring/4) to winter",
                          "\nstaff recall vase 4 (spring/4)", "\nsettlement winter-S0001 to miller (account:miller"});
  const std::string settlement = document_in(story, "settlement winter-S0001");
  CHECK_THAT(settlement, Catch::Contains("unsold 2 vase 2:"));
  CHECK_THAT(settlement, !Catch::Contains("vase 4:"));
}

TEST_CASE("a confirmed name stays with its person through a restore and an unlink") {
  const std::string story = replay_case(
      {1959},
      {"\nstaff confirm the bidder Bob (name miller) of spring as Bob (account jones)", "\nan operator restores spring",
       "\nstaff link Bob (account jones) to person:4", "\nstaff unlink Bob (account jones)",
       "\nstaff charge fee 17 to the buyer Bob (name miller) in spring", "\ninvoice spring-0005 to miller (person:4,"});
  CHECK_THAT(document_in(story, "invoice spring-0005"), Catch::Contains("fee 17:"));
}

TEST_CASE("a merged buyer's fee stays on its invoice when a restore leaves the sale without parties") {
  replay_case({1401}, {"\nDan (account weber) pays winter-R0Z7-0001 by card\n"});
}

TEST_CASE("a late duplicate of an archive request does not let staff cancel the archived sale's settlement") {
  replay_case({.seed = 1105, .draws_bookkeeping = true},
              {"\nstaff archive spring", "\nthe ledger refuses a late duplicate of the request to archive spring",
               "refused: staff credit all of spring-S0005: cannot cancel lines of an archived sale"});
}

TEST_CASE("the cashier deducts a discount that is on another paddle of the buyer") {
  const std::string story = replay_case({.seed = 1266, .draws_bookkeeping = true},
                                        {"\nCleo (account weber) registers for spring at the desk, and has paddle 1",
                                         "\nstaff give a discount to the buyer Cleo (account weber) in spring",
                                         "\nthe cashier bills person:4 (2) in spring",
                                         "\ninvoice spring-0004 to person:4 (2) (person:4, 'Cleo Miller', paddle 3)"});
  CHECK_THAT(document_in(story, "invoice spring-0004"), Catch::Contains("discount for Cleo"));
}

TEST_CASE("staff are alerted when a dispute blocks the refund of an expired purchase") {
  const std::string story =
      replay_case(with_all_actions(448),
                  {"buys vase 1 in purchase-11\nit is ", "\nthe bank reports 'dispute' for purchase-11#1"}, 7);
  CHECK_THAT(story, !Catch::Contains("made purchase-11#1"));
}

TEST_CASE("the cashier checks out a buyer of two paddles after a restore has given their third to someone else") {
  replay_case(
      with_all_actions(579),
      {"\nstaff confirm the bidder Bob (name guest5) of winter as Bob (account Miller)",
       "\nan operator restores winter", "\nCleo (person:1) registers for winter at the desk, and has paddle 3",
       "\nthe cashier bills Miller in winter\nthe cashier bills jones in winter", "\nBob (name jones) pays 118.31 EUR"},
      7);
}

TEST_CASE("the tax status of a paddle that a merge frees reissues no invoice") {
  replay_case(with_all_actions(251),
              {"\nstaff agree on export with the buyer Cleo (account Person:1) in winter",
               "\nstaff merge Cleo (person:6) into person:3"},
              8);
}

TEST_CASE("a reduction returns with its lot after an invoice to the buyer's other paddle") {
  replay_case(with_all_actions(264),
              {"\nstaff take 6.31 EUR off vase 4 on spring-0005", "\nstaff void the high bid on vase 4",
               "\nstaff link Ann (account Person:1) to person:1", "\nan operator restores spring"},
              8);
}

TEST_CASE("a bounce reverses the latest payment, and not the refunded one of the replaced invoice") {
  replay_case(with_all_actions(1669), {"\nstaff credit all of spring-0001", "\nstaff book line 15 as a reversal"}, 8);
}

TEST_CASE("a run ends the same whether or not new leaders start from snapshots") {
  for (std::uint64_t seed = 1; seed <= random_cases(6); ++seed) {
    CAPTURE(seed);
    const Report reloaded = run({.seed = seed, .reloads = true});
    const Report continued = run({.seed = seed, .reloads = false});
    CHECK(reloaded.story == continued.story);
    CHECK((reloaded.digests == continued.digests));
  }
}

TEST_CASE("the rule about people catches its injected bugs") {
  check_catches(Rule::person, sale::Mistake::bills_cancelled_lot, "is wrongly billed");
  check_catches(Rule::person, sale::Mistake::ignores_idempotency_key, "but their documents show",
                {"consign", "sell", "bill", "pay by bank"});
  check_catches(Rule::person, shop::Mistake::ignores_other_refunds, "more than they paid",
                {"list an item", "buy", "credit", "refund by bank", "refund to a card"});
  check_catches(Rule::person, sale::Mistake::trusts_namesakes, " sees ");
  check_catches(Rule::person, sale::Mistake::ignores_merges, "cannot see",
                {"consign", "sell", "bill", "enter details", "add a record", "merge"});
  check_catches(Rule::person, sale::Mistake::ignores_reservations, "is in a bank file", {}, true);
}

TEST_CASE("the rule about people catches a bank line that is booked twice") {
  check_catches(Rule::person, sale::Mistake::forgets_bank_lines, "but their documents show",
                {"sell", "bill", "import a statement", "resend a bank line"}, true);
  check_catches(Rule::person, sale::Mistake::books_outdated_preview, "but their documents show", {}, true);
}

TEST_CASE("the checks of the cashier, reversals and offsets catch their injected bugs") {
  check_catches(Rule::person, sale::Mistake::cashier_misses_sales, "the cashier misses", {}, true);
  check_catches(Rule::person, sale::Mistake::names_span_sales, "pays the debt of", {}, true);
  check_catches(Rule::balance, sale::Mistake::reversal_keeps_offsets, "asks for more than its total", {}, true);
}

TEST_CASE("the rule about objects catches its injected bugs") {
  check_catches(Rule::object, sale::Mistake::moved_lot_stays, "is both");
  check_catches(Rule::object, sale::Mistake::recall_needs_no_reply, "is both");
  check_catches(Rule::object, sale::Mistake::restore_forgets_moves, "is both");
  check_catches(Rule::object, sale::Mistake::shop_keeps_proceeds, "is owed");
}

TEST_CASE("the rule about billing again catches its injected bugs") {
  check_catches(Rule::billing, sale::Mistake::rate_reissues, "nothing about it has changed",
                {"consign", "sell", "bill", "raise a tax rate"});
  check_catches(Rule::billing, sale::Mistake::drops_reductions, "lacks a reduction",
                {"consign", "sell", "bill", "reduce", "agree on export"});
}

TEST_CASE("the rules about terms and chargebacks catch their injected bugs, and the faults of version 1.2.0") {
  const auto check = [](Rule rule, sale::Mistake bug, const std::string& symptom, const Focus& focus) {
    check_catches(rule, bug, symptom, focus, true);
    find_violation(rule, symptom, 4, focus, true);
  };
  check(Rule::billing, sale::Mistake::forgets_tax_rates, "has other tax rates",
        {"consign", "sell", "bill", "raise all tax rates"});
  check(Rule::billing, sale::Mistake::forgets_commission, "has another commission",
        {"consign", "sell", "settle", "set standing terms", "correct a treatment", "enter a result"});
  check(Rule::billing, sale::Mistake::keeps_old_treatment, "keeps the former treatment",
        {"consign", "sell", "settle", "correct a treatment"});
  check(Rule::object, sale::Mistake::ignores_lost_dispute, "after the chargeback",
        {"consign", "sell", "pay out after a chargeback"});
}

TEST_CASE("the rule about payouts catches its injected bugs, and the faults of version 1.3.0") {
  check_catches(Rule::payout, sale::Mistake::counts_credits_as_money, "but the house has only",
                {"consign", "sell", "credit most of a lot"}, true);
  check_catches(Rule::payout, sale::Mistake::forgets_earlier_payouts, "a second time",
                {"consign", "sell", "pay a cancelled run"}, true);
  check_catches(Rule::payout, sale::Mistake::overlooks_reversals, "after its payment bounced",
                {"consign", "sell", "bounce a payment during a run"}, true);
  find_violation(Rule::payout, "after a bank fee", 5, {"consign", "sell", "pay less a bank fee"}, true);
  find_violation(Rule::payout, "loses its payment", 5, {}, true);
  find_violation(Rule::payout, "that the bank paid", 5, {"consign", "sell", "pay a cancelled run"}, true);
}

TEST_CASE("the rule about closed periods catches its injected bugs") {
  check_catches(Rule::closing, sale::Mistake::books_in_closed_period, "a closed period changed");
  check_catches(Rule::closing, sale::Mistake::keeps_closed_dates, "a closed period changed",
                {"sell", "bill", "import a statement"}, true);
}

TEST_CASE("the rule about the bank catches its injected bugs") {
  check_catches(Rule::bank, sale::Mistake::debit_holds_no_lots, "despite a debit",
                {"consign", "sell", "bounce unnoticed"});
  check_catches(Rule::bank, sale::Mistake::links_record_twice, "but the books show",
                {"consign", "sell", "pay out by hand"});
  const Focus cheques{"consign", "sell", "pay out by cheque"};
  check_catches(Rule::bank, shop::Mistake::drops_unmatched_debits, "has no line", cheques);
  check_catches(Rule::bank, shop::Mistake::hides_unmatched_debits, "without a hold or a warning", cheques);
}

TEST_CASE("the rule about doubts catches its injected bugs") {
  const auto check = [](const std::string& code, const Focus& focus) {
    check_catches(Rule::doubt, sale::Mistake::passes_unnamed_doubts, "without naming " + code, focus);
  };
  check("payment_repeated", {"consign", "sell", "bill", "repeat a payment"});
  check("unpaid_lots", {"consign", "sell", "settle", "pay out"});
  check("open_debit", {"consign", "sell", "refund by hand"});
  check_catches(Rule::doubt, sale::Mistake::ignores_idempotency_key, "does not book once",
                {"consign", "sell", "bill", "repeat a write-off"});
}

TEST_CASE("the rule about balances catches its injected bugs") {
  check_catches(Rule::balance, sale::Mistake::loses_credit, "its lines and payments leave");
  check_catches(Rule::balance, sale::Mistake::unbalanced_document, "cannot issue");
}

// Each of these seeds once found a fault. Changing the actions changes what a seed does.
TEST_CASE("the rules hold in rare sequences of restores, merges and chargebacks") {
  for (const std::uint64_t seed : {75U, 165U, 372U, 501U, 533U, 657U, 692U, 839U, 1249U, 1584U}) {
    CAPTURE(seed);
    CHECK(run({.seed = seed, .draws_corrections = false}).failure == "");
  }
}

}  // namespace gavel::house
