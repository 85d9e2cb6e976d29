// Validates the terms of sales and lots, and changes to them. The service enforces these rules, and clients use them to
// find errors before they send a command.
#pragma once

#include "common/base/result.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::sale {

/// The bid increment at this price. A row includes its lower bound, and the first row also covers all lower prices.
Amount step_at(const Steps& steps, Amount price);

/// Rates are at most 100 %, and each band starts above the previous one.
bool are_bands(const Bands& bands);
/// Whether a tax treatment or a tax status can have this name: 1 to 32 of a-z, 0-9, "-" and ".".
bool is_tax_name(std::string_view name);

Result<void> check_steps(const Steps& steps);
Result<void> check_terms(const Terms& terms);
/// Decodes and validates the terms that the metadata group stores.
Result<Terms> read_terms(BytesView encoded, Level level = kLevel);
Result<void> check_lot(const LotTerms& lot, const Terms& sale);
Result<void> check_presentation(const Presentation& presentation);

/// Validates a change to a lot's terms. Once it has bids, the terms that bidders relied on are fixed, and the reserve
/// can only fall.
Result<void> check_correction(const LotTerms& before, State state, bool has_bids, const LotTerms& after);
/// The same for an import. Once a lot has bids, an import can change only its descriptive fields, commission and
/// ownership.
Result<void> check_imported(const LotTerms& before, State state, bool has_bids, const LotTerms& after);

}  // namespace gavel::sale
