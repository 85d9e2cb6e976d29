// The log of changes by staff.
#pragma once

#include <cstdint>
#include <limits>
#include <string>
#include <string_view>

#include "common/wire/shop/customers.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::shop {

class ChangeLog {
 public:
  ChangeLog(SQLite::Database& database, RowSum& sum)
      : rows_(database, sum,
              "CREATE UNIQUE INDEX IF NOT EXISTS staff_changes_by_request ON staff_changes (request);"
              "CREATE INDEX IF NOT EXISTS staff_changes_by_sale ON staff_changes (sale, number)"),
        by_request_(database, "WHERE request = ?"),
        latest_(database, "WHERE number < ? ORDER BY number DESC LIMIT ?"),
        latest_of_sale_(database, "WHERE sale = ? AND number < ? ORDER BY number DESC LIMIT ?"),
        last_(database, "SELECT max(number) FROM staff_changes") {}

  /// Returns false if the log already has this request.
  bool add(WallTime now, const customers::RecordChange& record) {
    if (by_request_.first(record.request)) return false;
    const customers::Change& change = record.change;
    const std::uint64_t number = last_.value_or(std::uint64_t{0}) + 1;
    rows_.insert({number, record.request, now, change.account, change.action, change.sale, change.subject});
    if (number > customers::kMaxChanges)
      if (const auto oldest = rows_.find(number - customers::kMaxChanges)) rows_.remove(*oldest);
    return true;
  }

  customers::Changes page(const customers::AskChanges& ask) const {
    constexpr std::uint64_t kLargest = std::numeric_limits<std::int64_t>::max();
    const std::uint64_t before = ask.before == 0 || ask.before > kLargest ? kLargest : ask.before;
    customers::Changes page;
    for (const Row& row : ask.sale.empty() ? latest_.all(before, customers::kPage + 1)
                                           : latest_of_sale_.all(ask.sale, before, customers::kPage + 1)) {
      if (page.changes.size() == customers::kPage)
        page.next = page.changes.back().number;
      else
        page.changes.push_back({row.number, row.time, row.account, row.action, row.sale, row.subject});
    }
    return page;
  }

  std::uint64_t count() const { return rows_.count(); }

 private:
  struct Row {
    static constexpr std::string_view kTable = "staff_changes";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint64_t number = 0;
    std::uint64_t request = 0;
    WallTime time = {};
    std::string account = {};
    std::string action = {};
    std::string sale = {};
    std::string subject = {};
    GAVEL_FIELDS(number, request, time, account, action, sale, subject);
  };

  Table<Row> rows_;
  Selection<Row> by_request_;
  Selection<Row> latest_;
  Selection<Row> latest_of_sale_;
  Statement last_;
};

}  // namespace gavel::shop
