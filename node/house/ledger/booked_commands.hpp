// Remembers the staff commands that moved money, for idempotency keys and for doubts about repeated commands. There
// are at most two rows for each entry in the books, and they are kept as long as the books.
#pragma once

#include <functional>
#include <string>
#include <string_view>

#include "node/services/service.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::ledger {

class BookedCommands {
 public:
  BookedCommands(SQLite::Database& database, shop::RowSum& sum) : rows_(database, sum) {}

  /// Returns the stored reply if the command's key has been used, and otherwise the reply of `run`. A refused command
  /// does not use up its key.
  Bytes apply_once(const Context& context, BytesView command, const std::function<Bytes()>& run);
  /// When this command was last booked, with any key. 0: never.
  WallTime last_identical(BytesView command, Level level) const;
  /// The response to AskLastBooked.
  WallTime last_booked(BytesView command) const;

  std::uint64_t count() const { return rows_.count(); }

 private:
  struct Row {
    static constexpr std::string_view kTable = "booked_commands";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::string name = {};     ///< "key " and an idempotency key, or the same as `content`.
    std::string content = {};  ///< The digest of the command without its key.
    WallTime time = {};
    shop::Blob reply = {};
    GAVEL_FIELDS(name, content, time, reply);
  };

  shop::Table<Row> rows_;
};

}  // namespace gavel::ledger
