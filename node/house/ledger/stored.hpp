// Helpers for the ledger's tables.
#pragma once

#include <utility>

#include "node/services/sql/table.hpp"

namespace gavel::ledger {

/// Decodes a record that the ledger stored. A failure means that the database is corrupt, and is reported like any
/// other error of SQLite.
template <wire::Fielded Record>
Record decoded(const shop::Blob& blob) {
  auto record = wire::decode<Record>(blob.bytes);
  if (!record) throw SQLite::Exception("a record of the ledger is corrupt: " + record.error().message);
  return *std::move(record);
}

/// Inserts a row, or replaces `before`, which is the stored row with the same key.
template <class Row>
void put_row(shop::Table<Row>& table, const std::optional<Row>& before, const Row& row) {
  before ? table.update(*before, row) : table.insert(row);
}

}  // namespace gavel::ledger
