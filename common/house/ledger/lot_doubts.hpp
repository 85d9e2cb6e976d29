// The doubt about paying out, offsetting or netting a settlement whose lots have a warning.
#pragma once

#include "common/wire/ledger/messages.hpp"
#include "common/wire/ledger/payouts.hpp"

namespace gavel::ledger {

wire::Doubt doubt_about_lots(const payouts::LotWarning& warning);

}  // namespace gavel::ledger
