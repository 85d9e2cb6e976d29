// One buyer at the cashier's desk. This uses only requests that the role cashier allows.
#pragma once

#include <string>
#include <vector>

#include "client/house/staff/billing.hpp"
#include "client/house/staff/buyers.hpp"
#include "client/house/staff/document_source.hpp"
#include "common/wire/ledger/transfers.hpp"

namespace gavel::staff {

/// A lot, a donation or another charge.
struct CashierLine {
  ledger::LineKind kind = ledger::LineKind::lot;
  std::string lot = {};
  std::string description = {};
  sale::Amount amount = 0;   ///< The hammer price, or the amount of the charge.
  sale::Amount total = 0;    ///< With premium and tax. Negative for a credit that is not issued yet.
  std::string invoice = {};  ///< Empty if the line is not invoiced yet.
  bool paid = false;
  ledger::Handover handover = ledger::Handover::waiting;
  std::uint64_t extra = 0;
  std::string sale = {};
  sale::Paddle paddle = 0;
  bool outdated = false;  ///< The next billing corrects the invoice. Until then, none of its lots can leave.
  GAVEL_FIELDS(kind, lot, description, amount, total, invoice, paid, handover, extra, sale, paddle, outdated);
};

/// The buyer's purchases in another sale.
struct CashierSale {
  std::string sale = {};
  std::string title = {};
  Money uninvoiced = {};
  Money balance = {};
  bool can_include = false;  ///< It has the desk's currency, and no refund is due in it.
  std::string problem = {};  ///< Why the amounts may be incomplete.
  GAVEL_FIELDS(sale, title, uninvoiced, balance, can_include, problem);
};

struct CashierAccount {
  Buyer buyer = {};
  std::vector<ledger::BuyerSale> sales = {};  ///< Those that the desk checks out, starting with its own.
  std::vector<CashierSale> others = {};       ///< All but the desk's own, whether they are checked out or not.
  WallTime today = {};                        ///< The earliest payment that counts as part of this visit.
  std::vector<CashierSale> unreadable = {};   ///< The `others` that could not pass their results to the ledger.

  /// What is invoiced and not credited, and then what the next billing adds or credits.
  std::vector<CashierLine> lines() const;
  /// Lots that this buyer has received and no longer owns, or has bought after another buyer received them.
  std::vector<CashierLine> earlier_handovers() const;
  /// Invoices and credit notes, oldest first. Those of other sales count only if they are open or were paid today.
  std::vector<ledger::Statement> documents() const;
  bool needs_billing() const;
  /// Whether the next billing charges a lot with neither a tax treatment nor a tax rate.
  bool lacks_tax_treatment() const;
  /// The invoices for which money has been received.
  std::vector<ledger::Statement> paid_invoices() const;
  /// What is due in all sales. If nothing is, it is negative for a refund that is due.
  sale::Amount balance() const;
  sale::Amount uninvoiced() const;
  /// For an extra line.
  ledger::Party party() const {
    return {.person = buyer.entry.person, .account = buyer.entry.name, .key = buyer.entry.party};
  }
};

/// Includes every lot of `sale` that was sold before this call, on any of the buyer's paddles.
cli::ClusterResult<CashierAccount> read_cashier_account(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                        sale::Paddle paddle, bool all_sales);
/// Reads only the ledger again, to show the effect of a step that directly followed read_cashier_account().
cli::ClusterResult<void> update_cashier_account(cli::Cluster& cluster, const std::string& sale, bool all_sales,
                                                CashierAccount& account);
/// The lots that bill_buyer would bill again, because a restore may have undone their correction.
std::vector<std::string> lots_credited_before_restore(cli::Cluster& cluster, const CashierAccount& account);
/// A cashier cannot read other buyers' lines and handovers, so this finds no doubts about those.
cli::ClusterResult<BillingCheck> check_billing(cli::Cluster& cluster, const CashierAccount& account);
/// Resolves the doubts, and issues this buyer's invoice in each sale, and the credit notes for corrected lots.
cli::ClusterResult<void> bill_buyer(cli::Cluster& cluster, const CashierAccount& account);
/// A cluster without transfers books each part as a payment of its own.
cli::ClusterResult<void> record_desk_payment(cli::Cluster& cluster, const ledger::RecordTransfer& transfer);

/// Each returns a PDF file, and fails if there is nothing to print. `source` has a cluster.
cli::ClusterResult<Bytes> print_invoices(DocumentSource& source, const CashierAccount& account);
cli::ClusterResult<Bytes> print_receipt(DocumentSource& source, const CashierAccount& account);

}  // namespace gavel::staff
