// Reuses the answers that staff gave for a bank's earlier files. A layout has only answers, never what Gavel has
// detected, so the lines get the same keys as if staff had typed those options again.
#pragma once

#include "client/house/office/bank/matcher.hpp"
#include "client/house/sheet/sheet.hpp"

namespace gavel::bank {

/// Returns the file's table, decoded with this encoding.
using TableSource = std::function<Result<sheet::Sheet>(const std::string& encoding)>;

/// Completes `given` from the stored layout that fits the table. Sets StatementFile::problem if it fails.
StatementFile read_with_stored_layout(const TableSource& source, const ReadOptions& given, const HouseFacts& house);

/// `results` has the file's lines after booking. Returns nothing if the ledger has none of them, if staff gave
/// no answer, or if the stored layout is up to date.
std::optional<ledger::BankLayout> layout_to_store(const StatementFile& file, const std::vector<Proposal>& results);

}  // namespace gavel::bank
