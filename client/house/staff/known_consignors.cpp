#include "client/house/staff/known_consignors.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "client/remote/slices.hpp"
#include "common/house/sale/parties.hpp"
#include "common/requests/ledger.hpp"
#include "common/wire/people/messages.hpp"

namespace gavel::staff {
namespace {

cli::ClusterResult<std::set<people::PersonId>> consignors_of_current_sales(cli::Cluster& cluster) {
  const auto sales = cluster.current_sales();
  if (!sales) return cli::fail(sales.error());
  std::set<people::PersonId> consignors;
  for (const directory::Sale& listed : *sales) {
    if (listed.archived) continue;
    const auto lots = cli::RemoteSale(cluster, listed).catalogue();
    if (!lots) return cli::fail(lots.error());
    auto parties = cli::RemoteSale(cluster, listed).parties();
    if (!parties) return cli::fail(parties.error());
    const sale::Roster roster(*std::move(parties));
    for (const sale::LotEntry& lot : *lots) {
      if (lot.terms.billing.ownership != sale::Ownership::consigned) continue;
      consignors.insert(people::id_in(lot.terms.seller));
      if (const SaleParty* seller = roster.seller(lot.terms.seller)) consignors.insert(seller->key.person);
    }
  }
  return consignors;
}

}  // namespace

cli::ClusterResult<std::set<people::PersonId>> consignors_among(cli::Cluster& cluster,
                                                                const std::vector<const people::Person*>& people) {
  if (const auto ready = cluster.require_level(ledger::AskSettledPeople::kSince); !ready)
    return cli::fail(ready.error());
  auto known = consignors_of_current_sales(cluster);
  if (!known) return known;
  std::vector<people::PersonId> ids;
  for (const people::Person* person : people) {
    ids.push_back(person->id);
    ids.insert(ids.end(), person->merged_ids.begin(), person->merged_ids.end());
  }
  for (const auto& slice : cli::slices_of(ids, people::kPage)) {
    const auto settled = cluster.call(ledger::AskSettledPeople{slice});
    if (!settled) return cli::fail(settled.error());
    known->insert(settled->people.begin(), settled->people.end());
  }
  const auto is_known = [&known](people::PersonId id) { return known->contains(id); };
  std::set<people::PersonId> consignors;
  for (const people::Person* person : people)
    if (is_known(person->id) || std::ranges::any_of(person->merged_ids, is_known)) consignors.insert(person->id);
  return consignors;
}

}  // namespace gavel::staff
