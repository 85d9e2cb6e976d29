// A run has a few rounds of random actions. After each, the jobs finish, staff bill and settle everything, and the
// rules are checked. At the end, staff clear every balance and bill once more.
#include "tests/property/house/run.hpp"

#include "tests/property/house/actions.hpp"
#include "tests/property/house/closing.hpp"
#include "tests/property/house/rules.hpp"

namespace gavel::house {
namespace {

constexpr int kRounds = 3;
constexpr int kActionsPerRound = 32;

/// The actions that a seed favours, so that they often meet on one lot or payment.
std::set<std::string> theme_of(std::uint64_t seed) {
  if (seed % 8 == 0)
    return {"consign",
            "move to the shop",
            "buy",
            "take back an item",
            "restock",
            "settle the shop",
            "correct a seller in the shop"};
  switch (seed % 6) {
    case 0:
      return {"sign up",          "enter details",  "link",       "merge",  "delete",
              "confirm a bidder", "match a seller", "stall jobs", "credit", "unlink"};
    case 1:
      return {"pay by card",    "buy",           "list an item", "refund by bank", "refund to a card", "dispute",
              "lose a dispute", "fail a refund", "credit"};
    case 2:
      return {"consign",        "move to a sale", "move to the shop",
              "recall",         "cancel a sale",  "buy",
              "match a seller", "restore",        "correct a seller in the shop"};
    case 3:
      return {"register at the desk", "sign up", "confirm a bidder", "match a seller", "bill",
              "pay by bank",          "restore"};
    case 4:
      return {"void", "cancel a sale", "credit",      "reduce",   "add a discount",
              "bill", "settle",        "pay by card", "write off"};
    default:
      return {};
  }
}

class Director {
 public:
  /// Each seed omits some actions and favours others, which makes rare sequences likely in some seeds.
  explicit Director(World& world) : world_(world) {
    for (const auto list :
         {people_actions, lot_actions, shop_actions, billing_actions, payment_actions, operator_actions})
      for (Action& action : list()) actions_.push_back(std::move(action));
    if (world.options.draws_bookkeeping)
      for (const auto list : {terms_actions, bank_actions})
        for (Action& action : list()) actions_.push_back(std::move(action));
    if (world.options.draws_corrections)
      for (Action& action : correction_actions()) actions_.push_back(std::move(action));
    if (world.options.draws_bookkeeping && has(world.options.level, Feature::payout_runs))
      for (Action& action : payout_actions()) actions_.push_back(std::move(action));
    if (world.options.draws_bookkeeping && has(world.options.level, Feature::customer_balances))
      for (Action& action : balance_actions()) actions_.push_back(std::move(action));
    if (world.options.draws_payout_risks)
      for (Action& action : payout_risk_actions()) actions_.push_back(std::move(action));
    if (world.options.draws_closings)
      for (Action& action : closing_actions()) actions_.push_back(std::move(action));
    if (world.options.draws_statements && has(world.options.level, Feature::open_bank_lines))
      for (Action& action : statement_actions()) actions_.push_back(std::move(action));
    if (world.options.draws_unusual_payouts)
      for (Action& action : unusual_payout_actions()) actions_.push_back(std::move(action));
    if (world.options.draws_doubts)
      for (Action& action : doubt_actions()) actions_.push_back(std::move(action));
    const std::set<std::string> theme = theme_of(world.options.seed);
    for (const Action& action : actions_) {
      world.saw(action.name, false);
      const bool is_favoured = theme.contains(action.name) || world.random.chance(0.1);
      if (!is_favoured && action.weight < 5 && world.random.chance(0.4)) continue;
      for (int copy = 0; copy < action.weight + (is_favoured ? 8 : 0); ++copy) urn_.push_back(&action);
    }
    const std::size_t copies = urn_.size() / 2;
    for (const std::string& name : world.options.focus) urn_.insert(urn_.end(), copies, &action_named(name));
  }

  void play() {
    for (int times = 0; times < 2; ++times)
      for (const char* name : {"add a record", "add a record", "sign up", "consign", "consign", "register at the desk",
                               "register at the desk", "register online", "back up"})
        perform(action_named(name));
    for (; world_.round <= kRounds; ++world_.round) {
      for (int step = 0; step < kActionsPerRound; ++step) {
        for (int draws = 0; draws < 3; ++draws)
          if (perform(*urn_[world_.random.next() % urn_.size()])) break;
        world_.cluster.turn();
        check_single_offer(world_);
      }
      close_round();
    }
    world_.narrate("-- the banks decide all disputes, and staff clear every balance");
    clear_balances(world_);
    const std::size_t before = checked_;
    const Papers papers = close_round();
    for (std::size_t i = before; i < papers.size(); ++i)
      if (!papers[i].sale.empty()) world_.violated(Rule::billing, "billing again issues " + papers[i].number);
    check_balances(world_, papers);
    count_effects(papers);
  }

