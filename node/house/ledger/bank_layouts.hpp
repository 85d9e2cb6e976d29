// Stores how staff read each bank's files. Only clients interpret the answers. The table is empty below feature
// level 7.
#pragma once

#include "common/wire/ledger/bank.hpp"
#include "node/services/sql/table.hpp"

namespace gavel::ledger {

class BankLayouts {
 public:
  BankLayouts(SQLite::Database& database, shop::RowSum& sum);

  Reply store(BankLayout layout, Level level);
  Reply forget(std::uint32_t id);
  StoredBankLayouts page(std::uint64_t after) const;

  std::uint64_t count() const { return rows_.count(); }

 private:
  struct Row {
    static constexpr std::string_view kTable = "bank_layouts";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint32_t id = 0;
    shop::Blob layout = {};
    GAVEL_FIELDS(id, layout);
  };

  shop::Table<Row> rows_;
  shop::Selection<Row> page_;
  shop::Statement size_;
};

}  // namespace gavel::ledger
