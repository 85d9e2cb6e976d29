// Applies consignors' standing terms to one sale.
#pragma once

#include "common/ledger/books.hpp"
#include "common/wire/ledger/standing_terms.hpp"

namespace gavel::ledger {

/// Fills in Books::standing. The parties must have their keys.
void add_standing_terms(Books& books, const StandingTermsList& standing);

}  // namespace gavel::ledger
