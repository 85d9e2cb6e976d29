// The ledger's messages about documents and payments, and those by which sales and the shop pass their results to it.
// Kinds 7000 to 7199. Settings, card payments and stored files have their own headers.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <variant>
#include <vector>

#include "common/base/features.hpp"
#include "common/wire/codec.hpp"
#include "common/wire/ledger/changes.hpp"
#include "common/wire/ledger/files.hpp"
#include "common/wire/ledger/parties.hpp"
#include "common/wire/ledger/records.hpp"
#include "common/wire/ledger/standing_terms.hpp"
#include "common/wire/services/doubts.hpp"
#include "common/wire/shop/purchase.hpp"

namespace gavel::ledger {

inline constexpr std::string_view kGroupName = "house/ledger";
/// A sale passes its results in pages of this many lots.
inline constexpr std::size_t kLotsPerPage = 32;
/// The most payload of one command that a node sends in several parts.
inline constexpr std::size_t kPieceBytes = std::size_t{48} << 10U;

/// A document with its payments, as queries return it.
struct DocumentView {
  Statement statement = {};
  std::optional<DocumentFile> file = {};  ///< Absent until the PDF is stored.
  GAVEL_FIELDS(statement, file);
};

// Commands of staff.

/// Records a payment or refund of an invoice, or a payout of a settlement. The reply is Done or Refused.
struct RecordPayment {
  static constexpr std::uint64_t kKind = 7000;
  static constexpr Level kSince = 3;
  std::string document = {};  ///< Its number.
  Amount amount = 0;          ///< 0: the whole balance.
  bool refund = false;
  Method method = Method::bank;
  std::string reference = {};
  bool allow_excess = false;
  /// If a command with this key has succeeded, the ledger repeats its reply and books nothing. Empty: no key.
  std::string idempotency_key = {};
  WallTime date = {};     ///< When the money moved. 0: now.
  bool force = false;     ///< Accepts a payout although its settlement is outdated or a buyer disputes a payment.
  bool by_clerk = false;  ///< The gateway sets it for a cashier, who may not record payouts.
  std::string recorded_by = {};  ///< The gateway fills in the account that is logged in.
  wire::Despite despite = {};
  GAVEL_FIELDS(document, amount, refund, method, reference, allow_excess, idempotency_key, date, force, by_clerk,
               recorded_by, despite);
  static constexpr std::size_t fields_at(Level level) {
    return has(level, Feature::doubts)               ? 12
           : has(level, Feature::customer_balances)  ? 11
           : has(level, Feature::ledger_corrections) ? 10
                                                     : 6;
  }
};
/// Clears the balance of an invoice or a settlement without a payment. The reply is Done or Refused.
struct WriteOff {
  static constexpr std::uint64_t kKind = 7001;
  static constexpr Level kSince = level_of(Feature::ledger_corrections);
  std::string document = {};
  Amount amount = 0;  ///< Without a sign. 0: the whole balance, if it is small.
  std::string reason = {};
  bool undo = false;                 ///< Reverses the document's write-offs.
  std::string idempotency_key = {};  ///< As in RecordPayment.
  WallTime date = {};
  wire::Despite despite = {};
  GAVEL_FIELDS(document, amount, reason, undo, idempotency_key, date, despite);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::doubts) ? 7 : 6; }
};

// Commands of a sale's leader. Each may arrive twice, or late from a former leader.

/// Identifies a state of a sale's results. The ledger ignores commands from an earlier state than it has seen.
struct Stamp {
  std::string sale = {};
  std::string epoch = {};     ///< Names the sale's latest restore. Empty if it was never restored.
  std::uint64_t version = 0;  ///< Rises within an epoch.
  GAVEL_FIELDS(sale, epoch, version);
};

