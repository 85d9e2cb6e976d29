// Outside a transaction, SQLite locks and unlocks the file for each statement. That can take a third of the time of a
// query that reads a page of records one by one.
#pragma once

#include <SQLiteCpp/SQLiteCpp.h>
#include <sqlite3.h>

#include "common/base/bytes.hpp"

namespace gavel::shop {

/// Calls `read` in the open transaction, or in a new one that ends before this function returns.
template <class Read>
Bytes in_read_transaction(SQLite::Database& database, const Read& read) {
  if (sqlite3_get_autocommit(database.getHandle()) == 0) return read();
  SQLite::Transaction transaction(database);
  Bytes answer = read();
  transaction.commit();
  return answer;
}

}  // namespace gavel::shop
