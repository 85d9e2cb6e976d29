// One buyer at the cashier's desk. This uses only requests that the role cashier allows.
#pragma once

#include <string>
#include <vector>

#include "client/staff/buyers.hpp"
#include "client/staff/document_source.hpp"
#include "common/wire/ledger/office.hpp"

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
  GAVEL_FIELDS(kind, lot, description, amount, total, invoice, paid, handover, extra);
};

struct CashierAccount {
  Buyer buyer = {};
  ledger::BuyerAccount books = {};

  /// What is invoiced and not credited, and then what the next billing adds or credits.
  std::vector<CashierLine> lines() const;
  /// The invoices for which money has been received.
  std::vector<ledger::Statement> paid_invoices() const;
  sale::Amount balance() const;
  sale::Amount uninvoiced() const;
  /// For an extra line.
  ledger::Party party() const {
    return {.person = buyer.entry.person, .account = buyer.entry.name, .key = buyer.entry.party};
  }
};

/// Includes every lot that was sold before this call.
cli::ClusterResult<CashierAccount> read_cashier_account(cli::Cluster& cluster, cli::RemoteSale& sale,
                                                        sale::Paddle paddle);
/// Issues this buyer's invoice, and the credit notes for corrected lots.
cli::ClusterResult<void> bill_buyer(cli::RemoteSale& sale, const CashierAccount& account);

/// Each returns a PDF file, and fails if there is nothing to print. `source` has a cluster.
cli::ClusterResult<Bytes> print_invoices(DocumentSource& source, const CashierAccount& account);
cli::ClusterResult<Bytes> print_receipt(DocumentSource& source, const CashierAccount& account);

}  // namespace gavel::staff
