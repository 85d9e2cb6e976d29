// Keeps the advances that staff have paid to consignors, until a settlement books them as payouts. The table is empty
// below feature level 11. A function that fails has written nothing.
#pragma once

#include <string>

#include "node/house/ledger/shop_proceeds.hpp"
#include "node/house/ledger/transfers.hpp"

namespace gavel::ledger {

class AdvanceBook {
 public:
  AdvanceBook(SQLite::Database& database, shop::RowSum& sum, Store& store, Transfers& transfers,
              ProceedsBook& proceeds);

  Result<Done> record(const Context& context, const RecordAdvance& command);
  Result<Done> remove(const RemoveAdvance& command);
  /// Books the pending advances of the people who have just got a document: by its issue, a merge or a link.
  void deduct(const Context& context);

  Advances list(const AskAdvances& ask) const;
  /// Whether an advance of this amount to this person is neither removed nor reversed.
  bool has_equal(const RecordAdvance& command) const;
  std::string first_obligation(const CheckUnpaid& check) const;

  std::uint64_t count() const { return rows_.count(); }

 private:
  /// The row of a removed advance stays without its record, so that no ID is used twice.
  struct Row {
    static constexpr std::string_view kTable = "advances";
    static constexpr Level kTableLevel = level_of(Feature::recorded_advances);
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 1;
    std::uint64_t id = 0;
    bool is_pending = true;
    TransferId transfer = 0;  ///< The payout that has deducted it.
    shop::Blob record = {};
    GAVEL_FIELDS(id, is_pending, transfer, record);
  };

  Store& store_;
  Transfers& transfers_;
  ProceedsBook& proceeds_;
  shop::Table<Row> rows_;
  shop::Selection<Row> pending_;
  shop::Selection<Row> kept_;
  shop::Statement last_id_;
};

}  // namespace gavel::ledger
