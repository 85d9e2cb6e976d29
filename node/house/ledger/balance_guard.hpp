// Keeps documents that do not balance out of the books. Such a document is a bug, but stopping on it would stop every
// replica. So the ledger refuses it, and its leader raises an alarm until that party gets a document in that sale.
#pragma once

#include <memory>
#include <string>
#include <string_view>

#include "node/house/ledger/document_table.hpp"
#include "node/outbox/job.hpp"

namespace gavel::ledger {

class BalanceGuard {
 public:
  BalanceGuard(SQLite::Database& database, shop::RowSum& sum)
      : rows_(database, sum), first_(database, "ORDER BY sale, party LIMIT 10") {}

  Result<void> admit(const Document& draft, const DocumentTable& documents);
  Unbalanced refusals() const;
  std::uint64_t count() const { return rows_.count(); }

 private:
  struct Row {
    static constexpr std::string_view kTable = "unbalanced_documents";
    static constexpr std::size_t kKeys = 2;
    static constexpr std::size_t kFixed = 2;
    std::string sale = {};
    std::string party = {};
    std::string refusal = {};
    GAVEL_FIELDS(sale, party, refusal);
  };

  shop::Table<Row> rows_;
  shop::Selection<Row> first_;
};

std::unique_ptr<outbox::Source> balance_alarms();

}  // namespace gavel::ledger
