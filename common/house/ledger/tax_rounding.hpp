// Rounds a document's tax once for each row of its tax summary, and checks that a new document balances.
#pragma once

#include <vector>

#include "common/base/result.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::ledger {

/// Spreads the rounding over the lines, so that the tax of each rate is that rate of its base. An amount that was
/// agreed including tax keeps its total, which can leave the tax one minor unit off. Tax that is not shown stays as it
/// is.
///
/// For a correction, `statements` must contain the corrected document and its earlier corrections. The correction that
/// cancels the last line of a rate takes the tax that is left, so that a cancelled document adds up to zero.
void round_tax(Document& draft, const std::vector<Statement>& statements = {});

/// Fails if the draft breaks the rules above, or cancels a line that the corrected document does not have. The message
/// names no party and no amount.
Result<void> check_balance(const Document& draft, const std::vector<Statement>& statements);

}  // namespace gavel::ledger
