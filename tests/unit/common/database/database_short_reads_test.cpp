// SQLite 3.45 and later read only the needed part of an overflow page. These tests make such reads with any version.
#include <sqlite3.h>

#include <catch2/catch.hpp>

#include "common/database/state_database.hpp"
#include "tests/unit/common/store/store_directory.hpp"

namespace gavel::database {

TEST_CASE("a read of part of a page fails if the page has changed on disk") {
  const bool in_wal = GENERATE(false, true);
  const bool through_sql = GENERATE(false, true);
  CAPTURE(in_wal, through_sql, sqlite3_libversion());
  const store::Directory directory;
  StateDatabase state(directory.path(), "invoices");
  REQUIRE(state.open({}));
  SQLite::Database& connection = *state.connection();
  const std::string total = "12,340.00";
  connection.exec("CREATE TABLE invoices AS SELECT printf('%20000s%100s', '" + total + "', '') AS text");
  if (!in_wal) connection.exec("PRAGMA wal_checkpoint(TRUNCATE)");
  const std::string path = state.condition().path + (in_wal ? "-wal" : "");
  Bytes contents = store::read_file(path);
  const std::size_t offset = contents.find(total);
  REQUIRE(offset != Bytes::npos);

  const auto read_total = [&]() -> std::string {
    if (through_sql) {
      connection.exec("PRAGMA shrink_memory");
      SQLite::Statement query(connection, "SELECT trim(text) FROM invoices");
      return query.tryExecuteStep() == SQLITE_ROW ? query.getColumn(0).getString() : "failed";
    }
    sqlite3_file* file = nullptr;
    sqlite3_file_control(connection.getHandle(), "main",
                         in_wal ? SQLITE_FCNTL_JOURNAL_POINTER : SQLITE_FCNTL_FILE_POINTER, static_cast<void*>(&file));
    std::string part(total.size(), '\0');
    const int result =
        file->pMethods->xRead(file, part.data(), static_cast<int>(part.size()), static_cast<sqlite3_int64>(offset));
    return result == SQLITE_OK ? part : "failed";
  };
  CHECK(read_total() == total);
  CHECK_FALSE(state.failed());

  contents[offset] = '5';
  store::write_file(path, contents);
  CHECK(read_total() == "failed");
  CHECK_THAT(state.corruption(), Catch::Matchers::Contains("has changed on disk"));
}

}  // namespace gavel::database
