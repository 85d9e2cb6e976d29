#include "client/house/staff/open_runs.hpp"

#include <algorithm>
#include <set>

#include "client/remote/house/ledger_queries.hpp"
#include "client/remote/pages.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/requests/payouts.hpp"

namespace gavel::staff {
namespace {

struct ReservedSettlements {
  std::map<std::string, std::uint64_t> runs = {};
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
  // An unpaid settlement, and a reserved one of the same consignor.
  std::vector<std::pair<const ledger::Document*, std::string>> related;
  std::set<std::string> numbers;
  for (const ledger::Statement& one : statements) {
    const ledger::Document& document = one.document;
    if (const auto own = reserved->runs.find(document.number); own != reserved->runs.end()) runs.paying.insert(*own);
    if (runs.paying.contains(document.number) || !is_issued_settlement(one) || ledger::balance_of(one) <= 0) continue;
    const ledger::Party& party = document.party;
    const auto [first, last] = reserved->numbers.equal_range(party.key.is_set() ? party.key.person : party.person);
    for (auto entry = first; entry != last; ++entry) {
      related.emplace_back(&document, entry->second);
      numbers.insert(entry->second);
    }
  }
  const auto others = cli::find_statements(cluster, numbers);
  if (!others) return cli::fail(others.error());
  for (const auto& [document, other] : related)
    if (others->at(other).document.sale == document->sale) runs.blocking[document->number] = reserved->runs.at(other);
  return runs;
}

}  // namespace gavel::staff
