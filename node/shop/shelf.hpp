// Stores the shop's items with their prices, stock and feedback. A sold-out item can still be read by ID, but searches
// omit it.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <vector>

#include "common/wire/shop/products.hpp"
#include "node/services/sql/counters.hpp"
#include "node/services/sql/table.hpp"
#include "node/shop/word_index.hpp"

namespace gavel::shop {

struct ItemRow {
  static constexpr std::string_view kTable = "items";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 6;
  std::uint64_t id = 0;
  std::string seller;
  std::string name;
  std::string category;
  /// Separated by spaces.
  std::string keywords;
  products::Condition condition = products::Condition::as_new;
  std::int64_t price = 0;
  std::string currency;
  std::uint64_t units = 0;
  std::uint64_t thumbs_up = 0;
  std::uint64_t thumbs_down = 0;
  GAVEL_FIELDS(id, seller, name, category, keywords, condition, price, currency, units, thumbs_up, thumbs_down);
};
struct FeedbackRow {
  static constexpr std::string_view kTable = "item_feedback";
  static constexpr std::size_t kKeys = 2;
  static constexpr std::size_t kFixed = 2;
  std::uint64_t item = 0;
  std::string buyer;
  bool up = true;
  GAVEL_FIELDS(item, buyer, up);
};

/// What feature level 3 adds to an item. An item without any of it has no row.
struct ListingRow {
  static constexpr std::string_view kTable = "item_listings";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t item = 0;
  std::string description = {};
  std::string lot = {};  ///< "SALE/LOT" for an unsold lot.
  bool delisted = false;
  std::uint64_t withheld = 0;  ///< The stock of a delisted item. Its row in `items` has none.
  GAVEL_FIELDS(item, description, lot, delisted, withheld);
};

class Shelf {
 public:
  Shelf(SQLite::Database& database, RowSum& sum, Counters& counters);

  /// From now on, update() keeps the changed items in memory until flush().
  void defer_writes() { deferred_ = true; }
  void flush() const;

  std::optional<products::ShopItem> find(std::uint64_t id) const;
  /// Assigns `item.id`.
  void add(products::ShopItem& item, ListingRow listing = {});
  ListingRow listing_of(std::uint64_t item) const { return listings_.find(item).value_or(ListingRow{item}); }
  std::optional<products::ShopItem> find_lot(const std::string& lot) const;
  /// Applies a command whose fields are valid, and returns the item after it.
  products::ShopItem edit(const products::ShopItem& before, const products::EditItem& edit);
  /// `before` must be the stored item. Its words, category and seller must not change. New stock of a delisted item is
  /// withheld.
  void update(const products::ShopItem& before, const products::ShopItem& now);
  /// False if it was counted already.
  bool count_feedback(const products::ShopItem& item, const std::string& buyer, bool up);

  std::vector<products::ShopItem> of_seller(const std::string& seller, std::uint64_t from, std::size_t limit) const;
  products::Found search(const products::Search& search) const;
  products::Items find_text(const products::FindItems& find, const std::vector<std::string>& words) const;
  /// The text index holds the items from the first up to some ID. This is the next one, if it exists.
  std::optional<std::uint64_t> first_unindexed() const;
  /// Adds up to `most` further items to the text index. Returns false if it was complete.
  bool index_more(std::size_t most);
  /// A second pass adds each item's words without their apostrophes. This is the next indexed item that lacks them.
  std::optional<products::ShopItem> first_unjoined() const;
  /// Continues that pass for up to `most` items. Returns false if it was complete.
  bool join_more(std::size_t most);
  products::Categories categories(const std::string& after) const;

  std::uint64_t count() const {
    flush();
    return items_.count() + words_.count() + feedback_.count() + listings_.count();
  }

 private:
  std::uint64_t indexed() const { return counters_.get("indexed_items"); }
  std::uint64_t last_joined() const { return counters_.get("joined_items"); }
  void set_in_stock(const products::ShopItem& item, bool in_stock);
  void save(const ListingRow& listing);

  RowSum& sum_;
  Counters& counters_;
  Table<ItemRow> items_;
  Table<FeedbackRow> feedback_;
  Table<ListingRow> listings_;
  Selection<ListingRow> by_lot_;
  WordIndex words_;
  Selection<ItemRow> by_seller_;
  Statement last_;
  bool deferred_ = false;
  mutable std::map<std::uint64_t, ItemRow> unwritten_;
};

}  // namespace gavel::shop
