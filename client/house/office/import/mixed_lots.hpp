// Joins the rows of a mixed lot, such as a case of wine with one row for each kind of bottle.
#pragma once

#include "client/house/office/import/columns.hpp"

namespace gavel::office {

struct MixedLot {
  SheetRow row;          ///< Has a fault if the rows contradict each other.
  std::string contents;  ///< A description with one line for each row.
};

/// Adds up the quantities, and lists the texts. Prices and other terms must be equal wherever they are filled in,
/// because different ones could be either parts of the price or a mistake.
MixedLot join_mixed_lot(std::span<const SheetRow* const> rows, const ColumnPlan& plan);

}  // namespace gavel::office
