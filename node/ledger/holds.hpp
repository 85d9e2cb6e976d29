// Why lots or payouts must not leave the house without a decision by staff. Each function returns an empty text if
// nothing holds them back. The books must be complete.
#pragma once

#include <string>
#include <vector>

#include "common/ledger/books.hpp"
#include "common/ledger/pickup.hpp"
#include "node/ledger/card_payments.hpp"

namespace gavel::ledger {

std::string hold_on_lots(const Books& books, const cards::Cards& cards, const std::vector<PickupRow>& rows);
std::string hold_on_payout(const Books& books, const cards::Cards& cards, const Document& settlement);
/// The sale's documents, without the settlements of lots whose payment is disputed, taken back or written off.
std::vector<Statement> without_held_settlements(const std::vector<Statement>& statements, const cards::Cards& cards,
                                                Level level = kLevel);

}  // namespace gavel::ledger
