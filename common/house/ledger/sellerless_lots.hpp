// Sold lots that name no seller. Their hammer price is neither owed nor income until staff say whose they were.
#pragma once

#include <vector>

#include "common/house/ledger/books.hpp"

namespace gavel::ledger {

/// The lot is sold and counts as consigned, but has no seller.
bool needs_seller(const LotResult& lot);
/// No consigned lot names a seller or has a commission, so the house evidently settles with no consignor.
bool has_no_consignors(const Books& books);
/// The lot is marked as own or donated.
bool belongs_to_house(const LotResult& lot);

/// An invoice never changes. If it booked the house's lots as consigned, these offsets move their hammer prices to the
/// house's income. They move a price back when its line is cancelled, or its lot is consigned again.
std::vector<Payment> rebookings_due(const Books& books, WallTime now);

}  // namespace gavel::ledger
