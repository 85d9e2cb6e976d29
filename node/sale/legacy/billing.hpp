// A sale's own invoices, credit notes and payments, below feature level 3. What was issued stays as it is: a result
// that changes afterwards is credited and billed again. At level 3 they move to the ledger, and this copy no longer
// changes.
#pragma once

#include <cstdint>
#include <map>
#include <string>
#include <vector>

#include "common/base/rope.hpp"
#include "common/wire/payment.hpp"
#include "common/wire/sale/messages.hpp"
#include "node/sale/ledger_link.hpp"
#include "node/services/records.hpp"

namespace gavel::sale {

class SaleBook;

class Billing {
 public:
  /// Of one invoice, after which the next one begins; and of all of them.
  static constexpr std::size_t kMostLines = 1'000;
  static constexpr std::size_t kMostLinesInAll = 10 * kMaxLots;
  /// Of one invoice. Half of them may be attempts at the payment service.
  static constexpr std::size_t kMostPayments = 64;

  /// By their numbers, from 1 on.
  const std::vector<Invoice>& invoices() const { return invoices_; }
  /// What would have to be issued for all to be billed as it is sold; `only`: for that bidder, 0 for all.
  std::vector<Invoice> due(const SaleBook& book, Paddle only) const;
  /// What a buyer has paid too much for one invoice then goes to those that are open.
  Result<void> issue(const SaleBook& book, std::vector<Invoice> due);
  /// Gives each invoice a copy of the terms that it shows, unless it has one. Call it before the terms change.
  void freeze(const Terms& terms);

  /// A charge that is under way is cancelled, as it is when its invoice is credited.
  Result<void> enter(const SaleBook& book, const EnterPayment& payment);
  /// Not while the invoice is to be corrected.
  Result<void> begin(const SaleBook& book, const Pay& pay);
  /// Said again, it changes nothing.
  void end(const Charged& charged);
  /// What the payment service is to be asked for.
  std::vector<payment::Call> charges(Currency currency) const;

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
  std::map<std::string, Place> billed_;   ///< by lot: the lines that no credit note has taken back
  std::map<std::string, Place> pending_;  ///< by key: payments
};

}  // namespace gavel::sale
