// The delivery addresses of purchases, and what their sellers have shipped.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <set>
#include <string>
#include <string_view>

#include "common/wire/shop/products.hpp"
#include "node/services/sql/counters.hpp"
#include "node/shop/item_owners.hpp"
#include "node/shop/purchase_book.hpp"
#include "node/shop/text.hpp"

namespace gavel::shop {

Objection check_recipient(const products::Recipient& recipient);

class DeliveryBook {
 public:
  /// The deletion of an account waits this long after a purchase for its shipment.
  static constexpr Duration kShipmentWait = std::chrono::hours(24 * 30);

  DeliveryBook(SQLite::Database& database, RowSum& sum, const PurchaseBook& purchases, const ItemOwners& owners,
               Counters& counters);

  void add(const Purchase& purchase, const products::Recipient& recipient);
  products::Reply mark_shipped(WallTime now, const products::MarkShipped& mark, bool as_admin);
  products::Reply forget(WallTime now, const std::string& buyer);
  /// Returns nothing if the account may not see this purchase.
  std::optional<products::Delivery> seen_by(const Caller& by, std::uint64_t number) const;

  /// How often addresses were erased.
  std::uint64_t erasures() const { return counters_.get("erasures"); }
  std::uint64_t count() const { return recipients_.count() + shipments_.count(); }

 private:
  struct RecipientRow {
    static constexpr std::string_view kTable = "recipients";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint64_t purchase = 0;
    std::string buyer = {};
    std::string name = {};
    std::string street = {};
    std::string postcode = {};
    std::string city = {};
    std::string region = {};
    std::string country = {};
    std::string phone = {};
    GAVEL_FIELDS(purchase, buyer, name, street, postcode, city, region, country, phone);
  };
  struct ShipmentRow {
    static constexpr std::string_view kTable = "shipments";
    static constexpr std::size_t kKeys = 2;
    static constexpr std::size_t kFixed = 2;
    std::uint64_t purchase = 0;
    std::string seller = {};
    WallTime shipped = {};
    std::string tracking = {};
    GAVEL_FIELDS(purchase, seller, shipped, tracking);
  };

  bool has_seller(const Purchase& purchase, const std::string& account) const;
  std::set<std::string> shipping_sellers(const Purchase& purchase, const products::MarkShipped& mark,
                                         bool as_admin) const;
  bool awaits_shipment(WallTime now, std::uint64_t number) const;

  const PurchaseBook& purchases_;
  const ItemOwners& owners_;
  Counters& counters_;
  Table<RecipientRow> recipients_;
  Table<ShipmentRow> shipments_;
  Selection<RecipientRow> of_buyer_;
  Selection<ShipmentRow> shipments_of_;
};

}  // namespace gavel::shop
