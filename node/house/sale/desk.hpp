// The state of the clerk's desk, for queries. desk.cpp also has the desk's commands.
#pragma once

#include "node/house/sale/sale_book.hpp"

namespace gavel::sale {

DeskView desk_view(const SaleBook& book);

/// The number of the lot that a clerk sold or passed last, or an empty string.
std::string last_live_lot(const SaleBook& book);

}  // namespace gavel::sale
