#include "client/staff/uninvoiced.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "client/staff/billing.hpp"
#include "common/ledger/totals.hpp"

namespace gavel::staff {
namespace {

cli::ClusterResult<Money> uninvoiced_amount_in(cli::Cluster& cluster, const directory::Sale& listed) {
  cli::RemoteSale remote(cluster, listed);
  const auto view = remote.view();
  if (!view) return cli::fail(view.error());
  Money sum{0, view->terms.limit.currency};
  if (view->bidders == 0 || view->archived != WallTime{}) return sum;
  const auto drafts = bill_sale(cluster, remote, {.preview = true});
  if (!drafts) return cli::fail(drafts.error());
  std::map<sale::Paddle, sale::Amount> by_paddle;
  for (const ledger::Statement& draft : *drafts) by_paddle[draft.document.paddle] += ledger::total_of(draft.document);
  for (const auto& [paddle, amount] : by_paddle) sum.minor += std::max<sale::Amount>(amount, 0);
  return sum;
}

}  // namespace

cli::ClusterResult<std::vector<UninvoicedSale>> uninvoiced_sales(cli::Cluster& cluster,
                                                                 const std::optional<std::string>& only) {
  const auto current = cluster.current_sales(true);
  if (!current) return cli::fail(current.error());
  std::vector<UninvoicedSale> all;
  for (const directory::Sale& listed : *current) {
    if (listed.archived || (only && *only != listed.id)) continue;
    const auto amount = uninvoiced_amount_in(cluster, listed);
    if (amount && amount->minor != 0) all.push_back({listed.id, *amount});
    if (amount || amount.error().kind == cli::ErrorKind::not_found) continue;
    if (amount.error().kind == cli::ErrorKind::not_allowed) return cli::fail(amount.error());
    all.push_back({.sale = listed.id, .problem = amount.error().message});
  }
  return all;
}

}  // namespace gavel::staff
