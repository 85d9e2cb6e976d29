// Books, reverses and offsets the money that staff record. One table groups the payment rows of each transfer. It is
// empty below feature level 5. A function that fails has written nothing.
#pragma once

#include <functional>
#include <set>
#include <string>
#include <vector>

#include "common/wire/ledger/transfers.hpp"
#include "node/house/ledger/store.hpp"

namespace gavel::ledger {

class Transfers {
 public:
  /// Returns why a settlement must not be paid out, or an empty text.
  using PayoutHold = std::function<std::string(const Context&, const Document&)>;

  Transfers(SQLite::Database& database, shop::RowSum& sum, Store& store, PayoutHold hold);

  Result<TransferBooked> record(const Context& context, const RecordTransfer& command);
  /// Stores rows as one transfer, without any check.
  TransferBooked add(const Context& context, const std::vector<Payment>& rows, const std::string& recorded_by);

  Result<TransferBooked> reverse(const Context& context, const ReverseTransfer& command);
  /// Appends the opposite rows, and takes back what offsets have passed on. A `date` of 0 means now.
  Result<TransferBooked> reverse(const Context& context, TransferId transfer, WallTime date,
                                 const std::string& recorded_by);
  bool is_reversed(TransferId transfer) const;

  Result<TransferBooked> offset(const Context& context, const OffsetBalances& command);

  TransferId transfer_of(std::uint64_t payment) const;
  std::vector<Payment> rows_of(TransferId transfer) const;
  TransferredPayments list(const AskTransfers& ask) const;

  std::uint64_t count() const { return rows_.count(); }

 private:
  struct Row {
    static constexpr std::string_view kTable = "transfers";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 2;
    std::uint64_t payment = 0;
    TransferId transfer = 0;
    std::string recorded_by = {};
    GAVEL_FIELDS(payment, transfer, recorded_by);
  };
  /// A reversal while it follows offsets.
  struct Unwinding {
    WallTime time = {};
    TransferBooked booked = {};
    std::set<DocumentId> path = {};
  };

  Result<Statement> find(const std::string& number) const;
  Statement statement_of(DocumentId document) const;
  Result<TransferId> select(const Statement& start, const ReverseTransfer& command) const;
  void unwind(const Context& context, DocumentId document, Amount change, Unwinding& state);
  Result<void> check_offset(const Context& context, const Statement& statement, Amount amount) const;

  Store& store_;
  PayoutHold hold_;
  shop::Table<Row> rows_;
  shop::Selection<Row> of_transfer_;
  shop::Selection<Row> page_;
};

}  // namespace gavel::ledger
