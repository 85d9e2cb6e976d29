#include "client/house/staff/uninvoiced.hpp"

#include <algorithm>
#include <map>
#include <utility>

#include "client/remote/house/ledger_queries.hpp"
#include "common/house/ledger/books.hpp"
#include "common/house/ledger/totals.hpp"

namespace gavel::staff {
namespace {

cli::ClusterResult<UninvoicedSale> uninvoiced_amount_in(cli::Cluster& cluster, const directory::Sale& listed) {
  cli::RemoteSale remote(cluster, listed);
  const auto view = remote.view();
  if (!view) return cli::fail(view.error());
  UninvoicedSale sum{listed.id, {0, view->terms.limit.currency}};
  if (view->bidders == 0 || view->archived != WallTime{}) return sum;
  const auto books = cli::read_books(cluster, remote);
  if (!books) return cli::fail(books.error());
  const auto drafts = ledger::invoices_due(*books, 0, {});
  if (!drafts) return cli::fail(drafts.error().refusal, cli::ErrorKind::rejected, drafts.error().message);
  std::map<sale::Paddle, sale::Amount> by_paddle;
  for (const ledger::Document& draft : *drafts) by_paddle[draft.paddle] += ledger::total_of(draft);
  std::map<sale::Paddle, sale::Amount> overpaid;
  for (const ledger::Statement& one : books->statements)
    if (one.document.kind == ledger::DocumentKind::invoice)
      overpaid[one.document.paddle] += std::max<sale::Amount>(-ledger::balance_of(one), 0);
  for (const auto& [paddle, amount] : by_paddle) {
    if (amount <= 0) continue;
    sum.amount.minor += amount;
    sum.prepaid += std::min(amount, overpaid[paddle]);
  }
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
    if (amount && amount->amount.minor != 0) all.push_back(*amount);
    if (amount || amount.error().kind == cli::ErrorKind::not_found) continue;
    if (amount.error().kind == cli::ErrorKind::not_allowed) return cli::fail(amount.error());
    all.push_back({.sale = listed.id, .problem = amount.error().message});
  }
  return all;
}

}  // namespace gavel::staff
