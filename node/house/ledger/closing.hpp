// Keeps new entries out of the closed period. The period has ended, so an entry with the present time is never in it.
// The table is empty below feature level 7.
#pragma once

#include "common/base/result.hpp"
#include "common/wire/ledger/closing.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::ledger {

class Closing {
 public:
  Closing(SQLite::Database& database, shop::RowSum& sum) : rows_(database, sum) {}

  ClosedPeriod period() const;
  Result<void> set(const SetClosingDate& command, WallTime now);

  /// Refuses a date that staff have typed, if it is closed. A date of 0 means now.
  Result<void> check_open(WallTime date) const;
  /// For a time that staff cannot choose. A closed one becomes noon of the first open day, or now if that is earlier.
  WallTime open_time(WallTime time, WallTime now) const;

  std::uint64_t count() const { return rows_.count(); }

 private:
  struct Row {
    static constexpr std::string_view kTable = "closed_period";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint32_t id = 1;
    shop::Blob record = {};
    GAVEL_FIELDS(id, record);
  };

  shop::Table<Row> rows_;
};

}  // namespace gavel::ledger
