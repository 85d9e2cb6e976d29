#include "client/house/staff/seller_links.hpp"

#include <algorithm>
#include <set>
#include <utility>

#include "client/remote/house/people_queries.hpp"
#include "common/house/sale/parties.hpp"

namespace gavel::staff {

cli::ClusterResult<std::multimap<std::string, std::string>> names_of_linked_sellers(
    cli::Cluster& cluster, cli::RemoteSale& sale, const std::vector<sale::LotEntry>& lots) {
  std::set<people::PersonId> ids;
  std::vector<people::PersonRef> refs;
  for (const sale::LotEntry& lot : lots)
    if (const people::PersonId id = people::id_in(lot.terms.seller); id != 0 && ids.insert(id).second)
      refs.push_back({.id = id});
  std::multimap<std::string, std::string> names;
  if (refs.empty()) return names;
  const auto parties = sale.parties();
  if (!parties) return cli::fail(parties.error());
  const auto records = cli::find_people(cluster, refs);
  if (!records) return cli::fail(records.error());
  for (std::size_t i = 0; i < refs.size(); ++i) {
    const people::Person& person = records->at(i);
    const std::string seller = people::name_for(refs[i].id);
    for (const std::string& name : {person.details.name, person.details.company, person.staff.reference})
      if (!name.empty()) names.emplace(seller, name);
    for (const SaleParty& party : *parties)
      if (const people::PersonId linked = party.key.person;
          party.paddle == 0 && linked != 0 && (linked == refs[i].id || linked == person.id))
        names.emplace(seller, party.name);
  }
  return names;
}

cli::ClusterResult<std::vector<sale::LotEntry>> catalogue_with_linked_sellers(cli::RemoteSale& sale) {
  auto lots = sale.catalogue();
  if (!lots) return lots;
  auto parties = sale.parties();
  if (!parties) return cli::fail(parties.error());
  const sale::Roster roster(*std::move(parties));
  for (sale::LotEntry& lot : *lots)
    if (const SaleParty* seller = roster.seller(lot.terms.seller);
        seller != nullptr && seller->key.kind == PartyKind::person &&
        std::ranges::count(seller->former, PartyKind::name, &PartyKey::kind) > 0)
      lot.terms.seller = people::name_for(seller->key.person);
  return lots;
}

}  // namespace gavel::staff
