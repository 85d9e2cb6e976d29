// The settlements that open payout runs are paying. No other payout, netting or write-off may use their money.
#pragma once

#include "common/base/result.hpp"
#include "node/house/ledger/document_table.hpp"

namespace gavel::ledger {

class Reservations {
 public:
  Reservations(SQLite::Database& database, shop::RowSum& sum, const DocumentTable& documents);

  void reserve(DocumentId settlement, std::uint64_t run) { rows_.insert_if_new({settlement, run}); }
  void release(std::uint64_t run);
  /// The open run that pays exactly this settlement, or 0.
  std::uint64_t run_of(DocumentId settlement) const { return rows_.find(settlement).value_or(Row{}).run; }
  /// A reservation covers all of the consignor's settlements in that sale, because a correction moves the same proceeds
  /// to a new settlement.
  Result<void> check_unreserved(const Document& document) const;

  std::uint64_t count() const { return rows_.count(); }

 private:
  struct Row {
    static constexpr std::string_view kTable = "payout_reservations";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    DocumentId settlement = 0;
    std::uint64_t run = 0;
    GAVEL_FIELDS(settlement, run);
  };

  std::optional<Row> covering(const DocumentRow& settlement) const;

  const DocumentTable& documents_;
  shop::Table<Row> rows_;
  shop::Selection<Row> any_;
  shop::Selection<Row> of_run_;
};

}  // namespace gavel::ledger
