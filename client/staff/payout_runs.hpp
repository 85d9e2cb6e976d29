// Prepares payout runs from the ledger's settlements and the people group's bank accounts.
#pragma once

#include <string>
#include <vector>

#include "client/remote/cluster.hpp"
#include "client/staff/progress.hpp"
#include "common/requests/payouts.hpp"

namespace gavel::staff {

struct DuePayout {
  payouts::DueSettlement settlement = {};
  people::BankAccount bank_account = {};
  WallTime account_changed = {};
  bool new_account = false;  ///< It was entered or changed in the last seven days, so its holder may yet object.
  bool bounced = false;      ///< A payout came back, and the account has not changed since.
  bool needs_csv = false;    ///< The settlement is in euros, but a SEPA file cannot pay this account.
  bool payable = false;      ///< It has a bank account and no hold.
  bool proposed = false;     ///< It is payable, and staff have nothing to check.
  GAVEL_FIELDS(settlement, bank_account, account_changed, new_account, bounced, needs_csv, payable, proposed);
};
/// In the order of issue.
cli::ClusterResult<std::vector<DuePayout>> due_payouts(cli::Cluster& cluster, const StepProgress& progress = {});

/// A settlement to pay, with what staff saw of it.
struct ChosenPayout {
  std::string settlement = {};
  sale::Amount balance = 0;
  std::string holder = {};
  std::string number = {};  ///< Of the bank account.
  std::string bank = {};
  bool unpaid = false;
  sale::Amount debt = 0;  ///< The person's debt if the run is to deduct it, and otherwise 0.
  GAVEL_FIELDS(settlement, balance, holder, number, bank, unpaid, debt);
};
struct NewPayoutRun {
  std::vector<ChosenPayout> chosen = {};
  std::string day = {};  ///< Empty: today.
  bool csv = false;      ///< Needs no IBANs, and has no SEPA file. Other currencies than the euro imply it.
  GAVEL_FIELDS(chosen, day, csv);
};
/// Fails if a chosen settlement is held, or differs from what `due` has. Read `due` just before.
cli::ClusterResult<payouts::PayoutRun> create_payout_run(cli::Cluster& cluster, const std::vector<DuePayout>& due,
                                                         const NewPayoutRun& request);

cli::ClusterResult<payouts::PayoutRun> find_payout_run(cli::Cluster& cluster, std::uint64_t id);
/// The transfers of an open run, counted from 1, with an old bank account or a cancelled or lowered settlement.
cli::ClusterResult<std::vector<std::uint32_t>> outdated_transfers(cli::Cluster& cluster, const payouts::PayoutRun& run);
/// `format` is "xml" or "csv".
cli::ClusterResult<Bytes> payout_file(const payouts::PayoutRun& run, const std::string& format);

/// Invoices print the account too, unless staff have written their own bank details.
cli::ClusterResult<payouts::HouseAccountNow> set_house_account(cli::Cluster& cluster, payouts::SetHouseAccount set);

}  // namespace gavel::staff
