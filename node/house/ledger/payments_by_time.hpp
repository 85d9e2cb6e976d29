// Lists the payments of a period. It has no table of its own.
#pragma once

#include "common/wire/ledger/dated_payments.hpp"
#include "node/services/sql/statement.hpp"

namespace gavel::ledger {

class PaymentsByTime {
 public:
  /// The tables of DocumentTable and Transfers must exist.
  explicit PaymentsByTime(const SQLite::Database& database);

  /// Returns nothing for any other message.
  std::optional<Bytes> query(BytesView question) const;

 private:
  DatedPayments list(const AskDatedPayments& ask) const;

  shop::Statement page_;
  shop::Statement content_;
  shop::Statement cashier_;
};

}  // namespace gavel::ledger