/// Tells the ledger what the sale has. The reply is Missing.
struct OfferResults {
  static constexpr std::uint64_t kKind = 7010;
  static constexpr Level kSince = 3;
  Stamp stamp = {};
  SaleTerms terms = {};
  std::string identity = {};       ///< Unique to the sale. It is part of its payment keys.
  std::vector<Digest> pages = {};  ///< Of each encoded page of results.
  Digest invoices = {};            ///< Of the invoices that the sale issued itself; 0 if there are none.
  bool restored_cluster = false;   ///< The cluster was restored or recovered at some time.
  GAVEL_FIELDS(stamp, terms, identity, pages, invoices, restored_cluster);
};
struct PassedLot {
  LotResult result = {};
  bool without_account = false;  ///< An account with the buyer's name belongs to somebody else.
  GAVEL_FIELDS(result, without_account);
};
struct ResultsPage {
  std::vector<PassedLot> lots = {};     ///< Only those that have ended.
  std::vector<SaleParty> parties = {};  ///< The pages after the lots list the sale's bidders and sellers.
  GAVEL_FIELDS(lots, parties);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::party_ids) ? 2 : 1; }
};
/// Replaces one page of results.
struct PutResults {
  static constexpr std::uint64_t kKind = 7011;
  static constexpr Level kSince = 3;
  Stamp stamp = {};
  std::uint32_t index = 0;
  ResultsPage page = {};
  GAVEL_FIELDS(stamp, index, page);
};
/// An invoice that a sale issued below feature level 3.
struct MovedInvoice {
  sale::Invoice invoice = {};  ///< With its `name`.
  std::string corrects = {};   ///< The name of the invoice that it corrects.
  std::uint64_t person = 0;
  bool without_account = false;
  GAVEL_FIELDS(invoice, corrects, person, without_account);
};
/// A piece of a sequence of MovedInvoice records, each preceded by its length. With the last piece, the ledger stores
/// all invoices that it does not have yet.
struct MoveInvoices {
  static constexpr std::uint64_t kKind = 7012;
  static constexpr Level kSince = 3;
  Stamp stamp = {};
  Digest whole = {};
  std::uint64_t offset = 0;
  Bytes piece = {};
  bool last = false;
  GAVEL_FIELDS(stamp, whole, offset, piece, last);
};
/// Runs a billing command that a client sent to the sale, once. The reply is Finished, PartiesNeeded or Stale.
struct RunSaleRequest {
  static constexpr std::uint64_t kKind = 7013;
  static constexpr Level kSince = 3;
  Stamp stamp = {};
  std::uint64_t ticket = 0;  ///< Rises with each request of the sale.
  Bytes command = {};        ///< An encoded sale::Command.
  Paddle paddle = 0;         ///< Of the bidder that the command names.
  std::uint64_t person = 0;
  std::vector<Party> parties = {};
  GAVEL_FIELDS(stamp, ticket, command, paddle, person, parties);
};
/// Reads a sale's documents for its archive. The reply is Documents.
struct ExportDocuments {
  static constexpr std::uint64_t kKind = 7014;
  static constexpr Level kSince = 3;
  std::string sale = {};
  DocumentId after = 0;
  GAVEL_FIELDS(sale, after);
};

// Commands of other nodes.

/// Paid purchases of the shop. The reply is Done, or PartiesNeeded for the buyers who will get an invoice.
struct RecordPurchases {
  static constexpr std::uint64_t kKind = 7015;
  static constexpr Level kSince = 3;
  std::vector<shop::Purchase> purchases = {};
  std::string zone = {};
  std::vector<Party> parties = {};
  bool restored_cluster = false;  ///< As in OfferResults.
  GAVEL_FIELDS(purchases, zone, parties, restored_cluster);
};
/// Whether money is still owed by or to a person. The reply is Unpaid.
struct CheckUnpaid {
  static constexpr std::uint64_t kKind = 7016;
  static constexpr Level kSince = 3;
  std::vector<std::uint64_t> people = {};  ///< The person's ID, and the IDs that were merged into it.
  std::string account = {};
  GAVEL_FIELDS(people, account);
};
using Command =
    std::variant<RecordPayment, OfferResults, PutResults, MoveInvoices, RunSaleRequest, ExportDocuments,
                 RecordPurchases, CheckUnpaid, WriteOff, FollowLinks, ConfirmRecipient, ImportStandingTerms>;

