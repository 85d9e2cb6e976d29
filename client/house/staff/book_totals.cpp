#include "client/house/staff/book_totals.hpp"

#include <algorithm>

#include "client/house/staff/ledger_pages.hpp"
#include "client/remote/house/ledger_queries.hpp"
#include "common/house/ledger/totals.hpp"
#include "common/wire/recovery.hpp"

namespace gavel::staff {
namespace {

bool has_open_balance(const ledger::Statement& one) {
  const ledger::DocumentKind kind = one.document.kind;
  return (kind == ledger::DocumentKind::invoice || kind == ledger::DocumentKind::settlement) &&
         ledger::balance_of(one) != 0;
}

/// The ledger reports no change when a card payment is declined or cancelled.
bool has_card_attempt(const ledger::Statement& one) {
  return std::ranges::any_of(one.payments,
                             [](const ledger::Payment& row) { return row.state != ledger::PaymentState::made; });
}

ledger::Statement without_party_key(ledger::Statement one) {
  one.document.party.key = {};
  return one;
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
  std::map<std::string, OfSale> fresh;
  const auto done = for_each_ledger_page(cluster, {.sale = sale}, [&fresh](const office::Statements& page) {
    for (const ledger::Statement& one : page) {
      OfSale& of_sale = fresh[one.document.sale];
      for (const ledger::Summary& part : ledger::summaries_of({one})) add_summary(of_sale.totals[part.currency], part);
      if (has_open_balance(one)) of_sale.open.push_back(without_party_key(one));
    }
  });
  if (!done) return cli::fail(done.error());
  if (!sale) sales_.clear();
  for (auto& [id, of_sale] : fresh) sales_[id] = std::move(of_sale);
  return {};
}

/// The mark is older than the documents that are read after it, so the next update misses no change.
cli::ClusterResult<void> BookTotalsCache::update(cli::Cluster& cluster) {
  const auto changed = cluster.call(ledger::AskChangedSales{mark_});
  if (!changed) return cli::fail(changed.error());
  // A payment that staff enter again after a restore can repeat the mark, but a restore also skips log indexes.
  const Slot slot = cluster.last_outcome().slot;
  if (!changed->is_complete || wire::recovered_since(slot_, slot))
    if (auto done = read(cluster, std::nullopt); !done) return done;
  for (const std::string& sale : changed->sales)
    if (auto done = read(cluster, sale); !done) return done;
  mark_ = changed->now;
  slot_ = slot;
  return {};
}

cli::ClusterResult<std::vector<ledger::Summary>> BookTotalsCache::totals(cli::Cluster& cluster) {
  const std::lock_guard lock(mutex_);
  if (const auto updated = update(cluster); !updated) return cli::fail(updated.error());
  std::map<Currency, ledger::Summary> by_currency;
  for (const auto& [id, sale] : sales_)
    for (const auto& [currency, part] : sale.totals) add_summary(by_currency[currency], part);
  std::vector<ledger::Summary> all;
  all.reserve(by_currency.size());
  for (const auto& [currency, sum] : by_currency) all.push_back(sum);
  return all;
}

cli::ClusterResult<std::vector<ledger::Statement>> BookTotalsCache::open_documents(cli::Cluster& cluster) {
  const std::lock_guard lock(mutex_);
  if (const auto updated = update(cluster); !updated) return cli::fail(updated.error());
  std::vector<ledger::Statement> open;
  for (const auto& [id, sale] : sales_)
    for (const ledger::Statement& one : sale.open) {
      auto current = has_card_attempt(one) ? cli::find_statement(cluster, one.document.number) : one;
      if (!current) return cli::fail(current.error());
      if (has_open_balance(*current)) open.push_back(without_party_key(*std::move(current)));
    }
  std::ranges::sort(open, {}, [](const ledger::Statement& one) { return one.document.id; });
  return open;
}

}  // namespace gavel::staff
