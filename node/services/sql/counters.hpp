// Named numbers of a service's database. A number that was never set is 0 and has no row, so the table stays empty
// below feature level 3.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

#include "node/services/sql/table.hpp"

namespace gavel::shop {

class Counters {
 public:
  Counters(SQLite::Database& database, RowSum& sum) : rows_(database, sum) {}

  std::uint64_t get(const std::string& name) const { return rows_.find(name).value_or(Row{}).value; }
  void set(const std::string& name, std::uint64_t value) {
    if (const auto before = rows_.find(name))
      rows_.update(*before, {name, value});
    else
      rows_.insert({name, value});
  }

  std::uint64_t count() const { return rows_.count(); }

 private:
  struct Row {
    static constexpr std::string_view kTable = "counters";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::string name = {};
    std::uint64_t value = 0;
    GAVEL_FIELDS(name, value);
  };

  Table<Row> rows_;
};

}  // namespace gavel::shop
