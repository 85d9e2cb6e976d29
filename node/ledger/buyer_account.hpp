// What the cashier's desk may see and change of a sale's books.
#pragma once

#include "common/wire/ledger/office.hpp"
#include "node/ledger/store.hpp"

namespace gavel::ledger {

/// One buyer's part of the complete `books` and of the sale's `deliveries`.
Result<BuyerAccount> buyer_account(const Store& store, Books books, const std::vector<Delivery>& deliveries,
                                   const AskBuyerAccount& ask);
/// Whether a cashier could have added this line, and no document has it yet.
bool may_cashier_remove(const Store& store, const Extra& extra);

}  // namespace gavel::ledger
