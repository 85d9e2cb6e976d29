// Applies a stored layout's answers to one table. They were given for another file, so this one can contradict them.
#pragma once

#include "client/house/office/bank/statement.hpp"
#include "client/house/sheet/sheet.hpp"

namespace gavel::bank {

/// Adds the answers that `given` does not replace. The result's mappings name their columns by number.
ReadOptions with_stored_answers(const ReadOptions& given, const ledger::BankLayout& stored, const sheet::Sheet& table);

/// Reads the table, and asks if its balances fit other amounts than the stored mappings give.
StatementFile read_checked_table(const sheet::Sheet& table, const ReadOptions& options, const HouseFacts& house);

}  // namespace gavel::bank
