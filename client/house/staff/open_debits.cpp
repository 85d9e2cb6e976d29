#include "client/house/staff/open_debits.hpp"

#include <algorithm>
#include <set>

#include "client/house/office/bank/dismissed_debits.hpp"
#include "client/house/staff/bank_lines.hpp"
#include "client/print/output.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "common/house/ledger/equal_amounts.hpp"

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

using DebitsBySettlement = std::map<std::string, std::vector<std::uint64_t>>;

cli::ClusterResult<std::vector<ledger::StatementLine>> read_dismissed_debits(cli::Cluster& cluster) {
  auto lines = read_statement_lines(cluster, false);
  if (lines)
    std::erase_if(*lines, [](const ledger::StatementLine& one) {
      return one.state != ledger::BankLineState::dismissed || one.amount.minor > 0;
    });
  return lines;
}

/// Reads the documents of these settlements' consignors, because their earlier balances count too.
cli::ClusterResult<DebitsBySettlement> compare_with_dismissed(cli::Cluster& cluster,
                                                              const std::vector<ledger::StatementLine>& debits,
                                                              const std::vector<payouts::DueSettlement>& due) {
  std::set<people::PersonId> consignors;
  std::set<std::string> sales_with_typed_names;
  for (const payouts::DueSettlement& one : due)
    if (one.person != 0)
      consignors.insert(one.person);
    else
      sales_with_typed_names.insert(one.sale);
  std::vector<ledger::Statement> documents;
  std::map<std::string, std::size_t> positions;
  const auto add = [&](std::vector<ledger::Statement> read) {
    for (ledger::Statement& one : read)
      if (is_for_consignor(one.document.kind) && positions.emplace(one.document.number, documents.size()).second)
        documents.push_back(std::move(one));
  };
  for (const std::string& sale : sales_with_typed_names)
    if (const auto read = cli::read_statements(cluster, {.sale = sale}).map(add); !read) return cli::fail(read.error());
  if (const auto read = cli::read_consignor_statements(cluster, consignors).map(add); !read)
    return cli::fail(read.error());
  DebitsBySettlement found;
  std::map<std::string, std::vector<const ledger::StatementLine*>> equal;
  for (const bank::EqualDebit& one : bank::equal_dismissed_debits(debits, documents))
    equal[one.settlement].push_back(one.debit);
  std::map<std::string, WallTime> openings;
  for (const auto& [number, lines] : equal) {
    const ledger::Document& settlement = documents[positions.at(number)].document;
    if (settlement.sale.empty() || !openings.contains(settlement.sale)) {
      const auto opened = opening_of_sale(cluster, settlement);
      if (!opened) return cli::fail(opened.error());
      openings[settlement.sale] = *opened;
    }
    for (const ledger::StatementLine* debit : lines)
      if (bank::may_have_paid(*debit, settlement, openings[settlement.sale])) found[number].push_back(debit->id);
  }
  return found;
}

}  // namespace

cli::ClusterResult<DebitWarning> check_open_debits(cli::Cluster& cluster) {
  const auto open = read_statement_lines(cluster, true);
  if (!open) return cli::fail(open.error());
  if (std::ranges::none_of(*open, ledger::is_unmatched_debit)) return DebitWarning();
  const auto unexplained = read_unexplained_debits(cluster);
  if (!unexplained) return cli::fail(unexplained.error());
  DebitWarning warning{.message = ledger::describe_unmatched(*open, *unexplained)};
  for (const ledger::StatementLine& line : *open)
    if (ledger::is_unmatched_debit(line)) warning.lines.push_back(line.id);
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
  const auto debits = read_dismissed_debits(cluster);
  if (!debits) return cli::fail(debits.error());
  if (debits->empty()) return DebitsBySettlement();
  const auto due = read_due_summaries(cluster);
  if (!due) return cli::fail(due.error());
  return compare_with_dismissed(cluster, *debits, *due);
}

}  // namespace gavel::staff
