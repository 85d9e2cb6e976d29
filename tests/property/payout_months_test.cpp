// Three months of payouts by hand, advances, cheques and wages. The test keeps its own record of whom the bank has
// paid. Its staff are careless: they often dismiss all that fits nothing, and try each run before they finish any line.
// Fees, reissues and partial payouts change the balances after the bank has paid.
#include "common/base/random.hpp"
#include "tests/random_cases.hpp"
#include "tests/unit/node/ledger/bank_room.hpp"

namespace gavel::sale::payout_months_test {
namespace {

struct Consignor {
  std::string name;
  std::vector<std::string> printed;  ///< What banks make of the name.
  Amount earned = 0;
  Amount received = 0;
  Amount excused = 0;  ///< The advances that staff have dismissed.
};

struct Debit {
  Amount euros = 0;
  people::PersonId payee = 0;  ///< 0 for wages, rent and fees.
  bool is_advance = false;
  std::string row = {};
  std::uint64_t line = 0;
  bool is_finished = false;
};

struct Tally {
  std::size_t settlements = 0;
  std::size_t paid_by_hand = 0;
  std::size_t held_falsely = 0;
  std::size_t refused_runs = 0;
  std::size_t advances_of_other_amounts = 0;
  std::size_t caught_after_dismissal = 0;
};

class Months : StatementRoom {
 public:
  Months(std::uint64_t seed, Tally& tally) : random_(seed), tally_(tally) {
    // At this level, a debit that fits only an amount holds the settlements that have it, and does not stop the run.
    if (seed % 2 == 0) level = level_of(Feature::explained_debits);
    // Staff pay parts in cash whatever the bank shows, and charge the same fee again.
    intended = {"unpaid_lots", "open_debit", "dismissed_debit", "entry_repeated"};
    for (const Consignor& one : people_) add_person(one.name);
    buyer_ = "person:" + std::to_string(add_person("Mei Abel"));
  }

  void close_month() {
    const WallTime opened = now;
    std::map<people::PersonId, Amount> proceeds;
    for (people::PersonId id = 1; id <= people_.size(); ++id) {
      if (random_.chance(0.2)) continue;
      // There is no commission, so the amounts are round, and some equal each other or the rent.
      proceeds[id] = 50 * random_.between(4, 60);
      consignors[id].name = person_at(id).name;
      if (random_.chance(0.2)) pay_by_hand(id, 50 * random_.between(1, 3), true);
    }
    end_week();
    sell_lots(proceeds);
    for (const bool is_settled : {false, true}) {
      if (is_settled) tally_.settlements += settle(proceeds.size());
      for (const auto& [id, euros] : proceeds)
        if (const Amount rest = person_at(id).earned - person_at(id).received; rest == euros && random_.chance(0.2))
          pay_by_hand(id, euros, false);
        else if (rest == euros && is_settled && random_.chance(0.2))
          pay_by_hand(id, 50 * random_.between(1, euros / 50 - 1), true);
      end_week();
    }
    change_balances();
    pass(std::chrono::days(7));
    pay_consignors(opened);
  }

 private:
  Consignor& person_at(people::PersonId id) { return people_.at(id - 1); }

