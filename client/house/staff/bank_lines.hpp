// Reads and finishes the lines that imports of bank statements have left open.
#pragma once

#include "client/house/office/bank/open_lines.hpp"
#include "client/remote/cluster.hpp"
#include "common/wire/people/person.hpp"

namespace gavel::staff {

cli::ClusterResult<std::vector<ledger::StatementLine>> read_statement_lines(cli::Cluster& cluster, bool only_open);

/// Without holds and warnings.
cli::ClusterResult<std::vector<payouts::DueSettlement>> read_due_summaries(cli::Cluster& cluster);

/// Reads the books only if a line is open. Otherwise the view is empty.
cli::ClusterResult<bank::LedgerView> read_view_for_open_lines(cli::Cluster& cluster);

cli::ClusterResult<bank::LinePlan> plan_bank_line(cli::Cluster& cluster, const bank::LineChoice& choice);
/// The ledger closes a line once, so it is safe to repeat this after a failure.
cli::ClusterResult<void> book_planned_line(cli::Cluster& cluster, const bank::LinePlan& plan);

/// The open debits that fit nothing, not even by their amount.
cli::ClusterResult<std::vector<ledger::StatementLine>> read_unexplained_debits(cli::Cluster& cluster);

struct DismissalChoice {
  std::vector<std::uint64_t> ids = {};
  std::string before = {};  ///< Instead of `ids`: the open lines before this day.
  bool in_bulk = false;     ///< Staff have not named or ticked each of `ids`.
};
struct Dismissal {
  std::vector<ledger::StatementLine> lines = {};
  std::vector<std::uint64_t> skipped = {};  ///< The debits that fit something, and that staff have not named.
  bool by_name = false;
};
/// Compares the lines with today's books. Those that are already dismissed are left out.
cli::ClusterResult<Dismissal> plan_dismissal(cli::Cluster& cluster, const DismissalChoice& choice);
cli::ClusterResult<void> dismiss_bank_lines(cli::Cluster& cluster, const Dismissal& dismissal);

/// Returns the person's record.
cli::ClusterResult<people::Person> mark_advance(cli::Cluster& cluster, std::uint64_t line,
                                                const people::PersonRef& person);

struct ReopenableDebit {
  ledger::StatementLine line = {};
  std::vector<std::string> equals = {};  ///< The due settlements that have a dismissed debit's amount.
};
/// The debits that are dismissed, or whose transfers are all reversed. The latest come first.
cli::ClusterResult<std::vector<ReopenableDebit>> read_closed_debits(cli::Cluster& cluster);

/// A warning for the pickup desk if an open debit may take back the payment for some of these lots. Otherwise empty.
std::string debited_lots_warning(cli::Cluster& cluster, const std::string& sale, std::vector<std::string> lots);

}  // namespace gavel::staff
