// What the column matcher knows about a spreadsheet of results.
#pragma once

#include "client/house/office/import/columns.hpp"

namespace gavel::office {

const Vocabulary& result_vocabulary();

/// Adds a question for each of the lot, the price and the buyer that no column has.
void ask_for_missing_result_columns(ColumnPlan& plan);

/// Whether the text says that a lot was not sold, such as "Passed" or "No bids".
bool means_not_sold(const std::string& text);
/// Reduces a note such as "Lot withdrawn by the seller" to "withdrawn".
std::string status_in_note(const std::string& note);
/// Whether the column is about the object, so that "Passed by descent" in it says nothing about this sale.
bool describes_object(const ImportColumn& column);

}  // namespace gavel::office
