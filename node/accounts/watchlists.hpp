// The lots that each account watches, in all sales.
#pragma once

#include <cstdint>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "common/wire/shop/customers.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::shop {

struct WatchRow {
  static constexpr std::string_view kTable = "watched_lots";
  static constexpr std::size_t kKeys = 3;
  static constexpr std::size_t kFixed = 3;
  std::string account = {};
  std::string sale = {};
  std::string lot = {};
  WallTime added = {};
  GAVEL_FIELDS(account, sale, lot, added);
};

class Watchlists {
 public:
  Watchlists(SQLite::Database& database, RowSum& sum)
      : rows_(database, sum, "CREATE INDEX IF NOT EXISTS watched_lots_by_lot ON watched_lots (sale, lot, account)"),
        of_account_(database, "WHERE account = ? ORDER BY added, sale, lot"),
        of_lot_(database, "WHERE sale = ? AND lot = ? AND account > ? ORDER BY account LIMIT ?") {}

  /// False if the lot is on the list already. A full list loses its oldest lot, because nothing else removes the lots
  /// of archived sales.
  bool add(const WatchRow& row) {
    if (rows_.find(row.account, row.sale, row.lot)) return false;
    if (const auto all = of(row.account); all.size() >= customers::kMaxWatched) rows_.remove(all.front());
    rows_.insert(row);
    return true;
  }
  /// False if the lot is not on the list.
  bool remove(const std::string& account, const std::string& sale, const std::string& lot) {
    const auto row = rows_.find(account, sale, lot);
    if (row) rows_.remove(*row);
    return row.has_value();
  }
  /// The oldest comes first.
  std::vector<WatchRow> of(const std::string& account) const { return of_account_.all(account); }
  customers::Watchers watchers(const customers::ListWatchers& list) const {
    customers::Watchers page;
    for (const std::string& lot : std::set(list.lots.begin(), list.lots.end())) {
      if (lot < list.after.lot) continue;
      const std::string after = lot == list.after.lot ? list.after.account : "";
      for (const WatchRow& row : of_lot_.all(list.sale, lot, after, customers::kMaxWatchers - page.watchers.size()))
        page.watchers.push_back({lot, row.account});
    }
    return page;
  }

  std::uint64_t count() const { return rows_.count(); }

 private:
  Table<WatchRow> rows_;
  Selection<WatchRow> of_account_;
  Selection<WatchRow> of_lot_;
};

}  // namespace gavel::shop
