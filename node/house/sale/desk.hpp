// The state of the clerk's desk, for queries. desk.cpp also has the desk's commands.
#pragma once

#include "node/house/sale/sale_book.hpp"

namespace gavel::sale {

DeskView desk_view(const SaleBook& book);
/// Call this before a bid on the live lot, which may end the call or the asking price that Undo shows. Undo then only
/// removes that step. So the bid neither refuses the clerk's key, nor directs it at an earlier step.
void keep_shown_step(SaleBook& book);

/// The number of the lot that a clerk sold or passed last, or an empty string.
std::string last_live_lot(const SaleBook& book);

}  // namespace gavel::sale
