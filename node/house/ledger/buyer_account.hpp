// What the cashier's desk may see and change of a sale's books.
#pragma once

#include "common/wire/ledger/office.hpp"
#include "node/house/ledger/store.hpp"

namespace gavel::ledger {

/// One buyer's part of the complete `books` and of the sale's `deliveries`.
Result<BuyerAccount> buyer_account(const Store& store, Books books, const std::vector<Delivery>& deliveries,
                                   const AskBuyerAccount& ask);
/// After a merge, a buyer can have several paddles in one sale. `buyer` is a resolved key.
std::vector<SaleParty> paddles_of_buyer(const Store& store, const std::vector<SaleParty>& parties,
                                        const PartyKey& buyer);
/// Copies of a buyer's agreement for that buyer's other paddles in the sale.
std::vector<Agreement> agreements_for_other_paddles(const Store& store, Agreement agreement);
/// Whether a cashier could have added this line, and no document has it yet.
bool may_cashier_remove(const Store& store, const Extra& extra);

}  // namespace gavel::ledger
