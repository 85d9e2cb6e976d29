#include "client/staff/bank_import.hpp"

#include "client/remote/ledger_queries.hpp"
#include "client/remote/pages.hpp"
#include "common/bus/clock.hpp"
#include "common/requests/bank.hpp"
#include "common/requests/transfers.hpp"

namespace gavel::staff {

cli::ClusterResult<bank::LedgerView> read_ledger_view(cli::Cluster& cluster) {
  // The documents come first, so that the later lists cover all of their payments.
  auto issued = cli::read_statements(cluster, {});
  if (!issued) return cli::fail(issued.error());
  auto transfers = cli::empty_before_upgrade(cli::read_pages(
      cluster, ledger::AskTransfers{}, &ledger::AskTransfers::after, &ledger::TransferredPayments::payments));
  if (!transfers) return cli::fail(transfers.error());
  auto known = cli::empty_before_upgrade(
      cli::read_pages(cluster, ledger::AskBankLines{}, &ledger::AskBankLines::after, &ledger::KnownBankLines::lines));
  if (!known) return cli::fail(known.error());
  return bank::LedgerView{*std::move(issued), *std::move(transfers), *std::move(known)};
}

bank::StatementFile read_bank_file(BytesView bytes, const bank::ReadOptions& options, const bank::LedgerView& books) {
  return bank::read_statement_file(bytes, options, bank::facts_of(books, bus::wall_now()));
}

cli::ClusterResult<void> book_bank_lines(cli::Cluster& cluster, const std::vector<bank::Batch>& batches,
                                         std::vector<bank::Proposal>& proposals, const StepProgress& progress) {
  std::size_t done = 0;
  for (const bank::Batch& batch : batches) {
    auto reply = cluster.call(batch.command);
    if (!reply) {
      if (done > 0 || reply.error().kind == cli::ErrorKind::unknown)
        reply.error().message += ". Import the file again to book the rest. No line is booked twice";
      return cli::fail(reply.error());
    }
    for (const std::size_t i : batch.proposals)
      proposals[i].status = proposals[i].recorded.empty() ? bank::Status::booked : bank::Status::linked;
    for (const ledger::RefusedBankLine& refused : reply->refused) {
      bank::Proposal& proposal = proposals[batch.proposals.at(refused.index)];
      if (refused.code == "bank_line_known") {
        proposal = {proposal.line, bank::Status::imported};
      } else {
        proposal.status = bank::Status::refused;
        proposal.refusal = cli::harmless(refused.message);
      }
    }
    in_step(progress, "booking the payments")(++done, batches.size());
  }
  return {};
}

}  // namespace gavel::staff
