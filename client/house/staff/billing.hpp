// Bills a sale's buyers and settles with its consignors.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "client/house/staff/progress.hpp"
#include "client/house/staff/shop_settlements.hpp"
#include "client/remote/house/remote_sale.hpp"
#include "common/wire/ledger/payouts.hpp"

namespace gavel::staff {

using Statements = std::vector<ledger::Statement>;

struct BillRequest {
  std::string buyer = {};  ///< Empty selects all buyers.
  bool reissue = false;    ///< Also replaces invoices whose rates have changed.
};
/// What billing would issue, and why that may be a mistake.
struct BillingCheck {
  Statements drafts = {};
  bool has_tax_table = false;
  /// A sale that is restored alone loses the corrections since its backup, but the ledger keeps their credit notes.
  std::vector<std::string> credited_before_restore = {};
  /// Their extra lines are credited or omitted, because a restore has lost their paddle and another buyer has it.
  std::vector<std::string> buyers_lost = {};
  std::vector<std::string> handed_over = {};  ///< The lots that have left with another buyer.

  wire::Doubts doubts() const;
};
/// Reads the sale's books once, so it needs an admin.
cli::ClusterResult<BillingCheck> check_billing(cli::Cluster& cluster, cli::RemoteSale& sale,
                                               const BillRequest& request);
cli::ClusterResult<bool> has_tax_table(cli::Cluster& cluster);
/// Resolves the doubts, issues the invoices and credit notes that are due, and returns them.
cli::ClusterResult<Statements> bill_sale(cli::Cluster& cluster, cli::RemoteSale& sale, const BillRequest& request,
                                         const StepProgress& progress = {});
/// The lots that these drafts bill with a buyer and a price that were credited before `time`.
std::vector<std::string> lots_credited_before(WallTime time, const Statements& issued,
                                              const std::vector<ledger::Document>& drafts);

/// The credited lots of this invoice that are still sold to its buyer. Empty if its sale cannot tell.
std::vector<std::string> lots_to_invoice_again(cli::Cluster& cluster, const ledger::Statement& invoice);

struct SettleRequest {
  std::string consignor = {};  ///< The seller as the catalogue names them. Empty selects all.
  bool paid_only = false;      ///< Leaves out lots whose buyer has not paid in full.
  bool net = false;            ///< Pays the consignors' own invoices out of their settlements.
  bool preview = false;        ///< Returns drafts and issues nothing.
  bool reissue = false;        ///< Applies today's commissions and tax table, also to issued settlements.
};
struct Settled {
  Statements settlements = {};
  /// What the new settlements have paid of each invoice, by a label such as "winter-0007 (Ann Miller)".
  std::map<std::string, sale::Amount> netted = {};
  std::vector<payouts::LotWarning> warnings = {};  ///< About the settlements that are new or were netted.
  std::vector<payouts::LotWarning> left_out = {};  ///< Why sold lots with a consignor are still not settled.
  wire::Doubts netting_doubts = {};                ///< Only in a preview.
};
/// Resolves the doubts, and issues the settlements that are due, also for the sale's lots that the shop has sold.
cli::ClusterResult<Settled> settle_sale(cli::Cluster& cluster, cli::RemoteSale& sale, const SettleRequest& request,
                                        const StepProgress& progress = {});
/// The same for the shop alone.
cli::ClusterResult<Statements> settle_shop(cli::Cluster& cluster, const ProceedsFilter& filter,
                                           const Progress& progress = {});

/// VAT that a settlement pays out or omits only because of a VAT ID, which consignors can enter and remove.
struct UnconfirmedVat {
  std::uint64_t person = 0;
  std::string name = {};
  Money tax = {};
  bool omitted = false;
  GAVEL_FIELDS(person, name, tax, omitted);
};
std::vector<UnconfirmedVat> unconfirmed_vat_in(const Statements& statements);

/// Whether this invoice has a lot with neither a tax treatment nor a tax rate.
bool lacks_tax_treatment(const ledger::Document& document);
/// Whether this invoice exempts an intra-EU supply, but does not show the buyer's VAT ID.
bool lacks_vat_id(const ledger::Document& document);

/// The invoices of `buyer`, or else all. A user who may not read all gets those of `own_name()`, if that is set.
cli::ClusterResult<std::vector<sale::Invoice>> visible_invoices(cli::RemoteSale& sale, const std::string& buyer,
                                                                const std::function<std::string()>& own_name);
/// Staff can read the ledger's own records, which also have the buyers' names. Other users keep what they have.
void add_ledger_details(cli::Cluster& cluster, const std::string& sale, Statements& statements);

}  // namespace gavel::staff
