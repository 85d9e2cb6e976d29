// Compares a stored lot with the result of importing a row over it.
#pragma once

#include <span>

#include "client/house/office/import/planned_line.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::office {

std::vector<FieldChange> changes_to_lot(const sale::LotTerms& before, const sale::LotTerms& after);

/// Whether the row describes another object, as in a renumbered catalogue or the file of another sale. The lot would
/// keep the bids, photographs, seller and reserve of the old one.
bool is_another_lot(const sale::LotTerms& before, const sale::LotTerms& after, bool has_titles,
                    std::span<const sale::LotEntry> catalogue);

/// Whether the title in a row of results is that of another object. A shortened title is not.
bool names_another_lot(std::string title, const sale::LotTerms& lot, std::span<const sale::LotEntry> catalogue);

}  // namespace gavel::office
