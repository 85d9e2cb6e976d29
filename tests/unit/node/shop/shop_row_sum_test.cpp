// The checksums of the tables of different feature levels.
#include <catch2/catch.hpp>

#include "node/services/sql/table.hpp"

namespace gavel::shop::row_sum_test {

struct OlderRow {
  static constexpr std::string_view kTable = "older";
  static constexpr std::size_t kKeys = 1;
  static constexpr std::size_t kFixed = 1;
  std::uint64_t id = 0;
  std::uint64_t value = 0;
  GAVEL_FIELDS(id, value);
};

struct NewerRow : OlderRow {
  static constexpr std::string_view kTable = "newer";
  static constexpr Level kTableLevel = kLevel;
};

TEST_CASE("the digest covers a newer table, which leaves the checksum of released programs unchanged") {
  SQLite::Database database(":memory:", SQLite::OPEN_READWRITE);
  RowSum sum(database);
  Table<OlderRow> older(database, sum);
  Table<NewerRow> newer(database, sum);
  if (GENERATE(false, true)) sum.defer_writes();
  sum.load();
  older.insert({1, 1});
  newer.insert({{1, 1}});
  newer.insert_if_new({{2, 2}});
  newer.update({{1, 1}}, {{1, 3}});
  newer.remove({{2, 2}});
  sum.store();
  CHECK(sum.stored() == older.count() + newer.count());
  sum.flush();
  CHECK(Statement(database, "SELECT sum FROM row_sum").value_or(std::uint64_t{0}) == older.count());

  Statement(database, "INSERT INTO level_sums VALUES (?, 42)").run(kLevel + 1);
  CHECK(RowSum(database).stored() == older.count() + newer.count());
  database.exec("UPDATE newer SET value = 4");
  CHECK(RowSum(database).stored() != older.count() + newer.count());
}

}  // namespace gavel::shop::row_sum_test
