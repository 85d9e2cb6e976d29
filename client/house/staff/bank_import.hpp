// Compares a bank statement with the ledger, and books the lines that staff confirm.
#pragma once

#include "client/house/office/bank/matcher.hpp"
#include "client/house/staff/progress.hpp"
#include "client/remote/cluster.hpp"

namespace gavel::staff {

/// Everything that an import needs from the ledger.
cli::ClusterResult<bank::LedgerView> read_ledger_view(cli::Cluster& cluster);

/// Oldest first, and without their transfers.
cli::ClusterResult<std::vector<payouts::PayoutRun>> read_run_headers(cli::Cluster& cluster);

cli::ClusterResult<std::vector<ledger::BankLayout>> read_bank_layouts(cli::Cluster& cluster);

/// Applies the stored layout. Uses the books and today's date to rule out readings of an ambiguous file.
bank::StatementFile read_bank_file(BytesView bytes, const bank::ReadOptions& options, const bank::LedgerView& books);

/// Adds these people's names to `books.consignors`.
cli::ClusterResult<void> add_consignors(cli::Cluster& cluster, const std::set<people::PersonId>& ids,
                                        bank::LedgerView& books);

/// Adds the names and account holders of the consignors whom the file's debits can pay. A failure stops no import,
/// because a debit that then fits nothing is still stored. It may be a payout, so show a warning and dismiss no
/// unmatched debits.
cli::ClusterResult<void> add_account_holders(cli::Cluster& cluster, const bank::StatementFile& file,
                                             bank::LedgerView& books);

/// Matches the lines with the books, and with the lines that the ledger has kept.
Result<std::vector<bank::Proposal>> preview_bank_lines(const bank::StatementFile& file, const bank::LedgerView& books,
                                                       const bank::Assignments& assignments);

/// One doubt for each statement whose balances contradict its lines, as those of a filtered export do.
wire::Doubts balance_doubts(const bank::StatementFile& file);

/// The first step of an import, even without batches, because it resolves the file's doubts. Updates the status of each
/// line that it sends. After a failure, it is safe to import the file again.
cli::ClusterResult<void> book_bank_lines(cli::Cluster& cluster, const bank::StatementFile& file,
                                         const std::vector<bank::Batch>& batches,
                                         std::vector<bank::Proposal>& proposals, const StepProgress& progress = {});

/// Call it after booking, even if there was nothing to book. Stores the new lines, and updates `books.lines` and the
/// state of each proposal.
cli::ClusterResult<void> keep_bank_lines(cli::Cluster& cluster, bank::LedgerView& books,
                                         std::vector<bank::Proposal>& proposals, const StepProgress& progress = {});

/// Call it after booking. Returns whether it has stored new answers, which are then in `file.stored_layout`. A failure
/// leaves the lines booked, so show it as a warning.
cli::ClusterResult<bool> store_bank_layout(cli::Cluster& cluster, bank::StatementFile& file,
                                           const std::vector<bank::Proposal>& results);

/// The currency of the sales and their defaults, or else the one from the house's set-up. Nothing if there are several.
cli::ClusterResult<std::optional<Currency>> currency_before_billing(cli::Cluster& cluster);

}  // namespace gavel::staff
