// Counts the rows of a database for who wants to know whether anybody changed them: in a thread, over a connection of
// its own, as they were at one moment, while the replica goes on. One count at a time; the last few are remembered.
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
  /// Reads both sums over that connection, which can do nothing else.
  using Read = std::function<rows::RowsNow(SQLite::Database& database)>;

  /// What is known of the count with that number; begins it if nobody has asked for it yet.
  /// Rows that do not match their digest are reported to `checksums`, which makes the replica repair itself.
  rows::RowsNow ask(const rows::AskRows& ask, const std::string& file,
                    std::shared_ptr<database::PageChecksums> checksums, Read read);

 private:
  struct Running;
  std::shared_ptr<Running> running_;
  std::deque<std::pair<std::uint64_t, rows::RowsNow>> known_;
  WorkerPool worker_;  ///< last, so that it ends first
};

}  // namespace gavel::host