 private:
  const Action& action_named(const std::string& name) const {
    const auto found = std::ranges::find(actions_, name, &Action::name);
    if (found == actions_.end()) throw std::logic_error("this run has no action '" + name + "'");
    return *found;
  }

  /// Returns false if there was nothing to act on.
  bool perform(const Action& action) {
    forget_spare_paddles();
    try {
      world_.saw(action.name, action.perform(world_));
      return true;
    } catch (const NoCandidate&) {
      return false;
    }
  }

  /// A merge frees an online paddle in the background, but only if its holder has another paddle in that sale.
  void forget_spare_paddles() {
    if (!has(world_.options.level, Feature::forgiving_guests)) return;
    for (Sale& in : world_.sales)
      for (const auto& [paddle, holder] : std::map(in.facts.paddles)) {
        if (in.book().has_paddle(paddle)) continue;
        in.facts.paddles.erase(paddle);
        const Identity* account = holder->may_be_account_again ? holder->unlinked_account->root() : nullptr;
        const auto is_same_person = [root = holder->root(), account](const auto& other) {
          return other.second->root() == root || other.second->root() == account;
        };
        if (std::ranges::none_of(in.facts.paddles, is_same_person))
          world_.violated(Rule::person, holder->text() + " lost their only paddle in " + in.id());
        holder->changed_paddle = true;
      }
  }

  Papers close_round() {
    world_.narrate("-- all jobs finish");
    world_.come_to_rest();
    for (Sale& in : world_.sales)
      if (!in.is_archived()) bill_and_settle(world_, in);
    settle_shop(world_);
    world_.come_to_rest();
    Papers papers = read_papers(world_);
    check_closed_period(world_);
    check_people(world_, papers);
    if (world_.options.draws_statements) check_bank_account(world_);
    check_objects(world_, papers);
    if (has(world_.options.level, Feature::payout_runs)) check_payouts(world_, papers, true);
    if (world_.options.draws_bookkeeping) check_fixed_terms(world_, papers);
    check_billing(world_, papers, std::exchange(checked_, papers.size()));
    for (auto& [title, object] : world_.objects) object.invoice_may_change = object.settlement_may_change = false;
    world_.narrate("-- checked " + std::to_string(checked_) + " documents");
    return papers;
  }

  /// Some commands only start a job, so their acceptance does not show that anything happened.
  void count_effects(const Papers& papers) {
    for (const Paper& paper : papers) {
      world_.saw("a lot is settled from the shop",
                 paper.is_settlement() && paper.sale.empty() && !paper.lines.front().lot.empty());
      world_.saw("a settlement is corrected", paper.kind == ledger::DocumentKind::settlement_correction);
      for (const ledger::Payment& one : paper.payments) {
        world_.saw("a card pays for a lot", one.method == ledger::Method::service && !paper.sale.empty());
        world_.saw("money returns to a card", one.method == ledger::Method::service && one.amount < 0);
        world_.saw("a payment moves to another document", one.method == ledger::Method::offset && !one.is_write_off());
        world_.saw("proceeds pay an invoice", one.method == ledger::Method::netting);
      }
    }
    for (const ListedLot& listed : world_.lots())
      world_.saw("a moved lot is sold", listed.is(sale::State::sold) && listed.in->id() != listed.object->first_sale);
    for (const Sale& in : world_.sales)
      for (const auto& departure : in.book().record().moves.departures)
        world_.saw("a recalled lot is back", departure.move.state == handover::MoveState::recalled);
    people::AskListedPeople records;
    for (const Identity& one : world_.identities)
      if (one.record != 0) records.people.push_back({one.record});
    for (const auto& one :
         world_.client.ask<people::Question>(ServiceKind::people, records).as<people::People, people::Answer>().people)
      world_.saw("a person is deleted", one.state == people::State::deleted);
  }

  World& world_;
  Actions actions_;
  std::vector<const Action*> urn_;
  std::size_t checked_ = 0;  ///< The number of documents at the end of the last round.
};

}  // namespace

Report run(const Options& options) {
  World world(options);
  try {
    Director(world).play();
  } catch (const std::exception& error) {
    if (const auto* violation = dynamic_cast<const Violation*>(&error)) world.report.broken = violation->rule;
    world.report.failure = error.what();
  }
  if (options.prints_ledger || !world.report.failure.empty()) world.narrate("-- the ledger\n" + print_ledger(world));
  for (const Group& group : world.cluster.groups()) world.report.digests.push_back(group.machine->digest());
  return std::move(world.report);
}

}  // namespace gavel::house
