#include "client/staff/payout_runs.hpp"

#include <algorithm>
#include <map>
#include <set>

#include "client/office/books/payout_files.hpp"
#include "client/print/zones.hpp"
#include "client/remote/ledger_queries.hpp"
#include "client/remote/pages.hpp"
#include "common/bus/clock.hpp"
#include "common/ledger/totals.hpp"
#include "common/requests/directory.hpp"
#include "common/requests/people.hpp"
#include "common/text/sepa.hpp"

namespace gavel::staff {
namespace {

using cli::ClusterResult;
using cli::ErrorKind;

constexpr Duration kNewAccountSpan = std::chrono::days(7);

/// A hold depends on a sale's latest results, so a sale that cannot pass them on stops the list.
ClusterResult<void> pass_results_for(cli::Cluster& cluster, const std::vector<payouts::DueSettlement>& due) {
  const auto sales = cluster.sales();
  if (!sales) return cli::fail(sales.error());
  for (const directory::Sale& listed : *sales) {
    if (listed.archived || std::ranges::count(due, listed.id, &payouts::DueSettlement::sale) == 0) continue;
    const auto passed = cli::RemoteSale(cluster, listed).call(sale::PassResults{});
    if (!passed && passed.error().kind != ErrorKind::rejected) return cli::fail(passed.error());
  }
  return {};
}

DuePayout due_payout_of(const payouts::DueSettlement& settlement, const people::BankAccountNow& stored) {
  DuePayout due{settlement, stored.bank_account, stored.changed};
  if (due.bank_account.number.empty()) return due;
  due.new_account = stored.changed + kNewAccountSpan > bus::wall_now();
  due.needs_csv = settlement.balance.currency == Currency() && !office::is_sepa_account(due.bank_account);
  due.bounced = settlement.returned > stored.changed;
  due.payable = settlement.hold.empty();
  due.proposed = due.payable && !due.new_account && !due.bounced && !due.needs_csv && !settlement.unpaid;
  return due;
}

ClusterResult<const DuePayout*> still_due(const std::vector<DuePayout>& all, const ChosenPayout& seen) {
  const auto refuse = [&seen](RefusalCode code, const std::string& why) {
    return cli::fail(code, ErrorKind::rejected, "cannot pay out " + cli::harmless(seen.settlement) + ": " + why);
  };
  const auto due =
      std::ranges::find_if(all, [&seen](const DuePayout& one) { return one.settlement.number == seen.settlement; });
  if (due == all.end()) return refuse("payout_changed"_code, "it is paid or in another run. Review what is due again");
  const payouts::DueSettlement& now = due->settlement;
  if (!now.hold.empty())
    return cli::fail("payout_held"_code, ErrorKind::rejected, cli::harmless(now.hold) + " in gavel ledger payout");
  if (!due->payable)
    return refuse("payout_run_invalid"_code, "the consignor has no bank account. Add one to their record");
  if (due->bank_account != people::BankAccount{seen.holder, seen.number, seen.bank})
    return refuse("payout_changed"_code, "the bank account has changed. Review what is due again");
  if (now.balance.minor != seen.balance || (now.unpaid && !seen.unpaid) || (seen.debt != 0 && seen.debt != now.debt))
    return refuse("payout_changed"_code, "a payment or a correction has affected it. Review what is due again");
  return &*due;
}

ClusterResult<std::string> payout_day(cli::Cluster& cluster, const std::string& typed) {
  const WallTime now = bus::wall_now();
  if (typed.empty()) {
    const auto house = cluster.call(directory::AskHouseRules{});
    if (!house) return cli::fail(house.error());
    return cli::moment_at(now, house->rules.zone).substr(0, 10);
  }
  // The day is over everywhere 24 hours after its noon in UTC.
  const auto noon = cli::parse_time(typed + " 12:00", "UTC");
  if (typed.size() != 10 || !noon || *noon + std::chrono::days(1) < now || *noon > now + std::chrono::days(366))
    return cli::fail(ErrorKind::misused,
                     "invalid date: give a day from today to a year ahead, written like 2027-01-31");
  return typed;
}

std::string printed_bank_details(const payouts::HouseAccount& house) {
  if (house.iban.empty()) return {};
  std::string text = house.account_holder + "\nIBAN";
  for (std::size_t at = 0; at < house.iban.size(); at += 4) text.append(" ").append(house.iban, at, 4);
  return house.bic.empty() ? text : text + "\nBIC " + house.bic;
}

}  // namespace

ClusterResult<std::vector<DuePayout>> due_payouts(cli::Cluster& cluster, const StepProgress& progress) {
  if (const auto upgraded = cluster.require_level(payouts::kPayoutLevel); !upgraded) return cli::fail(upgraded.error());
  const auto open = cli::read_pages(cluster, payouts::AskDueSettlements{}, &payouts::AskDueSettlements::after,
                                    &payouts::DueSettlements::settlements);
  if (!open) return cli::fail(open.error());
  std::vector<DuePayout> due;
  if (open->empty()) return due;
  if (const auto passed = pass_results_for(cluster, *open); !passed) return cli::fail(passed.error());

  std::map<people::PersonId, people::BankAccountNow> accounts{{0, {}}};
  payouts::AskDueSettlements ask{open->front().id - 1, true};
  do {
    in_step(progress, "checking the settlements")(std::min(due.size(), open->size()), open->size());
    const auto page = cluster.call(ask);
    if (!page) return cli::fail(page.error());
    for (const payouts::DueSettlement& one : page->settlements) {
      if (!accounts.contains(one.person)) {
        const auto stored = cluster.call(people::AskBankAccount{one.person});
        if (!stored && stored.error().kind != ErrorKind::not_found) return cli::fail(stored.error());
        accounts[one.person] = stored.value_or(people::BankAccountNow{});
      }
      due.push_back(due_payout_of(one, accounts[one.person]));
    }
    ask.after = page->next;
  } while (ask.after != 0);
  return due;
}

ClusterResult<payouts::PayoutRun> create_payout_run(cli::Cluster& cluster, const std::vector<DuePayout>& due,
                                                    const NewPayoutRun& request) {
  const auto day = payout_day(cluster, request.day);
  if (!day) return cli::fail(day.error());
  payouts::CreatePayoutRun create{.day = *day};
  for (const ChosenPayout& chosen : request.chosen) {
    const auto found = still_due(due, chosen);
    if (!found) return cli::fail(found.error());
    const payouts::DueSettlement& settlement = (*found)->settlement;
    if (!create.transfers.empty() && create.currency != settlement.balance.currency)
      return cli::fail("payout_run_invalid"_code, ErrorKind::rejected,
                       "a run pays only one currency. Choose it with --currency");
    if ((*found)->needs_csv && !request.csv)
      return cli::fail("payout_run_invalid"_code, ErrorKind::rejected,
                       "a SEPA file cannot pay the account of " + settlement.number +
                           ". Leave it out, or create a run with a CSV file");
    create.currency = settlement.balance.currency;
    auto payout = std::ranges::find(create.transfers, settlement.person, &payouts::Payout::person);
    if (payout == create.transfers.end())
      payout = create.transfers.insert(payout, payouts::Payout{settlement.person, (*found)->bank_account});
    payout->parts.push_back({settlement.number, chosen.balance});
    payout->deducted = std::max(payout->deducted, chosen.debt);
  }
  for (payouts::Payout& payout : create.transfers) payout.deducted = std::min(payout.deducted, payout.amount());
  create.sepa = create.currency == Currency() && !request.csv;
  if (wire::encode_as<payouts::Command>(create).size() > wire::kMaxRequestBytes - 1'024)
    return cli::fail("payout_run_invalid"_code, ErrorKind::rejected,
                     "the run has too many settlements. Split it into several runs");
  return cluster.call(create);
}

ClusterResult<payouts::PayoutRun> find_payout_run(cli::Cluster& cluster, std::uint64_t id) {
  auto run = cluster.call(payouts::AskPayoutRun{id});
  // A cluster that has no ledger yet gives an empty response.
  if (run && run->run == 0)
    return cli::fail("unknown_payout_run"_code, ErrorKind::not_found, "there is no payout run yet");
  return run;
}

ClusterResult<std::vector<std::uint32_t>> outdated_transfers(cli::Cluster& cluster, const payouts::PayoutRun& run) {
  std::vector<std::uint32_t> numbers;
  for (std::uint32_t i = 0; i < run.transfers.size() && run.state == payouts::RunState::open; ++i) {
    const auto stored = cluster.call(people::AskBankAccount{run.transfers[i].person});
    if (!stored && stored.error().kind != ErrorKind::not_found) return cli::fail(stored.error());
    bool is_outdated = !stored || stored->bank_account != run.transfers[i].bank_account;
    for (const payouts::PayoutPart& part : run.transfers[i].parts) {
      const auto settlement = cli::find_statement(cluster, part.settlement);
      if (!settlement) return cli::fail(settlement.error());
      is_outdated = is_outdated || ledger::balance_of(*settlement) < part.amount;
    }
    if (is_outdated) numbers.push_back(i + 1);
  }
  return numbers;
}

ClusterResult<Bytes> payout_file(const payouts::PayoutRun& run, const std::string& format) {
  if (format != "xml" && format != "csv") return cli::fail(ErrorKind::misused, "invalid format: expected xml or csv");
  if (run.state == payouts::RunState::cancelled)
    return cli::fail("payout_run_state"_code, ErrorKind::rejected,
                     "a cancelled run has no bank file. Create a new run");
  if (format == "csv") return office::payout_csv(run);
  if (!run.sepa || !std::ranges::all_of(run.transfers, office::is_sepa_account, &payouts::Payout::bank_account))
    return cli::fail("payout_run_invalid"_code, ErrorKind::rejected, "this run has no SEPA file. Export it as CSV");
  return office::sepa_file(run);
}

ClusterResult<payouts::HouseAccountNow> set_house_account(cli::Cluster& cluster, payouts::SetHouseAccount set) {
  set.house.iban = compact_bank_code(set.house.iban);
  set.house.bic = compact_bank_code(set.house.bic);
  auto saved = cluster.call(set);
  if (!saved) return saved;
  auto current = cluster.call(ledger::AskSettings{});
  if (!current) return cli::fail(current.error());
  std::string& printed = current->settings.issuer.bank;
  if (!printed.empty() && printed != printed_bank_details(set.seen)) return saved;
  printed = printed_bank_details(set.house);
  if (const auto put = cluster.call(ledger::PutSettings{current->settings}); !put) return cli::fail(put.error());
  return saved;
}

}  // namespace gavel::staff
