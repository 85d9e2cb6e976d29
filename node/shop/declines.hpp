// Why the latest charge of a purchase was declined. The reasons have a table of their own, so that the rows of
// purchases, and with them the digest of a database below level 3, stay as they are.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>
#include <utility>

#include "node/services/sql/table.hpp"

namespace gavel::shop {

struct DeclineRow {
  static constexpr std::string_view kTable = "declines";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t purchase = 0;
  std::string reason;
  GAVEL_FIELDS(purchase, reason);
};

class Declines {
 public:
  Declines(SQLite::Database& database, RowSum& sum) : rows_(database, sum) {}

  /// Empty if no reason is stored.
  std::string reason(std::uint64_t purchase) const {
    auto row = rows_.find(purchase);
    return row ? std::move(row->reason) : std::string();
  }
  /// Replaces the stored reason. An empty reason leaves no row.
  void set(std::uint64_t purchase, const std::string& reason) {
    if (const auto before = rows_.find(purchase)) rows_.remove(*before);
    if (!reason.empty()) rows_.insert({purchase, reason});
  }

  std::uint64_t count() const { return rows_.count(); }

 private:
  Table<DeclineRow> rows_;
};

}  // namespace gavel::shop
