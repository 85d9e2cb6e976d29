// Compares dismissed debits with the settlements that are due, because a cheque can precede its settlement.
#pragma once

#include <string>
#include <vector>

#include "common/wire/ledger/statement_lines.hpp"

namespace gavel::bank {

struct EqualDebit {
  const ledger::StatementLine* debit = nullptr;
  std::string settlement = {};
};

/// The dismissed debits that have the amount of an unpaid settlement or of a consignor's sum, whatever their date. The
/// result points into `lines`, and is in their order.
std::vector<EqualDebit> equal_dismissed_debits(const std::vector<ledger::StatementLine>& lines,
                                               const std::vector<ledger::Statement>& documents);

/// Whether a run needs a decision about such a debit. It does not if the debit is older than the sale's opening, or
/// is no older than the settlement and staff have dismissed it by name since.
bool may_have_paid(const ledger::StatementLine& debit, const ledger::Document& settlement, WallTime opened);

}  // namespace gavel::bank
