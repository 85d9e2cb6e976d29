// What a sale keeps about the ledger: the billing commands that wait for it, their outcomes, and the archive's copy of
// the documents. All of it is empty below feature level 3.
#pragma once

#include <cstdint>
#include <vector>

#include "common/wire/sale/messages.hpp"

namespace gavel::ledger {
struct AskSaleInvoices;
}

namespace gavel::sale {

class SaleBook;
struct LotRecord;

struct LedgerRequest {
  std::uint64_t ticket = 0;
  Bytes command = {};
  Paddle paddle = 0;  ///< Of the bidder that the command names.
  GAVEL_FIELDS(ticket, command, paddle);
  bool operator==(const LedgerRequest&) const = default;
};
struct LedgerOutcome {
  std::uint64_t ticket = 0;
  Bytes reply = {};
  GAVEL_FIELDS(ticket, reply);
  bool operator==(const LedgerOutcome&) const = default;
};

struct LedgerLink {
  static constexpr std::size_t kMostRequests = 256;
  /// Buyers' requests to pay leave the last places to staff.
  static constexpr std::size_t kPlacesForStaff = 32;
  static constexpr std::size_t kMostOutcomes = 2 * kMostRequests;

  bool started = false;  ///< The sale passes its results to the ledger.
  bool moved = false;    ///< The ledger has the invoices that the sale issued itself.
  std::uint64_t version = 0;
  std::uint64_t tickets = 0;
  std::vector<LedgerRequest> requests = {};  ///< The ledger runs them in this order.
  std::vector<LedgerOutcome> outcomes = {};
  Bytes documents = {};  ///< Records of ledger::DocumentView. They are complete once the sale is archived.
  GAVEL_FIELDS(started, moved, version, tickets, requests, outcomes, documents);
  bool operator==(const LedgerLink&) const = default;

  /// Call it whenever a result or the terms may have changed.
  void touch() { version += started ? 1 : 0; }
  /// Records the outcome of the first request, and removes that request.
  void finish(Level level, const Done& done);
  /// Ends all requests after a restore, because the ledger may have run them already.
  void abandon();
};

/// Fails if the result may have an invoice. It may then be paid or collected, which only the ledger knows.
Result<void> check_clerk_may_change(const SaleBook& book, const LotRecord& lot);
/// Whether the ledger serves the sale's invoices.
bool has_invoices_in_ledger(const SaleBook& book);
/// The response to AskInvoices if has_invoices_in_ledger().
Answer invoices_in_ledger(const SaleBook& book, const AskInvoices& ask, Level level);
/// The invoices as they were when the sale was archived, for a file without the ledger.
Answer archived_invoices(const SaleBook& book, const ledger::AskSaleInvoices& ask);
RequestOutcome outcome_of(const LedgerLink& link, std::uint64_t ticket);
/// The PDF files of an archived sale's documents, so that a backup of the sale includes them.
void for_each_archived_file(const SaleBook& book, const files::HashVisitor& visit);
ArchivedDocuments archived_documents(const SaleBook& book, std::uint64_t after);

/// Commands that can change what the ledger needs without an event about a lot.
template <class T>
inline constexpr bool kMayChangeResults =
    std::same_as<T, SetTerms> || std::same_as<T, PutLot> || std::same_as<T, Import> || std::same_as<T, Register> ||
    std::same_as<T, RegisterBidders> || std::same_as<T, Enrol> || std::same_as<T, RecordOwner>;

/// The commands that SaleService::on_billing handles.
template <class T>
concept BillingCommand = std::same_as<T, IssueInvoices> || std::same_as<T, EnterPayment> || std::same_as<T, Pay> ||
    std::same_as<T, Charged> || std::same_as<T, Archive> || std::same_as<T, IssueSettlements> ||
    std::same_as<T, PassResults> || std::same_as<T, RequestFinished> || std::same_as<T, InvoicesMoved> ||
    std::same_as<T, KeepDocuments> || std::same_as<T, CancelSale>;

}  // namespace gavel::sale
