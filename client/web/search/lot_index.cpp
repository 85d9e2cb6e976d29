#include "client/web/search/lot_index.hpp"

#include <SQLiteCpp/SQLiteCpp.h>
#include <sqlite3.h>

#include <filesystem>
#include <iostream>

#include "client/web/search/index_tables.hpp"

namespace gavel::web {
namespace {

/// A missing table or column is SQLITE_ERROR.
bool needs_rebuild(const SQLite::Exception& error) {
  const int code = error.getErrorCode();
  return code == SQLITE_CORRUPT || code == SQLITE_NOTADB || code == SQLITE_ERROR;
}

std::unique_ptr<SQLite::Database> open_index_file(const std::string& path) {
  auto database = std::make_unique<SQLite::Database>(path, SQLite::OPEN_READWRITE | SQLite::OPEN_CREATE);
  database->exec(
      "PRAGMA locking_mode = EXCLUSIVE; PRAGMA journal_mode = WAL; PRAGMA synchronous = NORMAL;"
      "PRAGMA cache_size = -16384");
  const int format = database->execAndGet("PRAGMA user_version").getInt();
  if (format != 0 && format != kIndexFormat) throw SQLite::Exception("another version wrote it", SQLITE_NOTADB);
  if (database->execAndGet("PRAGMA quick_check(1)").getString() != "ok")
    throw SQLite::Exception("its integrity check failed", SQLITE_CORRUPT);
  SQLite::Transaction transaction(*database);
  if (format == 0) create_index_tables(*database);
  database->exec("PRAGMA user_version = " + std::to_string(kIndexFormat));
  transaction.commit();
  return database;
}

}  // namespace

LotIndex::LotIndex(const std::string& directory) : path_(directory.empty() ? "" : directory + "/lots.sqlite") {}
LotIndex::~LotIndex() = default;

void LotIndex::open() {
  for (bool is_retry = false; !database_; is_retry = true) {
    try {
      std::error_code ignored;
      std::filesystem::create_directories(std::filesystem::path(path_).parent_path(), ignored);
      database_ = open_index_file(path_);
    } catch (const SQLite::Exception& error) {
      if (path_.empty()) throw;
      if (needs_rebuild(error) && !is_retry) {
        discard(error.what());
        continue;
      }
      std::cerr << "gavel-web: warning: cannot open the search index " + path_ + ": " + error.what() +
                       ". Using a temporary file. Give each server its own writable --search-index\n";
      path_.clear();
    }
  }
}

void LotIndex::discard(const std::string& reason) {
  std::cerr << "gavel-web: rebuilding the search index: " + reason + '\n';
  database_.reset();
  if (path_.empty()) return;
  std::error_code ignored;
  for (const char* suffix : {"-wal", ""}) std::filesystem::remove(path_ + suffix, ignored);
}

Result<void> LotIndex::with_database(const std::function<void(SQLite::Database&)>& work) {
  const std::lock_guard lock(mutex_);
  try {
    open();
    SQLite::Transaction transaction(*database_);
    work(*database_);
    transaction.commit();
    return {};
  } catch (const SQLite::Exception& error) {
    if (needs_rebuild(error)) discard(error.what());
    return fail(std::string(error.what()));
  }
}

Result<std::map<std::string, std::string>> LotIndex::versions() {
  std::map<std::string, std::string> found;
  const auto read = with_database([&found](SQLite::Database& database) { found = indexed_versions(database); });
  return read.map([&found] { return std::move(found); });
}

Result<void> LotIndex::put(const SaleToIndex& sale) {
  return with_database([&sale](SQLite::Database& database) { put_indexed_sale(database, sale); });
}

Result<void> LotIndex::remove(const std::string& sale) {
  return with_database([&sale](SQLite::Database& database) { remove_indexed_sale(database, sale); });
}

Result<LotMatches> LotIndex::find(const LotQuery& query) {
  LotMatches matches;
  const auto read = with_database([&](SQLite::Database& database) { matches = find_indexed_lots(database, query); });
  return read.map([&matches] { return std::move(matches); });
}

}  // namespace gavel::web
