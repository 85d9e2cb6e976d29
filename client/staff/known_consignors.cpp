#include "client/staff/known_consignors.hpp"

#include <utility>
#include <vector>

#include "client/remote/ledger_queries.hpp"
#include "common/sale/parties.hpp"

namespace gavel::staff {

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

cli::ClusterResult<bool> is_known_consignor(cli::Cluster& cluster, const people::Person& person,
                                            const std::set<people::PersonId>& current) {
  std::vector<people::PersonId> ids = person.merged_ids;
  ids.push_back(person.id);
  for (const people::PersonId id : ids) {
    if (current.contains(id)) return true;
    const auto statements = cli::read_statements(cluster, {.person = id});
    if (!statements) return cli::fail(statements.error());
    for (const ledger::Statement& one : *statements)
      if (is_for_consignor(one.document.kind)) return true;
  }
  return false;
}

}  // namespace gavel::staff
