#include "client/staff/open_runs.hpp"

#include <algorithm>

#include "client/remote/ledger_queries.hpp"
#include "client/remote/pages.hpp"
#include "common/ledger/totals.hpp"
#include "common/requests/payouts.hpp"

namespace gavel::staff {
namespace {

struct ReservedSettlements {
  OpenRuns runs = {};
  std::multimap<people::PersonId, std::string> numbers = {};
};

cli::ClusterResult<ReservedSettlements> read_reserved_settlements(cli::Cluster& cluster) {
  const auto listed =
      cli::read_pages(cluster, payouts::AskPayoutRuns{}, &payouts::AskPayoutRuns::before, &payouts::PayoutRuns::runs);
  if (!listed) return cli::fail(listed.error());
  ReservedSettlements reserved;
  for (const payouts::PayoutRun& header : *listed) {
    if (header.state != payouts::RunState::open) continue;
    const auto run = cluster.call(payouts::AskPayoutRun{header.run});
    if (!run) return cli::fail(run.error());
    for (const payouts::Payout& transfer : run->transfers)
      for (const payouts::PayoutPart& part : transfer.parts) {
        reserved.runs[part.settlement] = header.run;
        reserved.numbers.emplace(transfer.person, part.settlement);
      }
  }
  return reserved;
}

}  // namespace

cli::ClusterResult<OpenRuns> open_runs_of(cli::Cluster& cluster, const std::vector<ledger::Statement>& statements) {
  const auto is_issued_settlement = [](const ledger::Statement& one) {
    return one.document.kind == ledger::DocumentKind::settlement && !one.document.number.empty();
  };
  if (std::ranges::none_of(statements, is_issued_settlement)) return {};
  const auto reserved = read_reserved_settlements(cluster);
  if (!reserved) return cli::fail(reserved.error());
  OpenRuns runs;
  for (const ledger::Statement& one : statements) {
    const ledger::Document& document = one.document;
    if (const auto own = reserved->runs.find(document.number); own != reserved->runs.end()) runs.insert(*own);
    if (runs.contains(document.number) || !is_issued_settlement(one) || ledger::balance_of(one) <= 0) continue;
    const ledger::Party& party = document.party;
    const auto [first, last] = reserved->numbers.equal_range(party.key.is_set() ? party.key.person : party.person);
    for (auto entry = first; entry != last; ++entry) {
      const auto other = cli::find_statement(cluster, entry->second);
      if (!other) return cli::fail(other.error());
      if (other->document.sale == document.sale) runs[document.number] = reserved->runs.at(entry->second);
    }
  }
  return runs;
}

}  // namespace gavel::staff
