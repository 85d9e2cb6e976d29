#include "node/services/sql/table.hpp"

#include <numeric>

namespace gavel::shop {
namespace {

/// Creates the sums' tables and the shared sum's row, unless they exist.
const SQLite::Database& with_sum(SQLite::Database& database) {
  database.exec(
      "CREATE TABLE IF NOT EXISTS row_sum (id INTEGER PRIMARY KEY CHECK (id = 1), sum INTEGER NOT NULL) STRICT");
  database.exec("CREATE TABLE IF NOT EXISTS level_sums (level INTEGER PRIMARY KEY, sum INTEGER NOT NULL) STRICT");
  // "INSERT OR IGNORE" would fail on a read-only connection, even if the row exists.
  if (database.execAndGet("SELECT count(*) FROM row_sum").getInt() == 0)
    database.exec("INSERT INTO row_sum VALUES (1, 0)");
  return database;
}

}  // namespace

RowSum::RowSum(SQLite::Database& database)
    : select_(with_sum(database), "SELECT sum FROM row_sum"),
      update_(database, "UPDATE row_sum SET sum = ? WHERE id = 1"),
      select_level_(database, "SELECT sum FROM level_sums WHERE level = ?"),
      update_level_(database, "REPLACE INTO level_sums VALUES (?, ?)") {}

RowSum::Sums RowSum::read_sums() const {
  Sums sums{select_.value_or(std::uint64_t{0})};
  for (std::size_t i = 1; i < sums.size(); ++i) sums[i] = select_level_.value_or(std::uint64_t{0}, kSharedSumLevel + i);
  return sums;
}

std::uint64_t RowSum::stored() const {
  const Sums sums = deferred_ ? now_ : read_sums();
  return std::accumulate(sums.begin(), sums.end(), std::uint64_t{0});
}

void RowSum::flush() {
  if (now_[0] != before_[0]) update_.run(now_[0]);
  for (std::size_t i = 1; i < now_.size(); ++i)
    if (now_[i] != before_[i]) update_level_.run(kSharedSumLevel + i, now_[i]);
  before_ = now_;
}

std::string column_list(std::string_view names, std::size_t from, std::size_t to, std::string_view after,
                        std::string_view between) {
  std::string text;
  for (std::size_t i = from; i < to; ++i) {
    if (i > from) text += between;
    text += '"' + std::string(wire::field_name(names, i)) + '"' + std::string(after);
  }
  return text;
}

}  // namespace gavel::shop
