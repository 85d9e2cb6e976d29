// Compares a bank statement with the ledger, and books the lines that staff confirm.
#pragma once

#include "client/office/bank/matcher.hpp"
#include "client/remote/cluster.hpp"
#include "client/staff/progress.hpp"

namespace gavel::staff {

cli::ClusterResult<std::vector<bank::Proposal>> preview_bank_lines(cli::Cluster& cluster,
                                                                   const std::vector<bank::Line>& lines,
                                                                   const bank::Assignments& assignments);

/// Updates the status of each line that it sends. After a failure, it is safe to import the file again.
cli::ClusterResult<void> book_bank_lines(cli::Cluster& cluster, const std::vector<bank::Batch>& batches,
                                         std::vector<bank::Proposal>& proposals, const StepProgress& progress = {});

}  // namespace gavel::staff
