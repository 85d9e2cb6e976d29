// What the cashier's desk sees of a buyer: the purchases on all paddles and in all sales, and no settlements.
#pragma once

#include "common/wire/ledger/transfers.hpp"
#include "node/house/ledger/office.hpp"

namespace gavel::ledger {

Result<BuyerSales> buyer_sales(const Store& store, const Office& office, const AskBuyerSales& ask);

}  // namespace gavel::ledger
