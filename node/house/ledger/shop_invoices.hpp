// Records the shop's paid purchases. A purchase gets an invoice if the auction house had entered its details by then,
// or if it contains a consigned lot, whose owner can be settled only after an invoice. A purchase that may still get
// its invoice is kept, and a job records it again.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "node/house/ledger/shop_proceeds.hpp"

namespace gavel::ledger {

class ShopInvoices {
 public:
  ShopInvoices(SQLite::Database& database, shop::RowSum& sum, Store& store, ProceedsBook& proceeds);

  /// Call it after each command that may change the settings.
  void on_settings(const Context& context, const Settings& settings);
  Reply on(const Context& context, const RecordPurchases& record, const Settings& settings,
           const std::vector<consigned::GoodsOwner>& owners = {});

  /// Staff may have entered a seller for the lot of this move.
  void on_corrected(const Context& context, const std::string& move);
  consigned::Uninvoiced on(const consigned::AskUninvoiced& ask) const;

  std::uint64_t count() const { return start_.count() + recorded_.count() + uninvoiced_.count(); }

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
  /// The table is empty below feature level 4.
  struct UninvoicedRow {
    static constexpr std::string_view kTable = "uninvoiced_purchases";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 2;
    std::string payment_key = {};
    shop::Blob sale = {};        ///< A consigned::RecordShopSales with this one purchase.
    std::uint64_t position = 0;  ///< In the job's queue. 0 while the purchase needs no invoice.
    GAVEL_FIELDS(payment_key, sale, position);
  };

  void keep_uninvoiced(const Context& context, consigned::RecordShopSales sold, bool needs_invoice);
  std::uint64_t next_position(const Context& context) const;

  /// Returns a document without an ID if the ledger refuses the invoice.
  Document issue(const Context& context, const shop::Purchase& purchase, Document draft,
                 const std::vector<consigned::GoodsOwner>& owners, const Settings& settings);

  Store& store_;
  ProceedsBook& proceeds_;
  shop::Table<StartRow> start_;
  shop::Table<RecordedRow> recorded_;
  shop::Table<UninvoicedRow> uninvoiced_;
  shop::Selection<UninvoicedRow> queued_;
  shop::Selection<UninvoicedRow> mentioning_;
  shop::Statement last_position_;
};

}  // namespace gavel::ledger
