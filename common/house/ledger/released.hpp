// Converts between the ledger's records and the invoices of the released sale messages.
#pragma once

#include <vector>

#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

SaleTerms terms_of(const sale::Terms& terms);
/// Sets the paddle and the hammer price only if the lot is sold. The caller sets the buyer.
LotResult result_of(const sale::LotTerms& lot, sale::State state, Paddle paddle, Amount hammer, WallTime ended);
/// Leaves the IDs, `number`, `corrects` and `corrects_number` for the ledger to set.
Statement from_released(const sale::Invoice& invoice, const SaleTerms& terms);
/// Also sets the numbers. The IDs are the positions.
std::vector<Statement> from_released(const std::vector<sale::Invoice>& invoices,
                                     const std::vector<sale::Restore>& restores, const SaleTerms& terms);
/// Leaves `corrects` for the caller to set. Other lines appear as lots without a number, and the total is the same.
sale::Invoice to_released(const Statement& statement);

}  // namespace gavel::ledger
