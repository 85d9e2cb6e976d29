// The ledger's messages about a customer's money across documents and sales. A transfer is one movement of money, such
// as a cheque. It has a payment row on each document that it pays. Kinds 7100 to 7124.
#pragma once

#include <cstdint>
#include <string>
#include <variant>
#include <vector>

#include "common/wire/ledger/advances.hpp"
#include "common/wire/ledger/messages.hpp"
#include "common/wire/services/doubts.hpp"

namespace gavel::ledger {

/// The ID of the transfer's first payment row. A payment from before feature level 5 is a transfer of its own.
using TransferId = std::uint64_t;

inline constexpr std::size_t kMaxTransferParts = 200;

struct TransferPart {
  std::string document = {};  ///< Its number.
  Amount amount = 0;
  GAVEL_FIELDS(document, amount);
  bool operator==(const TransferPart&) const = default;
};

// Commands.

/// Records one payment for several invoices of one currency. Either all parts are booked, or none.
struct RecordTransfer {
  static constexpr std::uint64_t kKind = 7100;
  static constexpr Level kSince = level_of(Feature::customer_balances);
  std::vector<TransferPart> parts = {};  ///< Each amount is above 0, and at most the invoice's balance.
  Method method = Method::bank;
  std::string reference = {};
  // The other fields are as in RecordPayment.
  WallTime date = {};
  std::string idempotency_key = {};
  bool by_clerk = false;
  std::string recorded_by = {};
  wire::Despite despite = {};
  GAVEL_FIELDS(parts, method, reference, date, idempotency_key, by_clerk, recorded_by, despite);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::doubts) ? 8 : 7; }
};
/// Reverses a whole payment, refund or payout that staff recorded. Exactly one row of the document must match.
struct ReverseTransfer {
  static constexpr std::uint64_t kKind = 7101;
  static constexpr Level kSince = level_of(Feature::customer_balances);
  std::string document = {};   ///< One that the transfer paid, directly or through offsets.
  std::string reference = {};  ///< Empty: any.
  std::uint64_t payment = 0;   ///< The ID of a payment row. 0: any.
  // The other fields are as in RecordPayment.
  WallTime date = {};
  std::string idempotency_key = {};
  std::string recorded_by = {};
  GAVEL_FIELDS(document, reference, payment, date, idempotency_key, recorded_by);
};
/// Sets what a customer owes against what the house owes that customer, also across sales.
struct OffsetBalances {
  static constexpr std::uint64_t kKind = 7102;
  static constexpr Level kSince = level_of(Feature::customer_balances);
  std::string document = {};
  std::vector<TransferPart> against = {};  ///< Documents that are open in the other direction. Amounts are above 0.
  std::string idempotency_key = {};
  WallTime date = {};  ///< Of the payout from which the debts are deducted. 0: now.
  wire::Despite despite = {};
  GAVEL_FIELDS(document, against, idempotency_key, date, despite);
  static constexpr std::size_t fields_at(Level level) {
    return has(level, Feature::doubts) ? 5 : has(level, Feature::closed_periods) ? 4 : 3;
  }
};
/// As sale::Pay, but it also works after the sale is archived. The reply is Done.
struct PayOwnInvoice {
  static constexpr std::uint64_t kKind = 7103;
  static constexpr Level kSince = level_of(Feature::customer_balances);
  std::string account = {};  ///< With a login, the gateway fills it in, and sets `vouched`.
  std::string document = {};
  bool vouched = false;
  GAVEL_FIELDS(account, document, vouched);
};
/// The ledger's leader sends this when an invoice from the cashier's desk has waited long enough for its payment.
struct SendDeferredMail {
  static constexpr std::uint64_t kKind = 7104;
  static constexpr Level kSince = level_of(Feature::customer_balances);
  GAVEL_FIELDS();
};
using TransferCommand = std::variant<RecordTransfer, ReverseTransfer, OffsetBalances, PayOwnInvoice, SendDeferredMail,
                                     RecordAdvance, RemoveAdvance>;

struct TransferBooked {
  static constexpr std::uint64_t kKind = 7108;
  static constexpr Level kSince = level_of(Feature::customer_balances);
  TransferId transfer = 0;
  Amount amount = 0;                        ///< The money that moved, with the sign of its payment rows.
  std::vector<std::string> documents = {};  ///< Those that have new rows.
  GAVEL_FIELDS(transfer, amount, documents);
};
/// A refusal is Refused.
using TransferReply = std::variant<TransferBooked>;

