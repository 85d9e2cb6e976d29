// The ledger's core: it numbers and stores documents, and keeps their payments in step with the card payments. Every
// function that writes runs inside the transaction of a command.
#pragma once

#include <cstdint>
#include <functional>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "common/house/ledger/books.hpp"
#include "node/house/ledger/balance_guard.hpp"
#include "node/house/ledger/card_payments.hpp"
#include "node/house/ledger/closing.hpp"
#include "node/house/ledger/document_table.hpp"
#include "node/house/ledger/files.hpp"
#include "node/house/ledger/line_table.hpp"
#include "node/house/ledger/numbering.hpp"
#include "node/house/ledger/offset_dates.hpp"
#include "node/house/ledger/reservations.hpp"
#include "node/house/ledger/results.hpp"
#include "node/house/ledger/sale_index.hpp"

namespace gavel::ledger {

class Store final : private cards::Invoices {
 public:
  Store(SQLite::Database& database, shop::RowSum& sum);

  /// Nothing if the sale has not passed its results yet. The caller completes it with Office::complete(). The parties
  /// of the results have no details or keys.
  /// With `only`, the statements are those of that buyer.
  std::optional<Books> books_of(const std::string& sale, Level level, Paddle only = 0) const;
  /// The sale's current index, which is built if necessary. Get it again after you change the tables.
  std::shared_ptr<SaleIndex> index_of(const std::string& sale) const;
  /// The documents of a part of the sale, in the order of issue.
  std::vector<Statement> statements_of(const SaleIndex& index, const SalePart& part) const;
  /// Case is ignored.
  std::optional<Statement> find(const std::string& number) const { return documents_.find(number); }

  /// Numbers and stores a new document, and returns it. A correction also reduces the balance of the document that it
  /// corrects, and cancels that document's pending card payment. With `without_account`, the account that has the
  /// buyer's name may not read the document.
  /// Fails if the document does not balance.
  Result<Document> issue(const Context& context, Document document, bool without_account = false);
  /// Like payment_for(), but a refund also counts the money that is on its way back to a card.
  Result<Payment> check_payment(const Context& context, const Statement& statement, PaymentEntry entry,
                                WallTime time) const;
  /// Stores a payment that does not come from the payment service, and cancels the document's pending card payment.
  /// Returns the payment's ID.
  std::uint64_t add_payment(const Payment& payment);
  /// Reverses a write-off that a later credit or payment has made unnecessary. `paid` is that payment's time.
  void reverse_write_off(const Context& context, const std::string& number, std::optional<WallTime> paid = {});
  /// Moves what a party has paid in excess to its open documents. Call it after issuing the documents of a sale.
  void offset(const Context& context, const std::string& sale, const PaymentTimes& causes = {});
  /// Stores pairs of rows, with the dates of the payments that caused them.
  void add_offsets(const Context& context, std::vector<Payment> rows, const PaymentTimes& causes);

  /// Stores an invoice that was issued by a sale, with its payments. It already has its number.
  void adopt(const Context& context, Statement statement, bool without_account);
  /// Asks the payment service for the balance of an invoice. Only the account `payer` can read the checkout's address.
  void begin_card_payment(const Context& context, const Statement& invoice, const std::string& key,
                          const std::string& payer);
  /// `listener` is called after each refund that the payment service reports, and may issue a credit note.
  using RefundListener = std::function<void(const Context&, const std::string& document, Amount)>;
  void listen_to_refunds(RefundListener listener) { on_refund_ = std::move(listener); }
  /// offset() needs complete books to know which cancelled lines will be issued again.
  void complete_books_with(std::function<void(Books&)> complete) { complete_ = std::move(complete); }

  /// A command that can raise doubts calls this after its own checks, and before its first write.
  Result<void> check_doubts() const override { return check_doubts({}); }
  /// The same before a handover. It gets the present state of each lot.
  Result<void> check_doubts(const std::vector<Delivery>& lots) const {
    return check_doubts_ ? check_doubts_(lots) : Result<void>();
  }
  using DoubtCheck = std::function<Result<void>(const std::vector<Delivery>&)>;
  void check_doubts_with(DoubtCheck check) { check_doubts_ = std::move(check); }

  /// index_of() needs the office's extra lines and agreements.
  using EntryReader = std::function<SaleIndex::Entries(const std::string& sale)>;
  void read_entries_with(EntryReader read) { read_entries_ = std::move(read); }
  SaleIndexes& indexes() const { return indexes_; }

  /// A page of documents from the rows of a search.
  Documents page_of(const std::vector<DocumentRow>& rows) const;

  const DocumentTable& documents() const { return documents_; }
  DocumentTable& documents() { return documents_; }
  const PartyTable& parties() const { return documents_.parties(); }
  PartyTable& parties() { return documents_.parties(); }
  const Results& results() const { return results_; }
  Results& results() { return results_; }
  const BalanceGuard& balance_guard() const { return balance_guard_; }
  const Reservations& reservations() const { return reservations_; }
  Reservations& reservations() { return reservations_; }
  const Closing& closing() const { return closing_; }
  Closing& closing() { return closing_; }
  const LineTable& lines() const { return lines_; }
  LineTable& lines() { return lines_; }
  Numbering& numbering() { return numbering_; }
  const cards::Cards& cards() const { return cards_; }
  cards::Cards& cards() { return cards_; }
  const DocumentFiles& files() const { return files_; }
  DocumentFiles& files() { return files_; }

  /// The sum of the hashes of all rows.
  std::uint64_t count() const;

 private:
  void book(const Context& context, const cards::Entry& entry, Events& events) override;
  std::int64_t balance_of(const std::string& document) const override;
  std::vector<cards::InvoiceFunds> linked_to(const std::string& document) const override;
  std::string invoice_for(const payment::Status& payment) const override;
  bool is_withheld_from(const std::string& document, const std::string& account) const override;
  void on_card_changed(const Context& context, const cards::CardPayment& payment, Events& events) override;
  void cancel_card_payment(DocumentId document);
  std::vector<Statement> statements_of_overpaid_parties(const std::string& sale) const;
  std::vector<Document> replacements_due(const Context& context, const std::string& sale,
                                         const std::vector<Statement>& statements) const;

  RefundListener on_refund_;
  std::function<void(Books&)> complete_;
  DoubtCheck check_doubts_;
  EntryReader read_entries_;
  mutable SaleIndexes indexes_;
  Numbering numbering_;
  Closing closing_;
  LineTable lines_;
  DocumentTable documents_;
  BalanceGuard balance_guard_;
  Reservations reservations_;
  Results results_;
  cards::Cards cards_;
  DocumentFiles files_;
};

}  // namespace gavel::ledger
