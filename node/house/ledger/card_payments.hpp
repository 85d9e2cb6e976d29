// Payments through the payment service, with their refunds and disputes, as a part of the ledger's state:
//
//   begin -> pending -> paid, declined or cancelled
//            pending -> cancel -> cancelling -> cancelled, or returned if money had arrived
//
// Each movement of money is booked exactly once, through `Invoices`. Money that arrives for a cancelled payment is
// booked together with its refund, so if that refund fails, the invoice is overpaid and the payment is flagged.
//
// The ledger starts a refund only up to what the buyer has paid by all methods. What the provider reports has already
// happened, so it is booked without a limit, and any excess is flagged.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/wire/ledger/cards.hpp"
#include "node/services/service.hpp"

namespace SQLite {
class Database;
}
namespace gavel::shop {
class RowSum;
}

namespace gavel::cards {

/// A movement of money to book on an invoice.
struct Entry {
  enum class Kind : std::uint8_t { payment, refund, refund_failed, chargeback, chargeback_reversed };
  Kind kind = Kind::payment;
  std::string document = {};
  std::int64_t amount = 0;     ///< Positive if the house receives it, and negative otherwise.
  std::string reference = {};  ///< The key of the payment, refund or dispute.
};

/// The state of one invoice, counting all payment methods.
struct InvoiceFunds {
  std::string document = {};
  Currency currency = {};
  std::int64_t paid = 0;  ///< What was received, less what was paid back or moved to another invoice.
  std::int64_t balance = 0;
};

/// What the card payments need from the rest of the ledger.
class Invoices {
 public:
  virtual ~Invoices() = default;
  /// Cannot fail, because the money has already moved. It must not call back into `Cards`.
  virtual void book(const Context& context, const Entry& entry, Events& events) = 0;
  /// The balance due, which is negative if the invoice is overpaid.
  virtual std::int64_t balance_of(const std::string& document) const = 0;
  /// The invoice, followed by all invoices that share its money, such as its reissue. Empty if it is not an invoice.
  virtual std::vector<InvoiceFunds> linked_to(const std::string& document) const = 0;
  /// The number of the invoice for which this payment's key was made. Empty if the ledger does not have that invoice.
  virtual std::string invoice_for(const payment::Status& payment) const = 0;
  /// Whether the invoice is known to belong to another party than this account.
  virtual bool is_withheld_from(const std::string& /*document*/, const std::string& /*account*/) const { return false; }
  /// As Store::check_doubts().
  virtual Result<void> check_doubts() const { return {}; }
  /// Called once after the entries of a change are booked, and when a payment's state or address changes. It may call
  /// back into `Cards`.
  virtual void on_card_changed(const Context& context, const CardPayment& payment, Events& events) = 0;
};

class Cards {
 public:
  /// Creates its tables if they do not exist.
  Cards(SQLite::Database& database, shop::RowSum& sum, Invoices& invoices);
  ~Cards();

  /// For messages whose number satisfies `is_card_kind`. They return an encoded Reply or Answer.
  Bytes apply(const Context& context, BytesView command, Events& events);
  Bytes query(BytesView question) const;

  /// Starts a payment. The caller sets `key`, `document`, `payer` and `amount`, and has checked that the invoice is
  /// payable and that `under_way` is empty. If the key is taken, the attempt ends immediately.
  void begin(const Context& context, CardPayment payment);
  /// Records a payment that started in a sale or in the shop, in any state. The caller has booked its amount if it is
  /// paid. Refunds and disputes that were reported earlier for this key are booked now.
  void adopt(const Context& context, const CardPayment& payment, Events& events);
  /// Cancels the invoice's pending payment, if it has one. Call it whenever the balance changes in another way.
  void cancel(const std::string& document);

  /// In the order in which they started.
  std::vector<CardPayment> of_document(const std::string& document) const;
  /// The invoice's payment that is pending or cancelling.
  std::optional<CardPayment> under_way(const std::string& document) const;

  /// How much of the money of the invoice and its linked invoices may still be paid back, by any method. Requested
  /// refunds and open disputes are not booked yet, and already count.
  std::int64_t left_to_pay_back(const std::string& document) const;
  /// The card refunds of the invoice and its linked invoices that the payment service has not accepted yet.
  std::int64_t pending_refunds(const std::string& document) const;
  /// Whether a card payment of the invoice, or of a linked invoice, has an open dispute.
  bool is_disputed(const std::string& document) const;

  /// The sum of the hashes of all rows, for `count_digest`.
  std::uint64_t count() const;

 private:
  class State;
  std::unique_ptr<State> state_;
};

}  // namespace gavel::cards
