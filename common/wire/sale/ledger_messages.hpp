// The messages by which a sale works with the ledger. From feature level 3 on, a sale queues each billing command and
// replies Deferred. Its leader runs the command in the ledger and records the outcome, and the gateway sends that
// outcome to the client in place of Deferred.
#pragma once

#include <cstdint>
#include <string>

#include "common/base/features.hpp"
#include "common/wire/codec.hpp"

namespace gavel::sale {

/// Issues settlements for invoiced lots, and corrections for settled lots whose result has changed.
struct IssueSettlements {
  static constexpr std::uint64_t kKind = 6090;
  static constexpr Level kSince = 3;
  std::string consignor = {};  ///< As the lots name the seller. Empty: all.
  bool paid_only = false;      ///< Leaves out lots whose invoice has a balance due.
  bool net = false;            ///< Pays the consignors' own invoices out of their settlements.
  std::uint32_t limit = 0;     ///< As in IssueInvoices.
  bool reissue = false;        ///< Applies today's commissions and tax table, also to issued settlements.
  GAVEL_FIELDS(consignor, paid_only, net, limit, reissue);
  static constexpr std::size_t fields_at(Level level) { return has(level, Feature::fixed_terms) ? 5 : 4; }
};
/// Cancels the sale of a lot. The buyer's bids become void and the lot is passed. The ledger then credits the lot's
/// invoice and corrects its settlement. Repeating the command issues only the corrections that are still missing.
struct CancelSale {
  static constexpr std::uint64_t kKind = 6330;
  static constexpr Level kSince = level_of(Feature::ledger_corrections);
  std::string lot = {};
  std::string reason = {};
  std::uint32_t paddle = 0;  ///< If set, the command is refused if the lot is sold to another paddle.
  GAVEL_FIELDS(lot, reason, paddle);
};
/// Succeeds once the ledger has the sale's current results. From then on, the sale passes every change by itself.
struct PassResults {
  static constexpr std::uint64_t kKind = 6091;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// The leader records what became of a request in the ledger.
struct RequestFinished {
  static constexpr std::uint64_t kKind = 6092;
  static constexpr Level kSince = 3;
  std::uint64_t ticket = 0;
  std::string refusal = {};  ///< Empty if it succeeded.
  std::uint32_t first = 0;
  std::uint32_t remaining = 0;
  std::uint64_t version = 0;  ///< Of the results that the ledger had.
  Digest documents = {};      ///< For Archive: of the documents that were sent with KeepDocuments.
  std::string code = {};      ///< See refusal_code.hpp.
  GAVEL_FIELDS(ticket, refusal, first, remaining, version, documents, code);
  static constexpr std::size_t fields_at(Level at) { return has(at, Feature::refusal_codes) ? 7 : 6; }
  bool operator==(const RequestFinished&) const = default;
};
/// The leader records that the ledger has the invoices that the sale issued below level 3.
struct InvoicesMoved {
  static constexpr std::uint64_t kKind = 6093;
  static constexpr Level kSince = 3;
  GAVEL_FIELDS();
};
/// A piece of the copy of the sale's documents that goes into its archive.
struct KeepDocuments {
  static constexpr std::uint64_t kKind = 6094;
  static constexpr Level kSince = 3;
  std::uint64_t ticket = 0;  ///< Of the Archive request.
  std::uint64_t offset = 0;
  Bytes piece = {};
  GAVEL_FIELDS(ticket, offset, piece);
};

/// The reply to a queued command. Clients never receive it.
struct Deferred {
  static constexpr std::uint64_t kKind = 6100;
  static constexpr Level kSince = 3;
  std::uint64_t ticket = 0;
  GAVEL_FIELDS(ticket);
};

/// A gateway's query for the outcome of a queued command.
struct AskOutcome {
  static constexpr std::uint64_t kKind = 6105;
  static constexpr Level kSince = 3;
  std::uint64_t ticket = 0;
  GAVEL_FIELDS(ticket);
};
/// For staff: the documents that an archived sale keeps, after the one with this ID.
struct AskArchivedDocuments {
  static constexpr std::uint64_t kKind = 6106;
  static constexpr Level kSince = 3;
  std::uint64_t after = 0;
  GAVEL_FIELDS(after);
};

struct RequestOutcome {
  static constexpr std::uint64_t kKind = 6110;
  static constexpr Level kSince = 3;
  Bytes reply = {};  ///< An encoded Reply. Empty while the command is queued.
  GAVEL_FIELDS(reply);
};
/// The response to a query that only the ledger can serve. Clients never receive it.
struct InLedger {
  static constexpr std::uint64_t kKind = 6111;
  static constexpr Level kSince = 3;
  Bytes question = {};  ///< An encoded ledger::Question.
  GAVEL_FIELDS(question);
};
struct ArchivedDocuments {
  static constexpr std::uint64_t kKind = 6112;
  static constexpr Level kSince = 3;
  Bytes page = {};  ///< An encoded ledger::Answer.
  GAVEL_FIELDS(page);
};

}  // namespace gavel::sale
