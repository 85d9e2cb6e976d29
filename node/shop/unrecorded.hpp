// The paid purchases that the ledger has not recorded yet. The table is empty below feature level 3.
#pragma once

#include <cstdint>
#include <string_view>
#include <vector>

#include "node/services/sql/table.hpp"

namespace gavel::shop {

class Unrecorded {
 public:
  Unrecorded(SQLite::Database& database, RowSum& sum)
      : rows_(database, sum), oldest_(database, "ORDER BY purchase LIMIT 100") {}

  void add(std::uint64_t purchase, bool with_sellers) { rows_.insert_if_new({purchase, with_sellers}); }
  bool contains(std::uint64_t purchase) const { return rows_.find(purchase).has_value(); }
  /// False for a purchase from before feature level 4, whose sellers the house may have paid by hand.
  bool pays_sellers(std::uint64_t purchase) const { return rows_.find(purchase).value_or(Row{}).unused; }
  void remove(std::uint64_t purchase) {
    if (const auto row = rows_.find(purchase)) rows_.remove(*row);
  }
  std::vector<std::uint64_t> oldest() const {
    std::vector<std::uint64_t> purchases;
    oldest_.each([&purchases](const Row& row) { purchases.push_back(row.purchase); });
    return purchases;
  }

  std::uint64_t count() const { return rows_.count(); }

 private:
  struct Row {
    static constexpr std::string_view kTable = "unrecorded_purchases";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint64_t purchase = 0;
    bool unused = false;  ///< See pays_sellers(). Released databases fix the column's name.
    GAVEL_FIELDS(purchase, unused);
  };

  Table<Row> rows_;
  Selection<Row> oldest_;
};

}  // namespace gavel::shop
