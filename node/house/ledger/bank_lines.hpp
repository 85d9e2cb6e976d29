// Books the lines of bank statements, each only once. The table has digests of the lines, and no personal details. It
// is empty below feature level 5.
#pragma once

#include <optional>
#include <string>

#include "common/wire/ledger/bank.hpp"
#include "node/house/ledger/bank_layouts.hpp"
#include "node/house/ledger/transfers.hpp"

namespace gavel::ledger {

class BankLines {
 public:
  BankLines(SQLite::Database& database, shop::RowSum& sum, Store& store, Transfers& transfers);

  /// Both also handle the messages about layouts, and return nothing for another message.
  std::optional<Bytes> apply(const Context& context, BytesView bytes);
  std::optional<Bytes> query(BytesView bytes) const;

  bool has_booked(const std::string& key) const { return of_line_.first(key).has_value(); }
  std::vector<TransferId> transfers_of(const std::string& key) const;
  std::uint64_t count() const { return rows_.count() + layouts_.count(); }

 private:
  struct Row {
    static constexpr std::string_view kTable = "bank_lines";
    static constexpr std::size_t kKeys = 1;
    static constexpr std::size_t kFixed = 4;
    std::uint64_t id = 0;
    std::string line = {};
    std::string source = {};
    WallTime time = {};
    TransferId transfer = 0;
    GAVEL_FIELDS(id, line, source, time, transfer);
  };

  Result<void> check(const BankBooking& line) const;
  Result<Payment> check_part(const Context& context, const BankBooking& line, const BankPart& part) const;
  Bytes book_all(const Context& context, const BookBankLines& command);
  Result<void> book(const Context& context, const BankBooking& line, const std::string& recorded_by);

  Store& store_;
  Transfers& transfers_;
  shop::Table<Row> rows_;
  shop::Selection<Row> of_line_;
  shop::Selection<Row> page_;
  shop::Statement last_id_;
  BankLayouts layouts_;
};

}  // namespace gavel::ledger