// Queries.

/// The open documents of one customer, oldest first. Set one of the first three fields.
struct AskBalance {
  static constexpr std::uint64_t kKind = 7110;
  static constexpr Level kSince = level_of(Feature::customer_balances);
  std::string document = {};  ///< The customer is the recipient of this document.
  std::uint64_t person = 0;
  std::string login = {};
  DocumentId after = 0;
  GAVEL_FIELDS(document, person, login, after);
};
/// Lists the payment rows that belong to a transfer, in the order of their IDs.
struct AskTransfers {
  static constexpr std::uint64_t kKind = 7111;
  static constexpr Level kSince = level_of(Feature::customer_balances);
  std::uint64_t after = 0;
  GAVEL_FIELDS(after);
};
/// As AskBuyerAccount, for all paddles and sales of the buyer who holds this paddle.
struct AskBuyerSales {
  static constexpr std::uint64_t kKind = 7112;
  static constexpr Level kSince = level_of(Feature::customer_balances);
  std::string sale = {};
  Paddle paddle = 0;
  std::string tax_exemption = {};
  WallTime paid_since = {};  ///< Another sale in which nothing is left to do is listed if it has a later payment.
  GAVEL_FIELDS(sale, paddle, tax_exemption, paid_since);
};
using TransferQuestion = std::variant<AskBalance, AskTransfers, AskBuyerSales, AskAdvances>;

struct OpenDocument {
  std::string number = {};
  DocumentKind kind = DocumentKind::invoice;
  std::string sale = {};
  Currency currency = {};
  Amount owed = 0;  ///< By the customer. Negative: the house owes it.
  GAVEL_FIELDS(number, kind, sale, currency, owed);
};
struct CustomerBalance {
  static constexpr std::uint64_t kKind = 7115;
  static constexpr Level kSince = level_of(Feature::customer_balances);
  std::vector<OpenDocument> documents = {};
  DocumentId next = 0;  ///< The `after` of the next page, or 0 if this is the last one.
  GAVEL_FIELDS(documents, next);
};

struct TransferredPayment {
  std::uint64_t payment = 0;  ///< Payment::id.
  TransferId transfer = 0;
  std::string recorded_by = {};  ///< The cashier's or admin's account. Empty without a login.
  GAVEL_FIELDS(payment, transfer, recorded_by);
};
struct TransferredPayments {
  static constexpr std::uint64_t kKind = 7116;
  static constexpr Level kSince = level_of(Feature::customer_balances);
  std::vector<TransferredPayment> payments = {};
  std::uint64_t next = 0;  ///< The `after` of the next page, or 0 if this is the last one.
  GAVEL_FIELDS(payments, next);
};

/// A buyer's purchases in one sale, with the documents as that buyer may see them.
struct BuyerSale {
  std::string sale = {};
  std::string title = {};
  Currency currency = {};
  std::vector<Statement> documents = {};
  std::vector<Document> drafts = {};      ///< What billing would issue now.
  std::vector<Delivery> deliveries = {};  ///< Of these lots, to any buyer.
  std::vector<SaleParty> bidders = {};    ///< The buyer's paddles.
  std::string problem = {};               ///< Why the drafts cannot be computed.
  GAVEL_FIELDS(sale, title, currency, documents, drafts, deliveries, bidders, problem);
};
struct BuyerSales {
  static constexpr std::uint64_t kKind = 7117;
  static constexpr Level kSince = level_of(Feature::customer_balances);
  std::vector<BuyerSale> sales = {};  ///< The sale of the query comes first.
  /// The sales that pass their results to the ledger as they change. Any other needs sale::PassResults once.
  std::vector<std::string> known = {};
  GAVEL_FIELDS(sales, known);
};
/// A refusal is Refused.
using TransferAnswer = std::variant<CustomerBalance, TransferredPayments, BuyerSales, Advances>;

}  // namespace gavel::ledger

GAVEL_CODECS(extern, gavel::ledger::TransferCommand);
GAVEL_CODECS(extern, gavel::ledger::TransferReply);
GAVEL_CODECS(extern, gavel::ledger::TransferQuestion);
GAVEL_CODECS(extern, gavel::ledger::TransferAnswer);
