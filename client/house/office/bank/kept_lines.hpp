// Compares a file with the lines that the ledger has kept, and decides which lines it adds.
#pragma once

#include "client/house/office/bank/matcher.hpp"

namespace gavel::bank {

/// Sets `kept`, `is_new` and `state` of each proposal. Call it again after booking, or with newer `books.lines`.
void compare_with_kept_lines(std::vector<Proposal>& proposals, const LedgerView& books);

/// Call it after booking. Send the commands in this order, each with the `last` of the previous reply.
std::vector<ledger::KeepBankLines> lines_to_keep(const std::vector<Proposal>& proposals);

}  // namespace gavel::bank
