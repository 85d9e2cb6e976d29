// A sale's own invoices, credit notes and payments, below feature level 3. What was issued stays as it is: a result
// that changes afterwards is credited and billed again. At level 3 they move to the ledger, and this copy no longer
// changes.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "common/base/rope.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/house/sale/ledger_link.hpp"
#include "node/services/records.hpp"

namespace gavel::sale {

class SaleBook;

class Billing {
 public:
  /// Limits for one invoice and for the whole sale. A buyer with more lines gets several invoices.
  static constexpr std::size_t kMostLines = 1'000;
  static constexpr std::size_t kMostLinesInAll = 10 * kMaxLots;
  /// The limit for one invoice. Attempts through the payment service may use only half of it.
  static constexpr std::size_t kMostPayments = 64;

  /// Invoice number N is at index N - 1.
  const std::vector<Invoice>& invoices() const { return invoices_; }
  /// The invoices and credit notes that would bring billing up to date for the paddle `only`, or for all if it is 0.
  std::vector<Invoice> due(const SaleBook& book, Paddle only) const;
  /// Also applies each buyer's overpayments to their unpaid invoices.
  Result<void> issue(const SaleBook& book, std::vector<Invoice> due);
  /// Gives each invoice a copy of the terms that it shows, unless it has one. Call it before the terms change.
  void freeze(const Terms& terms);

  /// Records a manual payment or refund. Like a credit note, it cancels the invoice's pending charge.
  Result<void> enter(const SaleBook& book, const EnterPayment& payment);
  /// Starts a charge through the payment service. Fails if the invoice needs a correction.
  Result<void> begin(const SaleBook& book, const Pay& pay);
  /// Records the payment service's response. It is idempotent.
  void end(const Charged& charged);

  const LedgerLink& link() const { return link_; }
  LedgerLink& link() { return link_; }

  void append_to(RopeBuilder& snapshot) const;
  Result<void> read_from(RecordReader& reader, const SaleBook& book);

 private:
  void file(Invoice invoice);
  void offset(const SaleBook& book);
  bool awaits_credit(const SaleBook& book, const Invoice& invoice) const;
  Result<Invoice*> payable(const SaleBook& book, std::uint32_t number);

  struct Place {
    std::uint32_t invoice = 0;
    std::size_t line = 0;
  };
  std::vector<Invoice> invoices_;
  LedgerLink link_;
  std::size_t lines_ = 0;
  std::map<std::string, Place> billed_;   ///< The invoice lines that have not been credited, by lot number.
  std::map<std::string, Place> pending_;  ///< The pending payments, by idempotency key.
};

}  // namespace gavel::sale
