// Reads and finishes the lines that imports of bank statements have left open.
#pragma once

#include "client/office/bank/open_lines.hpp"
#include "client/remote/cluster.hpp"

namespace gavel::staff {

/// Empty below feature level 8.
cli::ClusterResult<std::vector<ledger::StatementLine>> read_statement_lines(cli::Cluster& cluster, bool only_open);

/// Reads the books only if a line is open. Otherwise the view is empty.
cli::ClusterResult<bank::LedgerView> read_view_for_open_lines(cli::Cluster& cluster);

cli::ClusterResult<bank::LinePlan> plan_bank_line(cli::Cluster& cluster, const bank::LineChoice& choice);
/// The ledger closes a line once, so it is safe to repeat this after a failure.
cli::ClusterResult<void> book_planned_line(cli::Cluster& cluster, const bank::LinePlan& plan);

/// The open lines with these IDs, or else those before a day. Lines that are already dismissed are left out.
cli::ClusterResult<std::vector<ledger::StatementLine>> lines_to_dismiss(cli::Cluster& cluster,
                                                                        const std::vector<std::uint64_t>& ids,
                                                                        const std::string& before);
cli::ClusterResult<void> dismiss_bank_lines(cli::Cluster& cluster, const std::vector<ledger::StatementLine>& lines);

/// The debits that are dismissed, or whose transfers are all reversed. The latest come first.
cli::ClusterResult<std::vector<ledger::StatementLine>> read_closed_debits(cli::Cluster& cluster);

/// A warning for the pickup desk if an open debit may take back the payment for some of these lots. Otherwise empty.
std::string debited_lots_warning(cli::Cluster& cluster, const std::string& sale, std::vector<std::string> lots);

}  // namespace gavel::staff