  void add_debit(Debit debit, const std::string& name) {
    debit.row = today() + ",-" + std::to_string(debit.euros) + ".00," + name + ",Ref " +
                std::to_string(1'000 + debits_.size()) + '\n';
    debits_.push_back(std::move(debit));
  }

  void pay_by_hand(people::PersonId id, Amount euros, bool is_advance) {
    Consignor& payee = person_at(id);
    payee.received += euros;
    ++tally_.paid_by_hand;
    const std::size_t form = random_.next() % (payee.printed.size() + 1);
    add_debit({.euros = euros, .payee = id, .is_advance = is_advance},
              form == payee.printed.size() ? "" : payee.printed[form]);
  }

  void sell_lots(const std::map<people::PersonId, Amount>& proceeds) {
    must(Register{.bidder = buyer_, .person = people::id_in(buyer_)});
    for (const auto& [id, euros] : proceeds) {
      LotTerms lot = lot_from(std::to_string(++lots_), euros);
      lot.seller = "person:" + std::to_string(id);
      must(PutLot{lot, {}});
      done(Schedule{now, now + std::chrono::minutes(10), {}});
      REQUIRE(bid(lot.number, buyer_, euros).verdict == Verdict::accepted);
      person_at(id).earned += euros;
    }
    pass(std::chrono::hours(1));
  }

  std::size_t settle(std::size_t count) {
    done(IssueInvoices{});
    done(IssueSettlements{});
    REQUIRE(due().size() == count);
    return count;
  }

  void add_extra(people::PersonId id, ledger::LineKind kind) {
    in_office(ledger::AddExtra{
        {.sale = "winter", .party = {id, "person:" + std::to_string(id)}, .kind = kind, .amount = 2'500}});
  }

  void change_balances() {
    for (const payouts::DueSettlement& one : due()) {
      if (random_.chance(0.2)) {
        add_extra(one.person, ledger::LineKind::fee);
        charged_.push_back(one.person);
      }
      if (random_.chance(0.2)) in_office(ledger::CorrectDocument{one.number, {}, 0, "address"});
    }
    done(IssueSettlements{});
    for (const payouts::DueSettlement& one : due()) {
      if (!random_.chance(0.2)) continue;
      REQUIRE(submit<ledger::Command>(ledger::RecordPayment{
                  .document = one.number, .amount = 1'300, .method = ledger::Method::cash, .reference = "till"}) == "");
      paid_in_part_.push_back(one.number);
    }
  }

  /// Afterwards, each consignor is owed the hammer prices again, so the month can end without a debt.
  void undo_changes() {
    for (const std::string& number : std::exchange(paid_in_part_, {}))
      REQUIRE(submit<ledger::TransferCommand>(ledger::ReverseTransfer{.document = number, .reference = "till"}) == "");
    for (const people::PersonId id : std::exchange(charged_, {})) add_extra(id, ledger::LineKind::discount);
    done(IssueSettlements{});
  }

  void end_week() {
    add_debit({.euros = 50 * random_.between(20, 60) + 7}, "Paul Porter");
    add_debit({.euros = random_.chance(0.3) ? 1'900 : random_.between(5, 9)}, "Quay Estates");
    pass(std::chrono::days(7));
    std::string csv = "Date,Amount,Name,Text\n";
    const std::size_t run_count = run_rows_.size();
    for (const std::string& row : std::exchange(run_rows_, {})) csv += row;
    const std::size_t first = std::exchange(imported_, debits_.size());
    for (std::size_t i = first; i < debits_.size(); ++i) csv += debits_[i].row;
    import_csv(csv);
    for (std::size_t i = 0; i < run_count; ++i) REQUIRE(imported.at(i).state == ledger::BankLineState::reconciled);
    const bool says_yes = random_.chance(0.6);
    for (std::size_t i = first; i < debits_.size(); ++i) {
      const bank::Proposal& shown = imported.at(run_count + i - first);
      Debit& debit = debits_[i];
      debit.line = shown.kept_id();
      INFO(csv << "has " << debit.row);
      REQUIRE(shown.state == ledger::BankLineState::open);
      // An advance can equal someone else's settlement. The import shows that, and staff mark it.
      if (debit.is_advance && shown.reason == bank::Reason::payout_amount) {
        REQUIRE(mark_advance(debit.line, debit.payee) == "");
        ++tally_.advances_of_other_amounts;
      }
      if (!says_yes || !shown.is_unmatched_debit()) continue;
      dismiss(debit.line);
      // Nothing can tell such an advance from a wage. Every other payout must still be caught.
      if (debit.is_advance) person_at(debit.payee).excused += debit.euros;
      debit.is_finished = debit.is_advance || debit.payee == 0;
    }
  }

  bool has_unfinished_payout(people::PersonId id) const {
    return std::ranges::any_of(debits_, [id](const Debit& one) { return one.payee == id && !one.is_finished; });
  }

  /// Pays what a run selects, or all that is not held. Returns the code of a refusal.
  std::string try_run(WallTime opened, bool includes_doubted) {
    pass(std::chrono::minutes(1));
    const auto doubts = doubted(opened);
    payouts::CreatePayoutRun create{.day = today()};
    std::size_t held_falsely = 0;
    for (const payouts::DueSettlement& one : due()) {
      if (!one.hold.empty() || (!includes_doubted && doubts.contains(one.number))) {
        held_falsely += has_unfinished_payout(one.person) ? 0 : 1;
        continue;
      }
      auto payout = std::ranges::find(create.transfers, one.person, &payouts::Payout::person);
      if (payout == create.transfers.end()) payout = create.transfers.insert(payout, {one.person, {one.name, "1234"}});
      payout->parts.push_back({one.number, one.balance.minor});
    }
    if (std::string code = submit<payouts::Command>(create); !code.empty()) return code == "nothing_due" ? "" : code;
    tally_.held_falsely += held_falsely;
    REQUIRE(submit<payouts::Command>(payouts::ConfirmPayoutRun{++runs}) == "");
    const auto run = fetch<payouts::PayoutRun, payouts::Reply, payouts::Question>(payouts::AskPayoutRun{runs});
    run_rows_.push_back(today() + ",-" + format_amount(run.total) + ",,Batch " + run.reference + '\n');
    for (const payouts::Payout& payout : create.transfers) {
      Consignor& payee = person_at(payout.person);
      payee.received += payout.amount() / 100;
      INFO(payee.name << " is paid twice");
      REQUIRE(payee.received <= payee.earned + payee.excused);
    }
    return {};
  }

  /// Staff look up the line, and learn what it really is.
  void finish(Debit& debit) {
    debit.is_finished = true;
    if (debit.payee == 0) return dismiss(debit.line, true);
    const auto all = due();
    const auto settlement = std::ranges::find(all, debit.payee, &payouts::DueSettlement::person);
    REQUIRE(settlement != all.end());
    if (books().lines.at(debit.line - 1).state == ledger::BankLineState::dismissed) ++tally_.caught_after_dismissal;
    REQUIRE(reopen(debit.line) == "");
    REQUIRE(book_line({debit.line, "payout", {settlement->number}}) == "");
  }

  void pay_consignors(WallTime opened) {
    if (const std::string code = try_run(opened, false); !code.empty()) {
      REQUIRE(code == "debits_unexplained");
      ++tally_.refused_runs;
      for (const ledger::StatementLine& line : has(level, Feature::doubts) ? books().lines : unexplained()) {
        if (line.state != ledger::BankLineState::open || !ledger::is_unmatched_debit(line)) continue;
        Debit& debit = *std::ranges::find(debits_, line.id, &Debit::line);
        if (debit.is_advance)
          REQUIRE(mark_advance(line.id, debit.payee) == "");
        else
          finish(debit);
      }
      REQUIRE(try_run(opened, false) == "");
    }
    undo_changes();
    for (Debit& debit : debits_)
      if (!debit.is_finished) finish(debit);
    REQUIRE(try_run(opened, true) == "");
    CHECK(due().empty());
    for (const Consignor& one : people_) CHECK(one.received == one.earned + one.excused);
  }

  std::vector<Consignor> people_{{"Hanna Maria Horn", {"HANNA HORN", "HORN", "H M HORN"}},
                                 {"Peter Hansen", {"PETER HANSEN", "P HANSEN"}},
                                 {"Peter Hansen Antiques", {"PETER HANSEN ANTI", "PETER HANSEN"}},
                                 {"Michał Wałęsik", {"MICHAL WALESIK", "WALESIK"}},
                                 {"Søren Møller", {"SOREN MOLLER", "SOEREN MOELLER"}},
                                 {"Sean Patrick O'Brien", {"SEAN OBRIEN"}},
                                 {"Anna Weber", {"ANNA WEBER"}},
                                 {"Anna Weber", {"WEBER A"}},
                                 {"Margaret Anne Worthington", {"MARGARET ANNE WORT"}},
                                 {"Иван Петров", {"IVAN PETROV"}}};
  Random random_;
  Tally& tally_;
  std::string buyer_;
  std::vector<Debit> debits_;
  Texts run_rows_;  ///< The sums of the runs since the last statement.
  std::vector<people::PersonId> charged_;
  Texts paid_in_part_;
  std::size_t imported_ = 0;
  std::size_t lots_ = 0;
};

TEST_CASE("in three months, nobody is paid twice unless staff have dismissed that very advance") {
  Tally tally;
  for (std::uint64_t seed = 1; seed <= random_cases(24); ++seed) {
    INFO("seed " << seed);
    Months months(seed, tally);
    for (int month = 0; month < 3; ++month) months.close_month();
  }
  INFO(tally.paid_by_hand << " payouts by hand. " << tally.held_falsely << " of " << tally.settlements
                          << " settlements were held falsely. " << tally.advances_of_other_amounts
                          << " advances equalled someone else's settlement");
  CHECK(tally.held_falsely * 5 <= tally.settlements);
  CHECK(tally.refused_runs > 0);
  CHECK(tally.caught_after_dismissal > 0);
}

}  // namespace
}  // namespace gavel::sale::payout_months_test
