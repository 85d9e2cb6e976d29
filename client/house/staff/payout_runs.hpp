// Prepares payout runs from the ledger's settlements and the people group's bank accounts.
#pragma once

#include <string>
#include <vector>

#include "client/house/staff/payout_checks.hpp"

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
  std::vector<payouts::LotWarning> warnings = {};
  bool paid_before = false;    ///< One of the warnings is about an earlier payout. The others set `settlement.unpaid`.
  bool other_account = false;  ///< The last run paid this person to another account.
  bool invalid_iban = false;
  bool needs_address = false;  ///< A SEPA transfer to this account needs the house's address, which is not set.
  std::vector<std::uint64_t> dismissed_debits = {};  ///< The dismissed bank lines that have its amount.
  GAVEL_FIELDS(settlement, bank_account, account_changed, new_account, bounced, needs_csv, payable, proposed, warnings,
               paid_before, other_account, invalid_iban, needs_address, dismissed_debits);
};
/// The warnings that staff accept for all settlements. Each accepts nothing else.
struct AcceptedWarnings {
  bool new_accounts = false;
  bool unpaid = false;
  bool csv = false;
};
bool is_acceptable(const DuePayout& due, const AcceptedWarnings& accepted);

struct DueScope {
  std::optional<std::string> sale = {};
  /// Settlements that a run is to pay. If they need too many transfers, that is refused before any check.
  std::set<std::string> chosen = {};
};

/// In the order of issue.
cli::ClusterResult<std::vector<DuePayout>> due_payouts(cli::Cluster& cluster, const DueScope& scope = {},
                                                       const StepProgress& progress = {});

/// A settlement to pay, with what staff saw of it.
struct ChosenPayout {
  std::string settlement = {};
  sale::Amount balance = 0;
  std::string holder = {};
  std::string number = {};  ///< Of the bank account.
  std::string bank = {};
  bool unpaid = false;
  sale::Amount debt = 0;  ///< The person's debt if the run is to deduct it, and otherwise 0.
  bool paid_before = false;
  std::vector<std::uint64_t> dismissed_debits = {};
  GAVEL_FIELDS(settlement, balance, holder, number, bank, unpaid, debt, paid_before, dismissed_debits);
};
struct NewPayoutRun {
  std::vector<ChosenPayout> chosen = {};
  std::string day = {};  ///< Empty: today.
  bool csv = false;      ///< Needs no IBANs, and has no SEPA file. Other currencies than the euro imply it.
  GAVEL_FIELDS(chosen, day, csv);
};
/// Fails while a debit fits nothing, and if a chosen settlement is held or differs from what `due` has. Read `due` just
/// before.
cli::ClusterResult<payouts::PayoutRun> create_payout_run(cli::Cluster& cluster, const std::vector<DuePayout>& due,
                                                         const NewPayoutRun& request);

cli::ClusterResult<payouts::PayoutRun> find_payout_run(cli::Cluster& cluster, std::uint64_t id);

/// `format` is "xml" or "csv". Checks an open run, and fails if one of its `findings` stops it. `force` overrides
/// that, except for a debit that fits nothing, and waits for no sale.
cli::ClusterResult<Bytes> payout_file(cli::Cluster& cluster, const payouts::PayoutRun& run, const std::string& format,
                                      bool force, RunFindings& findings);

/// Invoices print the account too, unless staff have written their own bank details.
cli::ClusterResult<payouts::HouseAccountNow> set_house_account(cli::Cluster& cluster, payouts::SetHouseAccount set);

}  // namespace gavel::staff
