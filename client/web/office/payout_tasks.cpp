// Payout runs and the house's bank account.
#include "client/house/staff/open_debits.hpp"
#include "client/house/staff/payout_runs.hpp"
#include "client/web/office/tasks.hpp"

namespace gavel::web {
namespace {

struct DuePayouts {
  std::vector<staff::DuePayout> due = {};
  staff::DebitWarning open_debits = {};
  GAVEL_FIELDS(due, open_debits);
};

DuePayouts list_due_payouts(TaskCall& call, const NoFields& /*none*/) {
  return {must(staff::due_payouts(call.cluster)), must(staff::check_open_debits(call.cluster))};
}

payouts::PayoutRun add_payout_run(TaskCall& call, const staff::NewPayoutRun& request) {
  staff::DueScope scope;
  for (const staff::ChosenPayout& one : request.chosen) scope.chosen.insert(one.settlement);
  return must(staff::create_payout_run(call.cluster, must(staff::due_payouts(call.cluster, scope)), request));
}

payouts::PayoutRun payout_run_in_path(TaskCall& call) {
  return must(staff::find_payout_run(call.cluster, number_in<std::uint64_t>(call.named.at("run")).value_or(0)));
}

struct OutdatedPayouts {
  std::vector<std::uint32_t> transfers = {};
  staff::RunFindings findings = {};
  GAVEL_FIELDS(transfers, findings);
};
struct PayoutRunCheck {
  bool latest = false;  ///< Waits for the sales' latest results, as the download of the file does.
  GAVEL_FIELDS(latest);
};

OutdatedPayouts list_outdated_payouts(TaskCall& call, const PayoutRunCheck& request) {
  OutdatedPayouts outdated{{}, must(staff::check_payout_run(call.cluster, payout_run_in_path(call), request.latest))};
  for (const staff::RunFinding& one : outdated.findings)
    if (one.stops && one.transfer != 0 && (outdated.transfers.empty() || outdated.transfers.back() != one.transfer))
      outdated.transfers.push_back(one.transfer);
  return outdated;
}

struct SettlementWarnings {
  std::vector<payouts::LotWarning> warnings = {};
  std::string hold = {};   ///< Why payout runs omit it.
  bool has_debit = false;  ///< The hold names an open debit that may have paid the settlement.
  GAVEL_FIELDS(warnings, hold, has_debit);
};

SettlementWarnings list_settlement_warnings(TaskCall& call, const NoFields& /*none*/) {
  const payouts::PayoutCheck check = must(staff::check_single_payout(call.cluster, call.named.at("number")));
  return {.warnings = check.warnings, .hold = check.settlement.hold, .has_debit = check.bank_line != 0};
}

struct PayoutFileRequest {
  std::string format = {};
  bool force = false;
  GAVEL_FIELDS(format, force);
};

Response download_payout_file(TaskCall& call, const PayoutFileRequest& request) {
  const auto run = payout_run_in_path(call);
  staff::RunFindings findings;
  Bytes file = must(staff::payout_file(call.cluster, run, request.format, request.force, findings));
  return {200,
          {request.format == "xml" ? "application/xml" : "text/csv; charset=utf-8", share(std::move(file))},
          {{"Content-Disposition", "attachment; filename=\"" + run.reference + '.' + request.format + '"'}}};
}

payouts::HouseAccountNow save_house_account(TaskCall& call, const payouts::SetHouseAccount& set) {
  return must(staff::set_house_account(call.cluster, set));
}

}  // namespace

void add_payout_tasks(Routes& routes) {
  routes.push_back(task<list_due_payouts>("GET", "/api/ledger/due-payouts", Access::admin,
                                          "List the settlements to pay out, with their bank accounts and warnings"));
  routes.push_back(task<add_payout_run>("POST", "/api/ledger/payout-runs", Access::admin,
                                        "Create a payout run from due settlements, unless they have changed"));
  routes.push_back(file_task<download_payout_file>("/api/ledger/payout-runs/{run}/file", "application/xml, text/csv",
                                                   Access::admin,
                                                   "Get a payout run's bank file as xml (pain.001.001.09) or csv"));
  routes.push_back(task<list_outdated_payouts>("GET", "/api/ledger/payout-runs/{run}/outdated", Access::admin,
                                               "List the transfers of an open run that are out of date"));
  routes.push_back(
      task<list_settlement_warnings>("GET", "/api/ledger/settlements/{number}/warnings", Access::admin,
                                     "List the lots of a settlement that are unpaid or were paid out before"));
  routes.push_back(task<save_house_account>("POST", "/api/ledger/house-account", Access::admin,
                                            "Set the house's bank account, unless it differs from the one seen"));
}

}  // namespace gavel::web
