// Stores purchases. The products group uses it to process them, and the customers group for the buyers' history.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <string>
#include <string_view>
#include <unordered_map>
#include <vector>

#include "common/wire/shop/purchase.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::shop {

struct PurchaseRow {
  static constexpr std::string_view kTable = "purchases";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 7;
  std::uint64_t number = 0;
  std::string key;
  std::string buyer;
  std::int64_t total = 0;
  std::string currency;
  WallTime made;
  WallTime due;
  PurchaseState state = PurchaseState::reserved;
  WallTime until;
  std::uint32_t attempt = 1;
  GAVEL_FIELDS(number, key, buyer, total, currency, made, due, state, until, attempt);
};
struct LineRow {
  static constexpr std::string_view kTable = "purchase_lines";
  static constexpr std::size_t kKeys = 2;
  static constexpr std::size_t kFixed = 2;
  std::uint64_t purchase = 0;
  std::uint32_t position = 0;
  std::uint64_t item = 0;
  std::string name;
  std::string seller;
  std::uint32_t units = 0;
  std::int64_t price = 0;
  std::string currency;
  GAVEL_FIELDS(purchase, position, item, name, seller, units, price, currency);
};

/// An amount from its two columns.
Money money(std::int64_t minor, std::string_view currency);

class PurchaseBook {
 public:
  /// Only of_seller() uses this index, and each purchase pays for it.
  enum class SellerIndex : bool { no, yes };

  PurchaseBook(SQLite::Database& database, RowSum& sum, SellerIndex seller_index);

  /// From now on, pending purchases are kept in memory. Their rows are written when they end, or by flush().
  void defer_writes();
  /// Writes the deferred rows. The queries that use an index call it first.
  void flush() const;

  std::optional<Purchase> find(std::uint64_t number) const;
  std::optional<Purchase> find_key(const std::string& key) const;
  std::uint64_t next_number() const { return (deferred_ ? highest_ : last_.value_or(std::uint64_t{0})) + 1; }
  /// The purchase's number and key must be new.
  void add(const Purchase& purchase);
  /// Only `state`, `until` and `attempt` may differ.
  void update(const Purchase& before, const Purchase& now);

  /// A buyer's purchases with numbers below `before`, newest first. 0 starts at the newest.
  std::vector<Purchase> of_buyer(const std::string& buyer, std::uint64_t before, std::size_t limit) const;
  /// The purchases of a seller's items, newest first. Their lines and totals cover only that seller.
  std::vector<Purchase> of_seller(const std::string& seller, std::uint64_t before, std::size_t limit) const;
  /// The purchases that wait for the payment service or the customers group, sorted by number.
  std::vector<Purchase> waiting(std::uint64_t after, std::size_t limit) const;
  /// The purchases that have timed out, earliest deadline first.
  std::vector<Purchase> late(WallTime now, std::size_t limit) const;
  std::optional<WallTime> next_late() const;

  std::uint64_t count() const;

 private:
  enum class Write : std::uint8_t { none, insert, update };
  struct Pending {
    Purchase purchase;
    mutable Write due = Write::none;  ///< What flush() has to do with its rows.
  };

  void hold(const Purchase& purchase, Write due);
  void write(const Purchase& purchase, Write how) const;
  Purchase whole(const PurchaseRow& row) const;
  std::vector<Purchase> whole(const std::vector<PurchaseRow>& rows) const;

  RowSum& sum_;
  Table<PurchaseRow> purchases_;
  Table<LineRow> lines_;
  Selection<PurchaseRow> by_key_;
  Selection<PurchaseRow> by_buyer_;
  Selection<PurchaseRow> waiting_;
  Selection<PurchaseRow> late_;
  Selection<LineRow> lines_of_;
  Statement sales_;
  Statement last_;
  Statement next_late_;

  bool deferred_ = false;  ///< The members below are used only if this is set.
  std::uint64_t highest_ = 0;
  std::map<std::uint64_t, Pending> pending_;                            ///< Every purchase that waiting() lists.
  std::unordered_map<std::string_view, const Purchase*> pending_keys_;  ///< Both parts point into pending_.
  mutable std::vector<std::uint64_t> changed_;  ///< The purchases that have had a write due since flush().
};

}  // namespace gavel::shop
