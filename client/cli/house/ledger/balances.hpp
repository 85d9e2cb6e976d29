// ledger balance, offset and reverse, and the hints by which other commands mention a customer's other balances.
#pragma once

#include "client/cli/house/sale/command.hpp"
#include "common/wire/ledger/records.hpp"

namespace gavel::cli {

void add_ledger_balances(args::Command& ledger, Context& context);

/// Names the other open documents of this document's recipient on standard error. It never fails.
void mention_other_balances(Context& context, const ledger::Document& document);
/// Deducts the consignor's debts from a settlement, if `--deduct` is given or the user agrees. Returns whether it did.
bool offer_deduction(Context& context, const TypedWords& typed, const ledger::Statement& settlement);

}  // namespace gavel::cli
