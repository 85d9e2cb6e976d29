#include "client/staff/new_sale.hpp"

#include <algorithm>
#include <map>

#include "client/office/new_sale.hpp"
#include "client/staff/lot_moves.hpp"
#include "client/staff/unsold_lot.hpp"
#include "common/requests/ledger.hpp"
#include "common/sale/terms.hpp"

namespace gavel::staff {
namespace {

using cli::ClusterResult;
using cli::fail;

ClusterResult<void> copy_lots(cli::RemoteSale& from, const std::vector<sale::LotTerms>& lots, cli::RemoteSale& to) {
  if (lots.empty()) return {};
  const auto view = to.view();
  if (!view) return fail(view.error());
  sale::Import whole;
  whole.edition = view->edition;
  whole.lots = lots;
  std::map<Bytes, Bytes> pictures;
  for (const sale::LotTerms& lot : lots) {
    if (lot.picture_hash.empty()) continue;
    auto picture = from.call(sale::AskPicture{lot.picture_hash});
    if (!picture) return fail(picture.error());
    pictures[lot.picture_hash] = std::move(picture->bytes);
  }
  return to.import(whole, pictures);
}

/// For a cluster at feature level 3. Adds only what `to` lacks, so that repeating an interrupted copy completes it.
ClusterResult<void> copy_unsold_lots(cli::FileClient& files, cli::RemoteSale& from, cli::RemoteSale& to) {
  auto lots = from.catalogue();
  if (!lots) return fail(lots.error());
  std::erase_if(*lots, [](const sale::LotEntry& lot) {
    return lot.view.state != sale::State::passed && lot.view.state != sale::State::planned;
  });
  const auto present = to.catalogue();
  if (!present) return fail(present.error());
  std::map<std::string, bool> has_photos;
  for (const sale::LotEntry& lot : *present) has_photos[lot.terms.number] = !lot.photos.empty();
  std::vector<sale::LotTerms> missing;
  for (const sale::LotEntry& lot : *lots)
    if (!has_photos.contains(lot.terms.number)) missing.push_back(lot.terms);
  if (auto copied = copy_lots(from, missing, to); !copied) return copied;
  for (const sale::LotEntry& lot : *lots) {
    if (lot.photos.empty() || has_photos[lot.terms.number]) continue;
    const auto receipts = receipts_for(files, from.listed().group, lot.photos);
    if (!receipts) return fail(receipts.error());
    const auto set =
        to.call(sale::SetPhotos{.lot = lot.terms.number, .photos = lot.photos, .append = true, .receipts = *receipts});
    if (!set) return fail(set.error());
  }
  return {};
}

ClusterResult<void> move_unsold_lots(cli::Cluster& cluster, cli::FileClient& files, cli::RemoteSale& from,
                                     cli::RemoteSale& to) {
  LotMover mover(cluster, from);
  const auto unsold = mover.unsold(true);
  if (!unsold) return fail(unsold.error());
  const auto moved = mover.move(*unsold, {to.id()}, files);
  if (mover.needs_upgrade()) return copy_unsold_lots(files, from, to);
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
  const auto stored = cli::empty_before_upgrade(cluster.call(ledger::AskDefaultTerms{}));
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
