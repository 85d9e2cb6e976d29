// Finds prices under a header that Gavel does not know. Dropping such a column can sell a lot below its reserve.
#pragma once

#include "client/house/office/import/columns.hpp"

namespace gavel::office {

/// Whether the values carry a currency, or lie near the prices in the same rows and are no years, measures or serial
/// numbers. A column that its header identifies as a past result or a cost does not count.
bool looks_like_prices(const ImportColumn& column, const ColumnPlan& plan);

/// Whether the header names a year, a size, a count or an identifier.
bool names_measure(const std::string& header);
/// Whether the header has a word for a reserve in another language.
bool names_lower_limit(const std::string& header);

}  // namespace gavel::office
