#include "client/house/staff/payout_checks.hpp"

#include <algorithm>

#include "client/house/staff/bank_accounts.hpp"
#include "client/house/staff/open_debits.hpp"
#include "client/print/zones.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "common/bus/clock.hpp"
#include "common/house/ledger/lot_funds.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/text/house/bank_details.hpp"
#include "common/text/house/sepa.hpp"

namespace gavel::staff {
namespace {

using cli::ClusterResult;
using cli::ErrorKind;

void add_run_finding(RunFindings& findings, const char* problem, bool stops, std::uint32_t transfer,
                     const std::string& text) {
  findings.push_back(
      {problem, stops, transfer, (transfer == 0 ? "" : "transfer " + std::to_string(transfer) + ": ") + text});
}

using LotsBySale = std::map<std::string, std::set<std::string>>;

/// The lots whose buyer is owed a refund after a credit note that is newer than the run. The house loses that money as
/// it does a reversed payment. Reads only the sales that have warnings.
ClusterResult<LotsBySale> lots_awaiting_refund(cli::Cluster& cluster,
                                               const std::map<std::string, payouts::PayoutCheck>& checks,
                                               WallTime created) {
  LotsBySale lots;
  for (const auto& [number, check] : checks) {
    const std::string& id = check.settlement.sale;
    if (id.empty() || check.warnings.empty() || !lots.try_emplace(id).second) continue;
    const auto statements = cli::read_statements(cluster, {.sale = id});
    if (!statements) return cli::fail(statements.error());
    std::set<ledger::DocumentId> credited;
    for (const ledger::Statement& one : *statements)
      if (one.document.kind == ledger::DocumentKind::credit_note && one.document.issued > created)
        credited.insert(one.document.corrects);
    for (const ledger::Statement& one : *statements)
      if (credited.contains(one.document.id) && ledger::balance_of(one) < 0)
        for (const ledger::Line& line : one.document.lines) lots[id].insert(line.lot);
  }
  return lots;
}

void compare_payout_part(RunFindings& findings, std::uint32_t transfer, Money paid, const payouts::PayoutCheck& check,
                         const std::set<std::string>& to_refund) {
  const payouts::DueSettlement& now = check.settlement;
  if (now.balance != paid)
    add_run_finding(
        findings, "balance_changed", true, transfer,
        "the balance of " + now.number + " has since changed from " + format(paid) + " to " + format(now.balance));
  // A hold ends with advice for a single payout.
  if (!now.hold.empty()) add_run_finding(findings, "held", true, transfer, now.hold.substr(0, now.hold.rfind(", or ")));
  for (const payouts::LotWarning& warning : check.warnings) {
    const bool awaits_refund =
        warning.risk != payouts::LotRisk::paid_before &&
        std::ranges::any_of(warning.lots, [&](const std::string& lot) { return to_refund.contains(lot); });
    add_run_finding(findings, "lots", warning.since_run || awaits_refund, transfer, ledger::describe_warning(warning));
    findings.back().warning = warning;
  }
}

/// Returns the checks by settlement. A sale that does not respond is a finding, so that staff can override it.
ClusterResult<std::map<std::string, payouts::PayoutCheck>> check_run_parts(cli::Cluster& cluster,
                                                                           const payouts::PayoutRun& run, bool latest,
                                                                           RunFindings& findings) {
  std::vector<std::string> numbers;
  for (const payouts::Payout& payout : run.transfers)
    for (const payouts::PayoutPart& part : payout.parts) numbers.push_back(part.settlement);
  auto checks = check_settlements(cluster, numbers, run);
  if (checks && latest) {
    std::set<std::string> sales;
    for (const payouts::PayoutCheck& one : *checks) sales.insert(one.settlement.sale);
    const auto passed = pass_results(cluster, sales);
    if (!passed && passed.error().kind != ErrorKind::unavailable) return cli::fail(passed.error());
    if (!passed) add_run_finding(findings, "unchecked", true, 0, passed.error().message);
    checks = check_settlements(cluster, numbers, run);
  }
  if (!checks) return cli::fail(checks.error());
  std::map<std::string, payouts::PayoutCheck> by_number;
  for (const payouts::PayoutCheck& one : *checks) by_number[one.settlement.number] = one;
  return by_number;
}

}  // namespace

ClusterResult<void> pass_results(cli::Cluster& cluster, const std::set<std::string>& sales) {
  for (const std::string& id : sales) {
    if (id.empty()) continue;
    const auto listed = cluster.sales(id);
    if (!listed) return cli::fail(listed.error());
    if (listed->empty() || listed->front().archived) continue;
    const auto passed = cli::RemoteSale(cluster, listed->front()).call(sale::PassResults{});
    if (passed) continue;
    const cli::ClusterError& error = passed.error();
    if (error.kind == ErrorKind::unknown || error.kind == ErrorKind::unavailable || error.code == "busy"_code)
      return cli::fail(ErrorKind::unavailable,
                       "cannot check for holds, because sale " + id +
                           " has not passed its latest results to the ledger. Check gavel health, and try again");
    if (error.kind != ErrorKind::rejected) return cli::fail(error);
  }
  return {};
}

ClusterResult<std::vector<payouts::PayoutCheck>> check_settlements(cli::Cluster& cluster,
                                                                   std::vector<std::string> numbers,
                                                                   const payouts::PayoutRun& run,
                                                                   const Progress& progress) {
  // A number begins with its sale, and the ledger reads one sale for each query.
  std::sort(numbers.begin(), numbers.end());
  std::vector<payouts::PayoutCheck> checks;
  while (checks.size() < numbers.size()) {
    if (progress) progress(checks.size(), numbers.size());
    payouts::AskPayoutChecks ask{{}, run.run};
    for (std::size_t i = checks.size(), bytes = 0; i < numbers.size() && bytes < wire::kMaxRequestBytes / 2; ++i)
      bytes += ask.settlements.emplace_back(numbers[i]).size() + 2;
    auto page = cluster.call(ask);
    if (!page) return cli::fail(page.error());
    if (page->checks.empty())
      return cli::fail("unknown_document"_code, ErrorKind::not_found,
                       "there is no settlement " + cli::harmless(ask.settlements.front()));
    for (payouts::PayoutCheck& one : page->checks) checks.push_back(std::move(one));
  }
  std::ranges::sort(checks, {}, [](const payouts::PayoutCheck& one) { return one.settlement.id; });
  return checks;
}

ClusterResult<payouts::PayoutCheck> check_single_payout(cli::Cluster& cluster, const std::string& settlement) {
  if (const auto ready = cluster.require_level(level_of(Feature::doubts)); !ready) return cli::fail(ready.error());
  return check_settlements(cluster, {settlement}).map([](auto checks) { return std::move(checks.front()); });
}

ClusterResult<payouts::PayerAddress> payer_address(cli::Cluster& cluster, std::uint64_t run) {
  return cluster.call(payouts::AskPayerAddress{run}).map([](const payouts::PayerAddressNow& now) {
    return now.address;
  });
}

bool needs_payer_address(const payouts::HouseAccount& house, const people::BankAccount& payee) {
  return is_sepa_outside_eea(house.iban) || is_sepa_outside_eea(compact_bank_code(payee.number));
}

ClusterResult<RunFindings> check_payout_file(cli::Cluster& cluster, const payouts::PayoutRun& run) {
  const auto rules = cluster.house_rules();
  if (!rules) return cli::fail(rules.error());
  const auto address = payer_address(cluster, run.run);
  if (!address) return cli::fail(address.error());
  RunFindings findings;
  if (run.day < cli::moment_at(bus::wall_now(), rules->zone).substr(0, 10))
    add_run_finding(findings, "past_date", false, 0,
                    "the day of payment, " + run.day +
                        ", has passed. If your bank pays on another day, confirm the run with --date");
  if (run.sepa && (!is_valid_iban(run.house.iban) || !is_sepa_iban(run.house.iban)))
    add_run_finding(findings, "house_outside_sepa", false, 0,
                    "your own IBAN is not a valid SEPA account, so your bank may reject a SEPA file. Use the CSV file");
  for (std::uint32_t number = 1; number <= run.transfers.size(); ++number) {
    const people::BankAccount& account = run.transfers[number - 1].bank_account;
    if (people::is_mistyped_iban(account.number))
      add_run_finding(findings, "invalid_iban", false, number, "the IBAN is invalid. Correct it, and create a new run");
    if (run.sepa && address->country.empty() && needs_payer_address(run.house, account))
      add_run_finding(findings, "no_payer_address", false, number,
                      "a bank outside the EEA needs your address, which this run lacks. Set it for new runs with gavel "
                      "ledger payouts address");
  }
  return findings;
}

ClusterResult<RunFindings> check_payout_run(cli::Cluster& cluster, const payouts::PayoutRun& run, bool latest) {
  if (run.state != payouts::RunState::open) return RunFindings();
  auto findings = check_payout_file(cluster, run);
  if (!findings) return findings;
  const auto checks = check_run_parts(cluster, run, latest, *findings);
  if (!checks) return cli::fail(checks.error());
  const auto debits = check_open_debits(cluster);
  if (!debits) return cli::fail(debits.error());
  if (!debits->lines.empty())
    findings->push_back({.problem = "open_debits", .stops = true, .message = debits->message, .lines = debits->lines});
  auto to_refund = lots_awaiting_refund(cluster, *checks, run.created);
  if (!to_refund) return cli::fail(to_refund.error());
  const auto own = cluster.call(payouts::AskHouseAccount{});
  if (!own) return cli::fail(own.error());
  if (run.sepa && own->house.iban != run.house.iban)
    add_run_finding(*findings, "house_account_changed", true, 0, "your own bank account has since changed");
  std::set<people::PersonId> payees;
  for (const payouts::Payout& payout : run.transfers) payees.insert(payout.person);
  for (const auto& [number, check] : *checks) payees.insert(check.settlement.person);
  const auto accounts = read_bank_accounts(cluster, payees);
  if (!accounts) return cli::fail(accounts.error());
  for (std::uint32_t number = 1; number <= run.transfers.size(); ++number) {
    const payouts::Payout& payout = run.transfers[number - 1];
    const auto differs = [&](people::PersonId payee) {
      return accounts->at(payee).bank_account != payout.bank_account;
    };
    bool has_changed = differs(payout.person);
    for (const payouts::PayoutPart& part : payout.parts) {
      const payouts::PayoutCheck& check = checks->at(part.settlement);
      compare_payout_part(*findings, number, {part.amount, run.total.currency}, check,
                          (*to_refund)[check.settlement.sale]);
      // A merge, or a corrected recipient, can have given a settlement to another person.
      has_changed = has_changed || (check.settlement.person != 0 && differs(check.settlement.person));
    }
    if (has_changed)
      add_run_finding(*findings, "account_changed", true, number, "the consignor's bank account has since changed");
  }
  return findings;
}

}  // namespace gavel::staff
