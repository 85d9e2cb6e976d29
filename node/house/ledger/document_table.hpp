// The tables of documents and their payments. A document's content is written once and never changed.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/wire/ledger/messages.hpp"
#include "node/house/ledger/party_table.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::ledger {

/// What documents are searched by.
struct DocumentRow {
  static constexpr std::string_view kTable = "documents";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 8;
  DocumentId id = 0;
  std::string number = {};
  std::string sale = {};
  std::uint32_t position = 0;  ///< 0 for settlements and the shop's invoices.
  Paddle paddle = 0;
  std::string account = {};
  bool for_account = false;  ///< The account with that name may read it.
  std::uint64_t person = 0;
  Amount credited = 0;
  GAVEL_FIELDS(id, number, sale, position, paddle, account, for_account, person, credited);
};

class DocumentTable {
 public:
  /// The most rows that a search returns.
  static constexpr std::size_t kPage = 200;

  DocumentTable(SQLite::Database& database, shop::RowSum& sum, SaleIndexes& indexes);

  std::optional<DocumentRow> row(DocumentId id) const { return rows_.find(id); }
  /// Prefers an exact match, and otherwise ignores case.
  std::optional<DocumentRow> row(const std::string& number) const { return by_number_.first(number); }
  std::optional<Statement> find(const std::string& number) const;
  Statement statement(const DocumentRow& row) const;

  /// Each search returns rows in the order of issue.
  std::vector<DocumentRow> select(const AskDocuments& ask) const;
  std::vector<DocumentRow> of_recipient(const std::string& account, std::uint64_t person, DocumentId after) const;
  /// A sale's invoices and credit notes from a position on. An empty `account` selects all.
  std::vector<DocumentRow> invoices(const std::string& sale, const std::string& account, std::uint64_t person,
                                    std::uint32_t from) const;
  /// The same for one party.
  std::vector<DocumentRow> invoices(const std::string& sale, const SaleParty& party, std::uint32_t from) const;
  /// An account's invoices in a sale that has no keys. A name counts only where the ledger has no key either.
  std::vector<DocumentRow> own_invoices(const std::string& sale, const std::string& account, std::uint64_t person,
                                        std::uint32_t from) const;
  std::vector<DocumentRow> rows_of(const std::string& sale, Paddle only = 0, DocumentId after = 0) const;
  /// The shop's settlements and their corrections.
  std::vector<DocumentRow> shop_settlements() const { return shop_settlements_.all(); }
  /// All documents of a sale, or only those of one buyer.
  std::vector<Statement> of_sale(const std::string& sale, Paddle only = 0) const;

  /// Sets the document's ID and position. It must have its number. It belongs to the key of its party.
  void add(Document& document, bool for_account, Amount credited = 0);
  void credit(DocumentId id, Amount amount);

  std::vector<Payment> payments_of(DocumentId document) const;
  std::optional<Payment> payment(std::uint64_t id) const;
  std::uint64_t last_payment() const { return last_payment_.value_or(std::uint64_t{0}); }
  /// Adds a payment whose ID is 0, and replaces any other. Returns its ID.
  std::uint64_t put(Payment payment);

  /// The sales whose totals or balances may have changed.
  ChangedSales changed_since(const HistoryMark& mark) const;

  const PartyTable& parties() const { return parties_; }
  PartyTable& parties() { return parties_; }

  std::uint64_t count() const { return parties_.count() + rows_.count() + contents_.count() + payments_.count(); }

 private:
  struct ContentRow {
    static constexpr std::string_view kTable = "document_contents";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    DocumentId id = 0;
    shop::Blob content = {};
    GAVEL_FIELDS(id, content);
  };
  struct PaymentRow {
    static constexpr std::string_view kTable = "payments";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 2;
    std::uint64_t id = 0;
    DocumentId document = 0;
    WallTime time = {};
    Amount amount = 0;
    Method method = Method::bank;
    PaymentState state = PaymentState::made;
    std::string reference = {};
    std::string reason = {};
    GAVEL_FIELDS(id, document, time, amount, method, state, reference, reason);
  };

  HistoryMark mark_at(DocumentId document, std::uint64_t payment, WallTime time) const;

  SaleIndexes& indexes_;
  PartyTable parties_;
  shop::Table<DocumentRow> rows_;
  shop::Table<ContentRow> contents_;
  shop::Table<PaymentRow> payments_;
  shop::Selection<DocumentRow> by_number_;
  shop::Selection<DocumentRow> in_sale_;
  shop::Selection<DocumentRow> anywhere_;
  shop::Selection<DocumentRow> of_recipient_;
  shop::Selection<DocumentRow> invoices_;
  shop::Selection<DocumentRow> shop_settlements_;
  shop::Selection<PaymentRow> payments_of_;
  shop::Statement last_document_;
  shop::Statement last_position_;
  shop::Statement last_payment_;
  shop::Statement last_card_paid_;
  shop::Statement changed_sales_;
};

}  // namespace gavel::ledger
