// Compares a bank statement with the ledger, and books the lines that staff confirm.
#pragma once

#include "client/office/bank/matcher.hpp"
#include "client/remote/cluster.hpp"
#include "client/staff/progress.hpp"

namespace gavel::staff {

/// Everything that an import needs from the ledger.
cli::ClusterResult<bank::LedgerView> read_ledger_view(cli::Cluster& cluster);

/// Uses the books and today's date to rule out readings of an ambiguous file.
bank::StatementFile read_bank_file(BytesView bytes, const bank::ReadOptions& options, const bank::LedgerView& books);

/// Updates the status of each line that it sends. After a failure, it is safe to import the file again.
cli::ClusterResult<void> book_bank_lines(cli::Cluster& cluster, const std::vector<bank::Batch>& batches,
                                         std::vector<bank::Proposal>& proposals, const StepProgress& progress = {});

}  // namespace gavel::staff
