#include "node/services/sql/table.hpp"

namespace gavel::shop {
namespace {

/// Creates the sum's table and its only row, unless they exist.
const SQLite::Database& with_sum(SQLite::Database& database) {
  database.exec(
      "CREATE TABLE IF NOT EXISTS row_sum (id INTEGER PRIMARY KEY CHECK (id = 1), sum INTEGER NOT NULL) STRICT");
  // "INSERT OR IGNORE" would fail on a read-only connection, even if the row exists.
  if (database.execAndGet("SELECT count(*) FROM row_sum").getInt() == 0)
    database.exec("INSERT INTO row_sum VALUES (1, 0)");
  return database;
}

}  // namespace

RowSum::RowSum(SQLite::Database& database)
    : select_(with_sum(database), "SELECT sum FROM row_sum"),
      update_(database, "UPDATE row_sum SET sum = ? WHERE id = 1") {}

void RowSum::flush() {
  if (now_ != before_) update_.run(now_);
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
