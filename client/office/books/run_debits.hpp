// Decides which open debits concern a payout run. One that fits nothing holds nothing, but it may still be a payout.
#pragma once

#include "common/wire/ledger/statement_lines.hpp"

namespace gavel::office {

/// The IDs of the open debits since the day on which the run's oldest sale `began`.
std::vector<std::uint64_t> debits_since(const std::vector<ledger::StatementLine>& lines, WallTime began);

}  // namespace gavel::office
