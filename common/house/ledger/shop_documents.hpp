// Prices what the shop sells for others, and spreads a refund over the lines of a shop invoice.
#pragma once

#include <vector>

#include "common/base/result.hpp"
#include "common/house/ledger/books.hpp"
#include "common/wire/ledger/consigned.hpp"

namespace gavel::ledger {

/// Gives a line of a shop invoice the tax treatment that the lot had in its sale, and keeps the line's total. If the
/// lot had none, or the table no longer has it, the line keeps the shop's treatment.
void tax_as_lot(Line& line, const handover::Consignment& goods, const Settings& settings, const Party& buyer);

/// One settlement for each owner and currency. Each line's `extra` is the ID of its proceeds.
Result<std::vector<Document>> shop_settlements(const std::vector<consigned::ShopProceeds>& proceeds,
                                               const Settings& settings, const VatChoices& vat, WallTime now,
                                               Level level);

/// The part of each line that `amount` pays back. The amount includes tax, and must not exceed the lines' total. If it
/// equals the total of exactly one line, it is for that line. Otherwise it is spread in proportion.
std::vector<Line> refunded_parts(std::vector<Line> lines, Amount amount);

}  // namespace gavel::ledger
