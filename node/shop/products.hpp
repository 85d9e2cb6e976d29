// The state machine of the products group, which stores items and purchases in a database. The host manages the
// transactions, and tracks which commands the file contains. Unless it calls defer_writes(), all state is in the
// database, so a rollback leaves nothing behind. SQLite errors propagate to the host, so a disk failure never becomes a
// reply.
#pragma once

#include <SQLiteCpp/SQLiteCpp.h>

#include <optional>

#include "common/wire/shop/products.hpp"
#include "node/services/service.hpp"
#include "node/shop/declines.hpp"
#include "node/shop/deliveries.hpp"
#include "node/shop/item_photos.hpp"
#include "node/shop/purchase_book.hpp"
#include "node/shop/purchasing.hpp"
#include "node/shop/shelf.hpp"
#include "node/shop/unrecorded.hpp"

namespace gavel {

class ProductsService {
 public:
  /// Creates any missing tables.
  explicit ProductsService(SQLite::Database& database);
  /// Not copyable, because the members refer to each other.
  ProductsService(const ProductsService&) = delete;
  ProductsService& operator=(const ProductsService&) = delete;

  /// The host must have opened a transaction.
  Bytes apply(const Context& context, BytesView command, Events& events);
  Bytes query(BytesView question) const;

  /// See host::DefersWrites.
  void defer_writes() {
    sum_.defer_writes();
    shelf_.defer_writes();
    book_.defer_writes();
  }
  void flush() {
    shelf_.flush();
    book_.flush();
    sum_.flush();
  }

  /// When the next purchase times out.
  std::optional<WallTime> next_deadline() const { return book_.next_late(); }
  Bytes deadline_command() const { return wire::encode_any(products::Command{products::Expire{}}); }

  /// The stored digest of all rows. It takes constant time.
  Digest digest() const;
  /// Recomputes the digest from the rows.
  Digest count_digest() const;
  /// After each deletion, the node erases the delivery addresses from its disk (node/host/erasure.hpp).
  std::uint64_t deletions() const { return deliveries_.erasures(); }

  /// Whether the item whose ID is `key` has this file.
  bool shows_file(const std::string& key, const files::Hash& hash, bool staff) const;
  std::string user_of_file(const files::Hash& hash) const;
  void for_each_file(const files::HashVisitor& visit) const;

 private:
  products::Reply execute(const Context& context, BytesView bytes, Events& events);
  products::Reply on(const Context& context, const products::RegisterItem& add, Events& events);
  products::Reply on(const Context& context, const products::ChangePrice& change, Events& events);
  products::Reply on(const Context& context, const products::ChangeUnits& change, Events& events);
  products::Reply on(const Context& context, const products::Buy& buy, Events& events);
  products::Reply on(const Context& context, const products::Pay& pay, Events& events);
  products::Reply on(const Context& context, const products::SettleAuction& settle, Events& events);
  products::Reply on(const Context& context, const products::Charged& charged, Events& events);
  products::Reply on(const Context& context, const products::Recorded& recorded, Events& events);
  products::Reply on(const Context& context, const products::CountFeedback& count, Events& events);
  products::Reply on(const Context& context, const products::Expire& expire, Events& events);
  products::Reply on(const Context& context, const products::SetItemPhotos& set, Events& events);
  products::Reply on(const Context& context, const products::CancelCheckout& cancel, Events& events);
  products::Reply on(const Context& context, const products::CheckoutOpened& opened, Events& events);
  products::Reply on(const Context& context, const products::SetShopProvider& set, Events& events);
  products::Reply on(const Context& context, const products::EditItem& edit, Events& events);
  products::Reply on(const Context& context, const products::ListLot& list, Events& events);
  products::Reply on(const Context& context, const products::MarkShipped& mark, Events& events);
  products::Reply on(const Context& context, const products::IndexItems& index, Events& events);
  products::Reply on(const Context& context, const products::ForgetRecipients& forget, Events& events);
  products::Reply add_item(const Context& context, const products::RegisterItem& add, const std::string& lot);

  products::Answer on(const products::AskItem& ask) const;
  products::Answer on(const products::AskItems& ask) const;
  products::Answer on(const products::AskItemsOf& ask) const;
  products::Answer on(const products::Search& ask) const;
  products::Answer on(const products::AskCategories& ask) const;
  products::Answer on(const products::AskPurchase& ask) const;
  products::Answer on(const products::AskPurchases& ask) const;
  products::Answer on(const products::AskSales& ask) const;
  products::Answer on(const products::AskDue& ask) const;
  products::Answer on(const products::AskDeclines& ask) const;
  products::Answer on(const products::AskItemPhotos& ask) const;
  products::Answer on(const products::AskCheckouts& ask) const;
  products::Answer on(const products::AskShopProvider& ask) const;
  products::Answer on(const products::FindItems& find) const;
  products::Answer on(const products::AskUnindexed& ask) const;
  products::Answer on(const products::AskListings& ask) const;
  products::Answer on(const products::AskDeliveries& ask) const;
  products::Answer on(const products::AskManagedItems& ask) const;
  products::Answer on(const products::AskSalesForOthers& ask) const;

  shop::RowSum sum_;
  shop::Counters counters_;
  shop::Shelf shelf_;
  shop::PurchaseBook book_;
  shop::Declines declines_;
  shop::CheckoutBook checkouts_;
  shop::ItemGalleries galleries_;
  shop::Unrecorded unrecorded_;
  shop::ItemOwners owners_;
  shop::Purchasing purchasing_;
  shop::DeliveryBook deliveries_;
};

}  // namespace gavel
