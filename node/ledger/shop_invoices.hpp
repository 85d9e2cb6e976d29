// Records the shop's paid purchases. A purchase gets an invoice if the auction house had entered its details by then,
// or if it contains a lot, whose consignor can be settled only after an invoice.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "node/ledger/shop_proceeds.hpp"

namespace gavel::ledger {

class ShopInvoices {
 public:
  ShopInvoices(SQLite::Database& database, shop::RowSum& sum, Store& store, ProceedsBook& proceeds)
      : store_(store), proceeds_(proceeds), start_(database, sum), recorded_(database, sum) {}

  /// Call it after each command that may change the settings.
  void on_settings(const Context& context, const Settings& settings);
  Reply on(const Context& context, const RecordPurchases& record, const Settings& settings,
           const std::vector<consigned::GoodsOwner>& owners = {});

  std::uint64_t count() const { return start_.count() + recorded_.count(); }

 private:
  struct StartRow {
    static constexpr std::string_view kTable = "shop_start";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint32_t id = 1;
    WallTime time = {};
    GAVEL_FIELDS(id, time);
  };
  struct RecordedRow {
    static constexpr std::string_view kTable = "shop_purchases";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::string payment_key = {};
    DocumentId document = 0;
    GAVEL_FIELDS(payment_key, document);
  };

  /// Returns a document without an ID if the ledger refuses the invoice.
  Document issue(const Context& context, const shop::Purchase& purchase, Document draft,
                 const std::vector<consigned::GoodsOwner>& owners, const Settings& settings);

  Store& store_;
  ProceedsBook& proceeds_;
  shop::Table<StartRow> start_;
  shop::Table<RecordedRow> recorded_;
};

}  // namespace gavel::ledger
