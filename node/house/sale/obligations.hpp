// Finds out whether a sale still needs a person, as a bidder or as a consignor.
#pragma once

#include "common/wire/sale/obligations.hpp"
#include "node/house/sale/sale_book.hpp"

namespace gavel::sale {

Obligations obligations_in(const SaleBook& book, const AskObligations& ask);

}  // namespace gavel::sale
