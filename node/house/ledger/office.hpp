// What staff enter in the ledger besides payments: settings, extra lines, agreements, corrections and deliveries.
#pragma once

#include <cstdint>
#include <memory>

#include "common/house/ledger/books.hpp"
#include "common/wire/ledger/office.hpp"
#include "node/house/ledger/store.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::ledger {

class Office {
 public:
  Office(SQLite::Database& database, shop::RowSum& sum, Store& store);
  ~Office();

  /// Runs an OfficeCommand inside the service's transaction, and returns the encoded OfficeReply.
  Bytes apply(const Context& context, BytesView command);
  /// Returns the encoded OfficeAnswer to an OfficeQuestion.
  Bytes query(BytesView question) const;

  Settings settings() const;
  /// Those of one person, or of all.
  StandingTermsList standing_terms(std::uint64_t only = 0) const;
  /// The handovers of the lots on these documents of the sale.
  std::vector<Delivery> deliveries(const std::string& sale, const std::vector<Statement>& statements) const;
  std::vector<Extra> extras(const std::string& sale) const;
  /// Adds the settings, and the extra lines and agreements of the books' sale.
  void complete(Books& books) const;
  /// The complete books of a part of a sale.
  Books books_of(const SaleIndex& index, const SalePart& part, Level level) const;
  /// The buyers of whom a line may have no price, which is usually none. Such a line stops the invoices of the whole
  /// sale, so read them together with any other buyer.
  SalePart unpriced_buyers(SaleIndex& index, Level level) const;
  /// Books the hammer prices of invoiced lots to the accounts that their ownership calls for.
  void rebook_lots(const Context& context, const std::string& sale);
  /// The lot is back in the house, so its next buyer has not collected it. The record stays as evidence.
  void mark_returned(const std::string& sale, const std::string& lot);
  /// Names a pledge of the person that is not invoiced, or returns an empty text.
  std::string first_obligation(const CheckUnpaid& check) const;
  /// The sum of the hashes of all rows.
  std::uint64_t count() const;

 private:
  std::string terms_version(const std::string& sale) const;

  void add_keys_and_tax_tables(Books& books, const std::vector<SaleParty>& holders, const sale::Roster& roster) const;
  bool remove_extra(const std::string& sale, std::uint64_t id);
  TaxTable tax_table_at(std::uint32_t revision) const;
  OfficeReply on(const Context& context, const PutSettings& put);
  OfficeReply on(const Context& context, const AddExtra& add);
  OfficeReply on(const Context& context, const RemoveExtra& remove);
  OfficeReply on(const Context& context, const AddPledge& add);
  OfficeReply on(const Context& context, const RemovePledge& remove);
  OfficeReply on(const Context& context, const CancelPledge& cancel);
  OfficeReply on(const Context& context, const PutAgreement& put);
  OfficeReply on(const Context& context, const CorrectDocument& correct);
  OfficeReply on(const Context& context, const MarkLots& mark);
  OfficeReply on(const Context& context, const SetAccountNumbers& set);
  OfficeReply on(const Context& context, const SetDefaultTerms& set);
  OfficeReply on(const Context& context, const SetStandingTerms& set);
  OfficeReply on(const Context& context, const SetClosingDate& set);
  OfficeAnswer on(const AskClosingDate& ask) const;
  OfficeAnswer on(const AskHouseLanguage& ask) const;
  OfficeAnswer on(const AskDefaultTerms& ask) const;
  OfficeAnswer on(const AskTermsVersion& ask) const;
  OfficeAnswer on(const AskStandingTerms& ask) const;
  OfficeAnswer on(const AskAccountNumbers& ask) const;
  OfficeAnswer on(const AskBuyerAccount& ask) const;
  OfficeAnswer on(const AskSettings& ask) const;
  OfficeAnswer on(const AskPledges& ask) const;
  OfficeAnswer on(const AskTaxTable& ask) const;
  OfficeAnswer on(const AskSaleEntries& ask) const;

  class Tables;
  std::unique_ptr<Tables> tables_;
  Store& store_;
};

}  // namespace gavel::ledger
