#include "client/staff/open_debits.hpp"

#include <algorithm>

#include "client/office/bank/dismissed_debits.hpp"
#include "client/remote/ledger_queries.hpp"
#include "client/staff/bank_lines.hpp"
#include "common/ledger/equal_amounts.hpp"

namespace gavel::staff {
namespace {

/// A sale without a start, or one that does not respond, counts from its creation. The shop counts from the purchases.
cli::ClusterResult<WallTime> opening_of_sale(cli::Cluster& cluster, const ledger::Document& settlement) {
  if (settlement.sale.empty()) return settlement.supplied;
  const auto listed = cluster.sales(settlement.sale);
  if (!listed) return cli::fail(listed.error());
  if (listed->empty()) return WallTime();
  const auto view = cli::RemoteSale(cluster, listed->front()).view();
  return view && view->start != WallTime{} ? view->start : listed->front().added;
}

}  // namespace

cli::ClusterResult<DebitWarning> check_open_debits(cli::Cluster& cluster) {
  const auto debits = read_unexplained_debits(cluster);
  if (!debits) return cli::fail(debits.error());
  DebitWarning warning;
  for (const ledger::StatementLine& line : *debits) warning.lines.push_back(line.id);
  if (!debits->empty()) warning.message = ledger::describe_unexplained(*debits);
  return warning;
}

cli::ClusterResult<void> require_explained_debits(cli::Cluster& cluster, const std::string& action) {
  const auto debits = check_open_debits(cluster);
  if (!debits) return cli::fail(debits.error());
  if (debits->lines.empty()) return {};
  return cli::fail("debits_unexplained"_code, cli::ErrorKind::rejected,
                   "cannot " + action + ", because " + debits->message);
}

cli::ClusterResult<std::map<std::string, std::vector<std::uint64_t>>> dismissed_debits_by_settlement(
    cli::Cluster& cluster) {
  std::map<std::string, std::vector<std::uint64_t>> found;
  const auto lines = read_statement_lines(cluster, false);
  if (!lines) return cli::fail(lines.error());
  if (std::ranges::count(*lines, ledger::BankLineState::dismissed, &ledger::StatementLine::state) == 0) return found;
  const auto due = read_due_summaries(cluster);
  if (!due) return cli::fail(due.error());
  std::map<std::string, std::vector<const ledger::StatementLine*>> equal;
  for (const bank::EqualDebit& one : bank::equal_dismissed_debits(*lines, *due))
    equal[one.settlement].push_back(one.debit);
  for (const auto& [number, debits] : equal) {
    const auto settlement = cli::find_statement(cluster, number);
    if (!settlement) return cli::fail(settlement.error());
    const auto opened = opening_of_sale(cluster, settlement->document);
    if (!opened) return cli::fail(opened.error());
    for (const ledger::StatementLine* debit : debits)
      if (bank::may_have_paid(*debit, settlement->document, *opened)) found[number].push_back(debit->id);
  }
  return found;
}

}  // namespace gavel::staff
