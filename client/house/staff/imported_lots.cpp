#include "client/house/staff/imported_lots.hpp"

#include <utility>

#include "common/house/ledger/fingerprint.hpp"

namespace gavel::staff {
namespace {

using KnownLots = std::vector<handover::MatchingLot>;

/// Returns false if the sale does not respond.
bool find_known_lots(cli::Cluster& cluster, GroupId group, const std::vector<const sale::LotTerms*>& lots,
                     KnownLots& found) {
  for (std::size_t next = 0; next < lots.size();) {
    handover::AskMatchingLots ask;
    while (next < lots.size() && ask.fingerprints.size() < handover::kFingerprintsPerQuery)
      ask.fingerprints.push_back(sale::fingerprint_of(*lots[next++]));
    const auto outcome = cluster.connection().query(group, wire::encode_as<handover::Question>(ask));
    const wire::Decoded<handover::Answer> answer(outcome.body);
    const auto* page = answer.get_if<handover::MatchingLots>();
    if (page == nullptr) return false;
    found.insert(found.end(), page->lots.begin(), page->lots.end());
  }
  return true;
}

Phrase status_of_known(const handover::MatchingLot& lot) {
  if (!lot.moved_to) return phrase("is {0}", words_for(lot.state));
  return lot.moved_to->empty() ? phrase("has moved to the shop") : phrase("has moved to sale {0}", *lot.moved_to);
}

Phrase known_lots_in_brief(const std::vector<Phrase>& lots) {
  constexpr std::size_t kShown = 10;
  Phrase list;
  for (std::size_t i = 0; i < std::min(lots.size(), kShown); ++i) list.append(lots[i], ", ");
  return lots.size() > kShown ? phrase("{0} and {1} more", list, lots.size() - kShown) : list;
}

}  // namespace

void remark_on_known_lots(cli::Cluster& cluster, const std::string& sale_id, office::Comparison& plan) {
  std::vector<const sale::LotTerms*> added;
  for (const office::CatalogueLine& line : plan.lines)
    if (line.finding == office::Finding::added && !line.lot.seller.empty()) added.push_back(&line.lot);
  if (added.empty()) return;
  const auto sales = cluster.sales();
  if (!sales)
    return plan.remarks.push_back(phrase("cannot search the other sales for these lots: {0}", sales.error().message));
  KnownLots known;
  for (const directory::Sale& other : *sales)
    if (!other.archived && other.id != sale_id && !find_known_lots(cluster, other.group, added, known))
      plan.remarks.push_back(
          phrase("cannot search sale {0} for these lots. Check that it offers none of them", other.id));

  std::vector<Phrase> moving;
  std::vector<Phrase> conflicting;
  for (const sale::LotTerms* lot : added) {
    const auto [unsold, conflict] = sale::origin_of(*lot, sale_id, false, known);
    if (unsold != nullptr) moving.push_back(phrase("{0} (from {1}/{2})", lot->number, unsold->sale, unsold->lot));
    if (conflict != nullptr)
      conflicting.push_back(
          phrase("{0} ({1}/{2} {3})", lot->number, conflict->sale, conflict->lot, status_of_known(*conflict)));
  }
  if (!moving.empty())
    plan.remarks.push_back(
        phrase("the import moves these unsold lots out of their earlier sales: {0}", known_lots_in_brief(moving)));
  if (!conflicting.empty())
    plan.remarks.push_back(
        phrase("these lots could sell twice, because another lot has the same seller, title and description: {0}. If "
               "it is the same object, omit its row or withdraw one of the two lots",
               known_lots_in_brief(conflicting)));
}

cli::ClusterResult<sale::Done> remove_picture(cli::RemoteSale& sale, const std::string& lot, const std::string& seen,
                                              const std::string& reason) {
  // A change to any other lot is a conflict too, and the browser uploads to several lots at once.
  constexpr int kMostAttempts = 10;
  for (int attempt = 1;; ++attempt) {
    const auto view = sale.view();
    if (!view) return cli::fail(view.error());
    const auto found = sale.call(sale::AskCatalogue{lot, true});
    if (!found) return cli::fail(found.error());
    sale::LotTerms terms = found->lots.at(0).terms;
    if (terms.picture != seen) return sale::Done{};
    terms.picture.clear();
    terms.picture_hash.clear();
    auto done = sale.call(sale::PutLot{terms, reason, view->edition});
    if (done || done.error().code != "edit_conflict"_code || attempt == kMostAttempts) return done;
  }
}

}  // namespace gavel::staff
