// Decides the doubts of the ledger's commands (common/wire/services/doubts.hpp). A command's own checks come first, so
// staff are not asked to confirm a command that would fail.
#pragma once

#include <functional>

#include "node/house/ledger/advances.hpp"
#include "node/house/ledger/bank_lines.hpp"
#include "node/house/ledger/booked_commands.hpp"
#include "node/house/ledger/payout_runs.hpp"

namespace gavel::ledger {

struct DoubtSources {
  Store& store;
  const Office& office;
  const Transfers& transfers;
  const ProceedsBook& proceeds;
  const PayoutBook& runs;
  const BankLines& bank_lines;
  const BookedCommands& booked;
  const AdvanceBook& advances;
};

/// Returns the reply of `run`, during which Store::check_doubts() decides the doubts of `command`. If that refuses the
/// command, the reply lists them.
Bytes run_with_doubts(const DoubtSources& sources, const Context& context, BytesView command,
                      const std::function<Bytes()>& run);

}  // namespace gavel::ledger
