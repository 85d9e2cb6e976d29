#include "client/house/staff/payout_runs.hpp"

#include <algorithm>
#include <set>

#include "client/house/office/books/payout_files.hpp"
#include "client/house/staff/bank_accounts.hpp"
#include "client/house/staff/bank_lines.hpp"
#include "client/house/staff/open_debits.hpp"
#include "client/print/zones.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "client/remote/pages.hpp"
#include "common/bus/clock.hpp"
#include "common/requests/directory.hpp"
#include "common/text/house/bank_details.hpp"
#include "common/text/house/sepa.hpp"

namespace gavel::staff {
namespace {

using cli::ClusterResult;
using cli::ErrorKind;

constexpr Duration kNewAccountSpan = std::chrono::days(7);

ClusterResult<void> check_transfer_count(std::size_t count) {
  if (count <= payouts::kMaxTransfers) return {};
  return cli::fail("payout_run_invalid"_code, ErrorKind::rejected,
                   "a run can have at most " + std::to_string(payouts::kMaxTransfers) +
                       " transfers, and this one has " + std::to_string(count) +
                       ". Split it into several runs, for example with --sale or --only");
}

ClusterResult<std::vector<payouts::PayoutCheck>> check_due_settlements(cli::Cluster& cluster, const DueScope& scope,
                                                                       const Progress& progress) {
  const auto open = read_due_summaries(cluster);
  if (!open) return cli::fail(open.error());
  std::vector<std::string> numbers;
  std::set<std::string> sales;
  std::set<people::PersonId> payees;
  for (const payouts::DueSettlement& one : *open) {
    if (scope.sale && one.sale != *scope.sale) continue;
    numbers.push_back(one.number);
    sales.insert(one.sale);
    if (scope.chosen.contains(one.number)) payees.insert(one.person);
  }
  if (const auto fits = check_transfer_count(payees.size()); !fits) return cli::fail(fits.error());
  if (const auto passed = pass_results(cluster, sales); !passed) return cli::fail(passed.error());
  return check_settlements(cluster, std::move(numbers), {}, progress);
}

DuePayout due_payout_of(const payouts::PayoutCheck& check, const people::BankAccountNow& stored, bool lacks_address) {
  const payouts::DueSettlement& settlement = check.settlement;
  DuePayout due{settlement, stored.bank_account, stored.changed};
  due.warnings = check.warnings;
  due.paid_before = std::ranges::count(check.warnings, payouts::LotRisk::paid_before, &payouts::LotWarning::risk) > 0;
  if (due.bank_account.number.empty()) return due;
  due.new_account = stored.changed + kNewAccountSpan > bus::wall_now();
  due.invalid_iban = people::is_mistyped_iban(due.bank_account.number);
  due.needs_csv =
      settlement.balance.currency == Currency() && (due.invalid_iban || !office::is_sepa_account(due.bank_account));
  due.needs_address = settlement.balance.currency == Currency() && lacks_address;
  due.other_account = !check.last_paid.number.empty() && !people::is_same_account(check.last_paid, due.bank_account);
  // A merge can renew the date of an account that stays the same.
  due.bounced =
      settlement.returned > stored.changed || (settlement.returned != WallTime{} && check.returned == due.bank_account);
  due.payable = settlement.hold.empty();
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
    return cli::fail("payout_held"_code, ErrorKind::rejected,
                     cli::harmless(now.hold) + (now.hold.ends_with("--force") ? " in gavel ledger payout" : ""));
  if (!due->payable)
    return refuse("payout_run_invalid"_code, "the consignor has no bank account. Add one to their record");
  if (due->bank_account != people::BankAccount{seen.holder, seen.number, seen.bank})
    return refuse("payout_changed"_code, "the bank account has changed. Review what is due again");
  if (now.balance.minor != seen.balance || (now.unpaid && !seen.unpaid) || (due->paid_before && !seen.paid_before) ||
      (seen.debt != 0 && seen.debt != now.debt))
    return refuse("payout_changed"_code, "a payment or a correction has affected it. Review what is due again");
  for (const std::uint64_t line : due->dismissed_debits)
    if (std::ranges::count(seen.dismissed_debits, line) == 0)
      return refuse("payout_changed"_code,
                    "the dismissed bank line " + std::to_string(line) + " may have paid it. Review what is due again");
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

bool is_acceptable(const DuePayout& due, const AcceptedWarnings& accepted) {
  if (!due.payable || due.bounced || due.paid_before || due.invalid_iban || !due.dismissed_debits.empty()) return false;
  return (accepted.new_accounts || !(due.new_account || due.other_account)) &&
         (accepted.unpaid || !due.settlement.unpaid) && (accepted.csv || !(due.needs_csv || due.needs_address));
}

ClusterResult<std::vector<DuePayout>> due_payouts(cli::Cluster& cluster, const DueScope& scope,
                                                  const StepProgress& progress) {
  const auto checks = check_due_settlements(cluster, scope, in_step(progress, "checking the settlements"));
  if (!checks) return cli::fail(checks.error());
  const auto own = cluster.call(payouts::AskHouseAccount{});
  if (!own) return cli::fail(own.error());
  const auto address = payer_address(cluster);
  if (!address) return cli::fail(address.error());
  const auto dismissed = dismissed_debits_by_settlement(cluster);
  if (!dismissed) return cli::fail(dismissed.error());
  std::set<people::PersonId> payees;
  for (const payouts::PayoutCheck& one : *checks) payees.insert(one.settlement.person);
  const auto accounts = read_bank_accounts(cluster, payees);
  if (!accounts) return cli::fail(accounts.error());
  std::vector<DuePayout> due;
  for (const payouts::PayoutCheck& one : *checks) {
    if (one.settlement.balance.minor <= 0) continue;
    const people::BankAccountNow& account = accounts->at(one.settlement.person);
    due.push_back(
        due_payout_of(one, account, address->country.empty() && needs_payer_address(own->house, account.bank_account)));
    if (const auto debit = dismissed->find(one.settlement.number); debit != dismissed->end())
      due.back().dismissed_debits = debit->second;
    due.back().proposed = is_acceptable(due.back(), {});
  }
  return due;
}

ClusterResult<payouts::PayoutRun> create_payout_run(cli::Cluster& cluster, const std::vector<DuePayout>& due,
                                                    const NewPayoutRun& request) {
  const auto day = payout_day(cluster, request.day);
  if (!day) return cli::fail(day.error());
  if (const auto explained = require_explained_debits(cluster, "create the run"); !explained)
    return cli::fail(explained.error());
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
  if (const auto fits = check_transfer_count(create.transfers.size()); !fits) return cli::fail(fits.error());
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

ClusterResult<Bytes> payout_file(cli::Cluster& cluster, const payouts::PayoutRun& run, const std::string& format,
                                 bool force, RunFindings& findings) {
  if (format != "xml" && format != "csv") return cli::fail(ErrorKind::misused, "invalid format: expected xml or csv");
  if (run.state == payouts::RunState::cancelled)
    return cli::fail("payout_run_state"_code, ErrorKind::rejected,
                     "a cancelled run has no bank file. Create a new run");
  if (format == "xml" &&
      !(run.sepa && std::ranges::all_of(run.transfers, office::is_sepa_account, &payouts::Payout::bank_account)))
    return cli::fail("payout_run_invalid"_code, ErrorKind::rejected, "this run has no SEPA file. Export it as CSV");
  if (run.state == payouts::RunState::open) {
    const std::string action = "export payout run " + std::to_string(run.run);
    const auto status = cluster.call(payouts::CheckRestore{});
    if (!status) return cli::fail(status.error());
    if (status->restored)
      return cli::fail("restore_unchecked"_code, ErrorKind::rejected,
                       "cannot " + action +
                           ", because the books were restored, and your bank may already have paid it. If your bank "
                           "statement shows the run, confirm it. Then run gavel ledger payouts mark-checked");
    if (const auto explained = require_explained_debits(cluster, action); !explained)
      return cli::fail(explained.error());
  }
  auto checked = check_payout_run(cluster, run, !force);
  if (!checked && !(force && checked.error().kind == ErrorKind::unavailable)) return cli::fail(checked.error());
  if (checked)
    findings = *std::move(checked);
  else
    findings = {{"unchecked", true, 0, "the run was not checked: " + checked.error().message}};
  if (const auto stop = std::ranges::find_if(findings, &RunFinding::stops); stop != findings.end() && !force) {
    const std::string subject = "cannot export payout run " + std::to_string(run.run);
    if (stop->problem == "unchecked")
      return cli::fail(ErrorKind::unavailable,
                       subject + ", because a sale does not respond. Try again, or use --force");
    return cli::fail("payout_changed"_code, ErrorKind::rejected,
                     subject +
                         ", because it is out of date. If your bank does not have the file, cancel the run and create "
                         "a new one. To export it anyway, use --force");
  }
  if (format == "csv") return office::payout_csv(run);
  return payer_address(cluster, run.run).map([&run](const payouts::PayerAddress& address) {
    return office::sepa_file(run, address);
  });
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
