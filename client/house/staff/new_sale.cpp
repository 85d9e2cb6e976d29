#include "client/house/staff/new_sale.hpp"

#include <algorithm>

#include "client/house/office/new_sale.hpp"
#include "client/house/staff/lot_moves.hpp"
#include "common/house/sale/terms.hpp"
#include "common/requests/ledger.hpp"

namespace gavel::staff {
namespace {

using cli::ClusterResult;
using cli::fail;

ClusterResult<void> move_unsold_lots(cli::Cluster& cluster, cli::FileClient& files, cli::RemoteSale& from,
                                     cli::RemoteSale& to) {
  LotMover mover(cluster, from);
  const auto unsold = mover.unsold(true);
  if (!unsold) return fail(unsold.error());
  const auto moved = mover.move(*unsold, {to.id()}, files);
  if (!moved) return fail(moved.error());
  return {};
}

/// An earlier attempt may have created the sale already.
ClusterResult<cli::RemoteSale> add_or_resume(cli::Cluster& cluster, const sale::Terms& terms) {
  if (auto earlier = cli::RemoteSale::open(cluster, terms.sale)) {
    const auto view = earlier->view();
    if (!view) return fail(view.error());
    const auto lots = earlier->lots();
    if (!lots) return fail(lots.error());
    const auto is_unscheduled = [](const sale::LotEntry& lot) { return lot.view.start == WallTime{}; };
    if (view->terms.title == terms.title && std::ranges::all_of(*lots, is_unscheduled)) return earlier;
  }
  return add_sale(cluster, terms, true);
}

}  // namespace

ClusterResult<sale::Terms> default_terms(cli::Cluster& cluster, std::optional<Currency> currency) {
  const auto stored = cluster.call(ledger::AskDefaultTerms{});
  if (!stored) return fail(stored.error());
  const sale::Terms usual = office::usual_terms(currency.value_or(Currency()));
  sale::Terms terms = stored->terms.value_or(usual);
  terms.sale = terms.title = "default";
  if (!currency || currency == terms.limit.currency) return terms;
  terms.limit = usual.limit;
  terms.steps = usual.steps;
  for (sale::Bands* bands : {&terms.premium, &terms.commission})
    if (bands->size() > 1) bands->resize(1);
  return terms;
}

ClusterResult<cli::RemoteSale> add_sale(cli::Cluster& cluster, sale::Terms terms, bool draft, std::uint32_t replicas) {
  terms.endorsement.clear();
  terms.secret.resize(sale::kHashBytes);
  if (terms.zone.empty()) {
    const auto rules = cluster.house_rules();
    if (!rules) return fail(rules.error());
    terms.zone = rules->zone;
  }
  if (const auto valid = sale::check_terms(terms); !valid) return fail(cli::ErrorKind::misused, valid.error().message);
  return cli::RemoteSale::add(cluster, std::move(terms), draft, replicas);
}

ClusterResult<cli::RemoteSale> copy_sale(cli::Cluster& cluster, cli::FileClient& files, const SaleCopy& copy) {
  auto original = cli::RemoteSale::open(cluster, copy.original);
  if (!original) return original;
  auto view = original->view();
  if (!view) return fail(view.error());
  view->terms.sale = copy.id;
  view->terms.title = copy.title;
  if (!copy.with_unsold) return add_sale(cluster, view->terms, true);
  auto added = add_or_resume(cluster, view->terms);
  if (!added) return added;
  if (const auto moved = move_unsold_lots(cluster, files, *original, *added); !moved) return fail(moved.error());
  return added;
}

}  // namespace gavel::staff
