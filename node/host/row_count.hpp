// Recomputes a database's row checksum to detect corruption or outside edits. It reads a consistent snapshot on its own
// thread and connection, while the replica continues. It runs one check at a time, and keeps the last few results.
#pragma once

#include <cstdint>
#include <deque>
#include <functional>
#include <memory>
#include <string>
#include <utility>

#include "common/database/page_checksums.hpp"
#include "common/threads/worker_pool.hpp"
#include "common/wire/shop/rows.hpp"

namespace SQLite {
class Database;
}

namespace gavel::host {

class RowCount {
 public:
  /// Reads the stored checksum and recomputes it, on a read-only connection.
  using Read = std::function<rows::RowsNow(SQLite::Database& database)>;

  /// Returns the status of the check with this ID, and starts it if it is new and no other is running. Rows that do not
  /// match their digest are reported to `checksums`, which makes the replica repair itself.
  rows::RowsNow ask(const rows::AskRows& ask, const std::string& file,
                    std::shared_ptr<database::PageChecksums> checksums, Read read);

 private:
  struct Running;
  std::shared_ptr<Running> running_;
  std::deque<std::pair<std::uint64_t, rows::RowsNow>> known_;
  WorkerPool worker_;  ///< Declared last, so that it stops before the other members are destroyed.
};

}  // namespace gavel::host
