// Level 6 refuses a bid that would compete with another paddle of the same person. Its entries must replay.
#pragma once

#include "node/house/sale/sale_book.hpp"

namespace gavel::sale {

/// Returns the person's other paddle if its hidden bid would raise the price against this one, and otherwise 0.
Paddle own_rival(const SaleBook& book, const Lot& lot, Paddle paddle);

}  // namespace gavel::sale
