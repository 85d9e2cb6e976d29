// How much money the house has received for an invoice. Payouts, the release of lots and receipts all depend on this,
// because a balance of zero can also come from a credit or a write-off.
#pragma once

#include <map>

#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

/// For each invoice whose money is disputed, the amount of those open card disputes.
using Disputes = std::map<DocumentId, Amount>;

struct ReceivedMoney {
  Amount amount = 0;         ///< Payments, offsets and nettings, less refunds, reversals and disputes.
  Amount open = 0;           ///< Negative: the buyer has paid too much.
  bool is_bad_debt = false;  ///< All of the invoice was written off, or more than both kSmallBalance and 5%.
  bool is_disputed = false;

  bool is_paid() const { return open <= 0 && !is_bad_debt && !is_disputed; }
};

ReceivedMoney received_money(const Statement& invoice, const Disputes& disputes = {}, Level level = kLevel);

}  // namespace gavel::ledger
