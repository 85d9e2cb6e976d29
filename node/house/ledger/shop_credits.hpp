// Credit notes for the shop's invoices. From feature level 4 on, each refund issues one, and staff can issue them too.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "common/wire/ledger/office.hpp"
#include "node/house/ledger/shop_proceeds.hpp"

namespace gavel::ledger {

class ShopCredits {
 public:
  ShopCredits(SQLite::Database& database, shop::RowSum& sum, Store& store, ProceedsBook& proceeds)
      : store_(store), proceeds_(proceeds), rests_(database, sum) {}

  /// Call it after booking a refund on any document. It credits only what no earlier credit note covers.
  void on_refund(const Context& context, const std::string& document, Amount amount);
  /// Returns the encoded reply if this is a CorrectDocument for a document of the shop. Its `lots` are line numbers.
  std::optional<Bytes> apply(const Context& context, BytesView command);

  std::uint64_t count() const { return rests_.count(); }

 private:
  /// What is left of a line that has been credited.
  struct RestRow {
    static constexpr std::string_view kTable = "shop_credited_lines";
    static constexpr std::size_t kKeys = 2;
    static constexpr std::size_t kFixed = 2;
    DocumentId invoice = 0;
    std::uint32_t line = 0;
    Amount amount = 0;
    Amount tax = 0;
    GAVEL_FIELDS(invoice, line, amount, tax);
  };

  std::vector<Line> rests_of(const Document& invoice) const;
  Result<Document> correct(const Context& context, const Document& original, const CorrectDocument& command);
  /// `parts` has one entry for each line of the invoice.
  Result<Document> credit(const Context& context, const Document& invoice, const std::vector<Line>& parts,
                          const std::string& reason);

  Store& store_;
  ProceedsBook& proceeds_;
  shop::Table<RestRow> rests_;
};

}  // namespace gavel::ledger
