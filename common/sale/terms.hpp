// Which terms a sale and its lots can have, and how they may change. The service decides by this, and a client tells by
// it beforehand what would be refused. Errors say what is wrong and what would be right.
#pragma once

#include "common/base/result.hpp"
#include "common/wire/sale/records.hpp"

namespace gavel::sale {

/// The step of the row in which the price lies, its lower bound included; of the first row for prices below it.
Amount step_at(const Steps& steps, Amount price);

/// Rates are at most 100 %, and each band starts above the previous one.
bool are_bands(const Bands& bands);
/// Whether a tax treatment or a tax status can have this name: 1 to 32 of a-z, 0-9, "-" and ".".
bool is_tax_name(std::string_view name);

Result<void> check_steps(const Steps& steps);
Result<void> check_terms(const Terms& terms);
/// As the directory keeps them; checked.
Result<Terms> read_terms(BytesView encoded, Level level = kLevel);
Result<void> check_lot(const LotTerms& lot, const Terms& sale);
Result<void> check_presentation(const Presentation& presentation);

/// Whether a lot's terms may change so: what was bid on stays, and the reserve only falls.
Result<void> check_correction(const LotTerms& before, State state, bool has_bids, const LotTerms& after);
/// The same for an import, which changes only what describes a lot once it has bids.
Result<void> check_imported(const LotTerms& before, State state, bool has_bids, const LotTerms& after);

}  // namespace gavel::sale
