// Decides which documents and transfers a sale needs. Nothing here changes its input: each function returns new
// records without IDs or numbers, which the ledger stores.
#pragma once

#include <map>
#include <set>
#include <string>
#include <vector>

#include "common/base/result.hpp"
#include "common/house/ledger/received_money.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

/// Whether a consignor charges VAT, for each person whose standing terms state it.
using VatChoices = std::map<std::uint64_t, bool>;

/// Everything that the ledger holds about one sale.
struct Books {
  Settings settings = {};
  SaleTerms terms = {};
  std::vector<LotResult> results = {};  ///< In any order.
  std::vector<Extra> extras = {};
  std::vector<Agreement> agreements = {};
  std::vector<Statement> statements = {};  ///< Documents of every kind, in the order of issue.
  Level level = kLevel;                    ///< The feature level whose rules apply.
  std::vector<Agreement> standing = {};    ///< Today's standing commissions of the sale's consignors.
  /// The tax tables that the documents were priced with, by LineTerms::tax_revision.
  std::map<std::uint32_t, TaxTable> tax_tables = {};
  Disputes disputes = {};                       ///< Only `paid_only` and the checks of payouts need them.
  std::map<Paddle, std::uint64_t> people = {};  ///< The person who holds each paddle. identify() fills it in.
  VatChoices vat = {};
};

/// Whether the paddles are equal, or share their invoices because one person holds both.
bool share_invoices(const Books& books, Paddle one, Paddle other);

/// Compares IDs if both parties have one, and names otherwise.
bool is_same_party(const Party& one, const Party& other);

/// Credit notes for lines that no longer match the results, and then invoices for what is not billed, in the order of
/// the paddles. `only` selects one buyer, or all if it is 0. Storing only the first few is safe: the next call returns
/// the rest. Fails if a lot names a treatment that the tax table lacks.
/// A changed rate or ownership corrects an invoice only with `reissue`. Without it, a line that is issued again keeps
/// its tax table (fixed_terms.hpp).
Result<std::vector<Document>> invoices_due(const Books& books, Paddle only, WallTime now, bool reissue = false);
/// Whether the lot of this line is still sold at that hammer price and, for an invoice, to that buyer.
bool matches_result(const Books& books, const Document& document, const Line& line);
bool matches_result(const LotResult& lot, const Document& document, const Line& line);
/// The credit notes and settlement corrections for a lot whose sale was cancelled.
std::vector<Document> corrections_for_lot(const Books& books, const std::string& lot, const std::string& reason,
                                          WallTime now);
/// Whether the next invoices_due() would credit a line of this invoice. Such an invoice must not be charged to a card.
bool is_outdated(const Books& books, DocumentId invoice);
std::set<DocumentId> outdated_invoices(const Books& books);

struct SettleOptions {
  std::optional<Party> only = {};
  bool paid_only = false;  ///< Leaves out lots whose invoice is not paid (received_money.hpp).
  bool reissue = false;    ///< Applies today's commissions, VAT choices and tax table, also to issued settlements.
};
/// Corrections for lots whose hammer price, consignor or tax treatment has changed, and then settlements for invoiced
/// lots that are not settled. A lot without a consignor stays unsettled.
Result<std::vector<Document>> settlements_due(const Books& books, const SettleOptions& options, WallTime now);

struct CreditOptions {
  std::vector<std::string> lots = {};  ///< Cancels only the lines of these lots.
  Amount amount = 0;                   ///< Cancels no line, and takes this amount, including tax, off an invoice.
  std::string reason = {};
};
/// A correction that staff ask for. Without lots or an amount it cancels the whole invoice or settlement. The next
/// invoices_due() or settlements_due() issues the cancelled lines again, with the current details.
Result<Document> correction_of(const Books& books, DocumentId document, const CreditOptions& options, WallTime now);

/// Pairs of payments that move an excess to the same party's open documents. Call it after storing new documents.
std::vector<Payment> offsets_due(const std::vector<Statement>& statements, WallTime now);
/// The same, but the excess of a corrected document first pays its replacement. If that is still one of the `drafts`,
/// the money waits for it.
std::vector<Payment> offsets_following_lines(const std::vector<Statement>& statements,
                                             const std::vector<Document>& drafts, WallTime now);
/// Pairs of payments that pay consignors' own invoices out of their settlements.
std::vector<Payment> nettings_due(const std::vector<Statement>& statements, const std::optional<Party>& only,
                                  WallTime now);
/// Pairs of payments that undo a netting once corrections have left both its invoice and its settlement overpaid.
std::vector<Payment> netting_reversals_due(const std::vector<Statement>& statements, WallTime now);

struct PaymentEntry {
  Amount amount = 0;  ///< 0: the whole balance.
  bool refund = false;
  Method method = Method::bank;
  std::string reference = {};
  bool allow_excess = false;          ///< Accepts more than the balance of an invoice.
  bool may_settle_when_full = false;  ///< Accepts the whole balance even if the document has kMaxPayments payments.
};
/// Checks a payment, refund or payout that staff enter.
Result<Payment> payment_for(const Statement& statement, const PaymentEntry& entry, WallTime now);

/// The invoice for a purchase in the shop. `price` is for the whole quantity and includes tax.
Document shop_invoice(const Settings& settings, const Party& buyer, const std::string& item, std::uint32_t quantity,
                      Money price, WallTime now);
/// A further line for such an invoice.
Line shop_line(const Settings& settings, const Party& buyer, const std::string& item, std::uint32_t quantity,
               Amount price);
/// The credit note that cancels all lines of an invoice without earlier corrections.
Document cancellation_of(const Document& invoice, const std::string& reason, WallTime now);

}  // namespace gavel::ledger
