// Chooses how to read a table's amounts, currencies and dates, or asks if the evidence leaves several readings.
#pragma once

#include "client/house/office/bank/csv_layout.hpp"

namespace gavel::bank {

/// Corrects `layout`, which has the first guess and the mappings of staff, and completes `options`. If readings differ,
/// it fails with a question, and `choices` has the possible answers.
Result<void> choose_reading(const std::vector<sheet::SheetRow>& rows, const HouseFacts& house, CsvLayout& layout,
                            ReadOptions& options, std::vector<ReadingChoice>& choices);

}  // namespace gavel::bank
