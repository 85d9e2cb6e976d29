#include "client/remote/party_calls.hpp"

namespace gavel::cli {

ClusterResult<std::vector<SaleParty>> parties_in(Cluster& cluster, SaleCalls& sale) {
  std::vector<SaleParty> all;
  if (!has(cluster.connection().client().level(), Feature::party_ids)) return all;
  sale::AskParties ask;
  do {
    const auto page = sale.ask<sale::Parties>(ask);
    if (!page) return fail(page.error());
    all.insert(all.end(), page->parties.begin(), page->parties.end());
    ask.from = page->next;
  } while (ask.from != 0);
  return all;
}

}  // namespace gavel::cli
