#include "client/staff/book_totals.hpp"

#include <algorithm>

#include "client/remote/ledger_queries.hpp"
#include "common/ledger/totals.hpp"

namespace gavel::staff {
namespace {

bool has_open_balance(const ledger::Statement& one) {
  const ledger::DocumentKind kind = one.document.kind;
  return (kind == ledger::DocumentKind::invoice || kind == ledger::DocumentKind::settlement) &&
         ledger::balance_of(one) != 0;
}

void add_summary(ledger::Summary& sum, const ledger::Summary& part) {
  using ledger::Summary;
  sum.currency = part.currency;
  for (const auto field : {&Summary::invoiced, &Summary::settled, &Summary::unsettled, &Summary::income, &Summary::tax,
                           &Summary::royalties, &Summary::buyers_owe, &Summary::owed_to_consignors,
                           &Summary::written_off, &Summary::to_refund, &Summary::to_reclaim})
    sum.*field += part.*field;
}

}  // namespace

cli::ClusterResult<void> BookTotalsCache::read(cli::Cluster& cluster, const std::optional<std::string>& sale) {
  auto statements = cli::read_statements(cluster, {.sale = sale});
  if (!statements) return cli::fail(statements.error());
  std::map<std::string, std::vector<ledger::Statement>> by_sale;
  for (ledger::Statement& one : *statements) {
    auto& of_sale = by_sale[one.document.sale];
    of_sale.push_back(std::move(one));
  }
  if (!sale) sales_.clear();
  for (const auto& [id, of_sale] : by_sale)
    sales_[id] = {ledger::summaries_of(of_sale), std::ranges::any_of(of_sale, has_open_balance)};
  return {};
}

/// The mark is older than the documents that are read after it, so the next update misses no change.
cli::ClusterResult<void> BookTotalsCache::update(cli::Cluster& cluster) {
  const auto changed = cli::empty_before_upgrade(cluster.call(ledger::AskChangedSales{mark_}));
  if (!changed) return cli::fail(changed.error());
  if (!changed->is_complete)
    if (auto done = read(cluster, std::nullopt); !done) return done;
  for (const std::string& sale : changed->sales)
    if (auto done = read(cluster, sale); !done) return done;
  mark_ = changed->now;
  return {};
}

cli::ClusterResult<std::vector<ledger::Summary>> BookTotalsCache::totals(cli::Cluster& cluster) {
  const std::lock_guard lock(mutex_);
  if (const auto updated = update(cluster); !updated) return cli::fail(updated.error());
  std::map<Currency, ledger::Summary> by_currency;
  for (const auto& [id, sale] : sales_)
    for (const ledger::Summary& part : sale.totals) add_summary(by_currency[part.currency], part);
  std::vector<ledger::Summary> all;
  all.reserve(by_currency.size());
  for (const auto& [currency, sum] : by_currency) all.push_back(sum);
  return all;
}

cli::ClusterResult<std::vector<ledger::Statement>> BookTotalsCache::open_documents(cli::Cluster& cluster) {
  const std::lock_guard lock(mutex_);
  if (const auto updated = update(cluster); !updated) return cli::fail(updated.error());
  std::vector<ledger::Statement> open;
  for (const auto& [id, sale] : sales_) {
    if (!sale.has_balance) continue;
    const auto statements = cli::read_statements(cluster, {.sale = id});
    if (!statements) return cli::fail(statements.error());
    std::ranges::copy_if(*statements, std::back_inserter(open), has_open_balance);
  }
  std::ranges::sort(open, {}, [](const ledger::Statement& one) { return one.document.id; });
  return open;
}

}  // namespace gavel::staff
