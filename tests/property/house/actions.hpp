// What staff, visitors, banks and operators do. An action changes the facts only if the house accepted its command.
#pragma once

#include <string>
#include <vector>

#include "client/house/office/bank/matcher.hpp"
#include "common/wire/ledger/payouts.hpp"
#include "tests/property/house/paperwork.hpp"

namespace gavel::house {

struct Action {
  std::string name;
  int weight = 0;
  bool (*perform)(World&) = nullptr;  ///< Returns whether it succeeded.
};
using Actions = std::vector<Action>;

Actions people_actions();
Actions lot_actions();
Actions shop_actions();
Actions bank_actions();
Actions statement_actions();
Actions unusual_payout_actions();
Actions billing_actions();
Actions terms_actions();
Actions payout_actions();
Actions payout_risk_actions();
Actions payment_actions();
Actions balance_actions();
Actions operator_actions();
Actions correction_actions();
Actions doubt_actions();

/// An open invoice, and the open settlement of one of its lots.
struct OpenTrade {
  Paper invoice;
  Paper settlement;
};
OpenTrade pick_open_trade(World& world);
/// What an import reads below feature level 8.
bank::LedgerView read_bank_view(World& world);

/// Whom staff mean when they enter this party's name as a seller. A name that the sale has keeps its meaning, and a new
/// one means the account that has it.
Identity& seller_meant(World& world, Sale& in, Identity& party);
void back_up(World& world, Sale& in);
/// Issues all invoices and settlements that are due in a sale.
void bill_and_settle(World& world, Sale& in);
/// Runs a command that applies today's terms, and remembers the documents that it issued.
bool run_reissue(World& world, Sale& in, const std::string& verb, wire::MessageRef<sale::Command> command);
/// Creates a run, and records what its file says.
bool start_payout_run(World& world, std::vector<payouts::Payout> transfers);
void close_payout_run(World& world, PayoutFile& file, bool is_paid);
/// Every other run appears on the statement as one sum.
void bank_pays(World& world, const PayoutFile& file);
void confirm_payout_runs(World& world);
bool settle_shop(World& world);
/// Records a bank transfer. A negative amount goes in the opposite direction of the document.
bool transfer(World& world, const Paper& paper, Amount amount);

// These commands must raise a doubt, because the bank has a debit that is open, or has already credited this amount.
void pay_out_under_debit(World& world, const Paper& settlement);
void hand_over_under_debit(World& world, const Paper& invoice);
void type_imported_payment(World& world, const Paper& invoice, Amount amount);

}  // namespace gavel::house
