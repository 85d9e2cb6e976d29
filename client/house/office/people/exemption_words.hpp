// Checks the words in a column of tax exemptions. No list has every word for "no", so an unknown word needs a decision.
#pragma once

#include "client/house/office/import/columns.hpp"

namespace gavel::office {

/// Returns the first value that would exempt a person, but is neither a number, a "yes" nor a usual reason. Empty if
/// there is none.
std::string first_unclear_exemption(const ImportColumn& column, const ColumnPlan& plan);

}  // namespace gavel::office
