// Two ledgers that get the same requests. One reads parts of a sale through its index, and the other the whole sale.
#pragma once

#include <cstdint>
#include <memory>

#include "node/house/ledger/ledger_service.hpp"
#include "tests/property/house/machines.hpp"

namespace gavel::house {

/// Throws std::runtime_error if the replies or the rows of the two ledgers differ.
class ComparedLedger final : public Machine {
 public:
  /// Without `compares`, only the indexed ledger runs.
  explicit ComparedLedger(bool compares = true);

  Bytes apply(const Context& context, BytesView command) override;
  Bytes query(BytesView question) const override;
  Bytes overdue(WallTime now) const override;
  outbox::Sources sources() const override { return ledger::job_sources(); }
  bool reload() override;
  Digest digest() const override { return indexed_->digest(); }

  const ledger::Store& store() const { return indexed_->store(); }
  /// How many rows SQLite has returned to the indexed ledger.
  std::uint64_t rows_read() const { return rows_read_; }

 private:
  SQLite::Database indexed_database_{":memory:", SQLite::OPEN_READWRITE};
  SQLite::Database whole_database_{":memory:", SQLite::OPEN_READWRITE};
  std::unique_ptr<ledger::LedgerService> indexed_;
  std::unique_ptr<ledger::LedgerService> whole_;
  std::uint64_t rows_read_ = 0;
};

}  // namespace gavel::house