// Replies.

struct Refused {
  static constexpr std::uint64_t kKind = 7030;
  static constexpr Level kSince = 3;
  std::string message = {};
  bool not_found = false;
  std::string code = {};  ///< See refusal_code.hpp.
  wire::Doubts doubts = {};
  GAVEL_FIELDS(message, not_found, code, doubts);
  static constexpr std::size_t fields_at(Level at) {
    return has(at, Feature::doubts) ? 4 : has(at, Feature::refusal_codes) ? 3 : 2;
  }
};
struct Done {
  static constexpr std::uint64_t kKind = 7031;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// What the ledger lacks of an offer. If it lacks nothing, it accepts the sale's requests.
struct Missing {
  static constexpr std::uint64_t kKind = 7032;
  static constexpr Level kSince = 3;
  std::vector<std::uint32_t> pages = {};
  bool invoices = false;
  GAVEL_FIELDS(pages, invoices);
};
/// The ledger's state does not match the command. The sender must start again with an offer.
struct Stale {
  static constexpr std::uint64_t kKind = 7033;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// The sender must repeat the command with the details of these parties. Only `person` and `account` are set.
struct PartiesNeeded {
  static constexpr std::uint64_t kKind = 7034;
  static constexpr Level kSince = 3;
  std::vector<Party> parties = {};
  GAVEL_FIELDS(parties);
};
struct Finished {
  static constexpr std::uint64_t kKind = 7035;
  static constexpr Level kSince = 3;
  std::string refusal = {};     ///< Empty if the request succeeded.
  std::uint32_t first = 0;      ///< As sale::Done::invoice.
  std::uint32_t remaining = 0;  ///< As sale::Done::remaining.
  std::string code = {};        ///< See refusal_code.hpp.
  GAVEL_FIELDS(refusal, first, remaining, code);
  static constexpr std::size_t fields_at(Level at) { return has(at, Feature::refusal_codes) ? 4 : 3; }
};
struct Unpaid {
  static constexpr std::uint64_t kKind = 7036;
  static constexpr Level kSince = 3;
  std::string what = {};  ///< Such as "invoice winter-0004". Empty if nothing is open.
  GAVEL_FIELDS(what);
};
/// A page of documents, in the order of issue.
struct Documents {
  static constexpr std::uint64_t kKind = 7037;
  static constexpr Level kSince = 3;
  std::vector<DocumentView> documents = {};
  DocumentId next = 0;  ///< The `after` of the next page, or 0 if this is the last one.
  GAVEL_FIELDS(documents, next);
};
using Reply = std::variant<Refused, Done, Missing, Stale, PartiesNeeded, Finished, Unpaid, Documents, LinksFollowed>;

// Queries.

/// For staff. Each field that is set narrows the list. The response is Documents.
struct AskDocuments {
  static constexpr std::uint64_t kKind = 7050;
  static constexpr Level kSince = 3;
  std::optional<std::string> sale = {};  ///< An empty ID selects the shop.
  std::string number = {};               ///< Case is ignored.
  Paddle paddle = 0;
  std::string account = {};  ///< The buyer's or consignor's name in the sale.
  std::uint64_t person = 0;
  DocumentId after = 0;
  GAVEL_FIELDS(sale, number, paddle, account, person, after);
};
/// The documents of the account that is logged in, as their recipient may see them. The gateway fills in `account` and
/// `person`. The response is Documents.
struct AskOwnDocuments {
  static constexpr std::uint64_t kKind = 7051;
  static constexpr Level kSince = 3;
  std::string account = {};
  std::uint64_t person = 0;
  std::string number = {};  ///< Only this document.
  DocumentId after = 0;
  GAVEL_FIELDS(account, person, number, after);
};
/// A gateway sends this in place of a client's sale::AskInvoices. The response is a sale::Answer.
struct AskSaleInvoices {
  static constexpr std::uint64_t kKind = 7052;
  static constexpr Level kSince = 3;
  std::string sale = {};
  std::string bidder = {};
  std::uint64_t person = 0;  ///< The bidder's, whose name in the sale may have changed since an invoice was issued.
  std::uint32_t from = 1;
  Level level = kLevel;   ///< The feature level that the client can read.
  SaleParty party = {};   ///< If its key is set, it selects the invoices, and `bidder` and `person` do not.
  bool own_only = false;  ///< `bidder` is the account that is logged in, so a namesake's invoices are omitted.
  GAVEL_FIELDS(sale, bidder, person, from, level, party, own_only);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::party_ids) ? 7 : 5; }
};
/// For staff: when the ledger last booked this command. If the command has an idempotency key, only one with the same
/// key counts. The response is LastBooked.
struct AskLastBooked {
  static constexpr std::uint64_t kKind = 7080;
  static constexpr Level kSince = level_of(Feature::ledger_corrections);
  Bytes command = {};
  GAVEL_FIELDS(command);
};
struct LastBooked {
  static constexpr std::uint64_t kKind = 7081;
  static constexpr Level kSince = level_of(Feature::ledger_corrections);
  WallTime time = {};  ///< 0: never.
  GAVEL_FIELDS(time);
};
/// For the leader's alarms: the documents that the ledger refused because they did not balance.
struct AskUnbalanced {
  static constexpr std::uint64_t kKind = 7082;
  static constexpr Level kSince = level_of(Feature::ledger_corrections);
  GAVEL_FIELDS();
};
struct Unbalanced {
  static constexpr std::uint64_t kKind = 7083;
  static constexpr Level kSince = level_of(Feature::ledger_corrections);
  std::vector<std::string> refusals = {};  ///< The first few. They name no party and no amount.
  GAVEL_FIELDS(refusals);
};
/// For admins: which of up to people::kPage people have had a settlement, in any sale or in the shop.
struct AskSettledPeople {
  static constexpr std::uint64_t kKind = 7187;
  static constexpr Level kSince = level_of(Feature::batched_people);
  std::vector<std::uint64_t> people = {};
  GAVEL_FIELDS(people);
};
struct SettledPeople {
  static constexpr std::uint64_t kKind = 7188;
  static constexpr Level kSince = level_of(Feature::batched_people);
  std::vector<std::uint64_t> people = {};  ///< With the IDs of the query, even if they were merged.
  GAVEL_FIELDS(people);
};
using Question = std::variant<AskDocuments, AskOwnDocuments, AskSaleInvoices, AskLastBooked, AskUnbalanced,
                              AskRecipients, AskReassignedPaddles, AskChangedSales, AskSettledPeople>;
using Answer = std::variant<Refused, Documents, LastBooked, Unbalanced, Recipients, ReassignedPaddles, ChangedSales,
                            SettledPeople>;

// The shop's queue of paid purchases that the ledger has not recorded. These go to shop/products, from nodes only.

/// The response is products::Purchases.
struct AskUnrecordedPurchases {
  static constexpr std::uint64_t kKind = 3520;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
struct PurchasesRecorded {
  static constexpr std::uint64_t kKind = 3521;
  static constexpr Level kSince = 3;
  std::vector<std::uint64_t> purchases = {};
  GAVEL_FIELDS(purchases);
};
using ShopQuestion = std::variant<AskUnrecordedPurchases>;
using ShopCommand = std::variant<PurchasesRecorded>;

}  // namespace gavel::ledger

GAVEL_CODECS(extern, gavel::ledger::Command);
GAVEL_CODECS(extern, gavel::ledger::Reply);
GAVEL_CODECS(extern, gavel::ledger::Question);
GAVEL_CODECS(extern, gavel::ledger::Answer);
GAVEL_CODECS(extern, gavel::ledger::ShopQuestion);
GAVEL_CODECS(extern, gavel::ledger::ShopCommand);
