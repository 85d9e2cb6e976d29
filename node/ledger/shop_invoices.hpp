// Records the shop's paid purchases. A purchase gets an invoice if the auction house had entered its details by then.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "node/ledger/store.hpp"

namespace gavel::ledger {

class ShopInvoices {
 public:
  ShopInvoices(SQLite::Database& database, shop::RowSum& sum, Store& store)
      : store_(store), start_(database, sum), recorded_(database, sum) {}

  /// Call it after each command that may change the settings.
  void on_settings(const Context& context, const Settings& settings);
  Reply on(const Context& context, const RecordPurchases& record, const Settings& settings);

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

  Store& store_;
  shop::Table<StartRow> start_;
  shop::Table<RecordedRow> recorded_;
};

}  // namespace gavel::ledger
