// The owner and the terms of a lot that has left its sale. For a lot in the shop, they are part of its move. The ledger
// stores each correction with that move, settles by it, and returns it to a sale that was restored.
#pragma once

#include "common/base/result.hpp"
#include "common/wire/ledger/handover.hpp"

namespace gavel::sale {

class SaleBook;

handover::Consignment consignment_of(const SaleBook& book, const LotTerms& lot);
/// Fails if this change to a lot's seller or billing would not reach the place where the lot is sold.
Result<void> check_consignment_change(const SaleBook& book, const LotTerms& before, const LotTerms& after);
/// Call it after a lot was corrected.
void update_consignment(SaleBook& book, const LotTerms& lot);
/// Call it before the sale gets new terms.
void update_consignments(SaleBook& book, const Terms& after);
/// The lot with the seller and the billing that the ledger has recorded. Enters the seller if the sale has lost them.
LotTerms with_consignment(SaleBook& book, LotTerms lot, const handover::Consignment& recorded);

}  // namespace gavel::sale
