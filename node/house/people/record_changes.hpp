// Logs which records have changed, so that a client can keep its copy of them current. The log contains only IDs.
#pragma once

#include <memory>

#include "node/house/people/records.hpp"

namespace gavel::people {

/// A client that has missed this many changes must read all records again.
inline constexpr std::uint64_t kRetainedRecordChanges = 10'000;

std::unique_ptr<Part> record_change_log(SQLite::Database& database, shop::RowSum& sum, const Records& records);

}  // namespace gavel::people
