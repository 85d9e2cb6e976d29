// Who owns each item, and the lots that sales hand over to the shop. From feature level 4 on, an item that an admin
// lists belongs to the house, and its `seller` only says who listed it. The tables are empty below that level.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <string>

#include "node/services/service.hpp"
#include "node/shop/item_photos.hpp"
#include "node/shop/purchase_book.hpp"
#include "node/shop/shelf.hpp"
#include "node/shop/text.hpp"
#include "node/shop/unrecorded.hpp"

namespace gavel::shop {

class ItemOwners {
 public:
  struct Parts {
    Shelf& shelf;
    const PurchaseBook& purchases;
    ItemGalleries& galleries;
    Counters& counters;
    const Unrecorded& unrecorded;
  };
  ItemOwners(SQLite::Database& database, RowSum& sum, const Parts& parts);
  ~ItemOwners();

  /// These two return nothing unless the message is about hand-overs or owners.
  std::optional<Bytes> apply(const Context& context, BytesView command);
  std::optional<Bytes> query(BytesView question) const;

  /// Records a new item. If it has a `lot` ("SALE/LOT"), it is not for sale until that sale has handed the lot over.
  void add(std::uint64_t item, bool of_house, const std::string& lot);
  bool is_of_house(std::uint64_t item) const;
  /// Whether the account sells the item in its own right.
  bool is_sold_by(const std::string& account, const Line& line) const {
    return line.seller == account && !is_of_house(line.item);
  }
  /// The lot's item, unless it has left the shop.
  std::optional<products::ShopItem> find_lot(const std::string& lot) const;
  /// The line's seller or its lot, or nothing for the house's own stock.
  std::optional<std::string> third_party(const Line& line) const;

  Objection check_purchase(std::uint64_t item) const;
  /// Checks relisting an item, or raising its stock by `more`. A lot is one object, so it can be in stock only once.
  Objection check_restock(const products::ShopItem& item, std::uint64_t more) const;

  std::uint64_t count() const;

 private:
  class State;
  std::unique_ptr<State> state_;
};

}  // namespace gavel::shop
