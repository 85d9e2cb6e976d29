// Decides which open debits concern a payout run. One that fits nothing holds nothing, but it may still be a payout.
#pragma once

#include <set>

#include "common/wire/ledger/statement_lines.hpp"
#include "common/wire/services/directory_records.hpp"

namespace gavel::office {

/// The IDs of the open debits since the oldest of these sales was added. The shop's ID is empty. Like a restored or
/// unlisted sale, it has no known beginning, so all open debits count.
std::vector<std::uint64_t> debits_since(const std::vector<ledger::StatementLine>& lines,
                                        const std::set<std::string>& sales, const std::vector<directory::Sale>& listed);

}  // namespace gavel::office
