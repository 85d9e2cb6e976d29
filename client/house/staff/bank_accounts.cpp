#include "client/house/staff/bank_accounts.hpp"

#include <utility>

#include "client/remote/slices.hpp"
#include "common/requests/payouts.hpp"

namespace gavel::staff {

cli::ClusterResult<BankAccounts> read_bank_accounts(cli::Cluster& cluster, const std::set<people::PersonId>& ids) {
  // An upgraded node would respond, but the next step of the same job could reach one that refuses.
  if (!ids.empty())
    if (const auto ready = cluster.require_level(level_of(Feature::paged_books)); !ready)
      return cli::fail(ready.error());
  BankAccounts all;
  for (const auto& some : cli::slices_of(ids, people::kMaxBankAccounts)) {
    auto page = cluster.call(people::AskBankAccounts{some});
    if (!page) return cli::fail(page.error());
    page->accounts.resize(some.size());  // A cluster that has no people yet gives an empty response.
    for (std::size_t i = 0; i < some.size(); ++i) all[some[i]] = std::move(page->accounts[i]);
  }
  return all;
}

}  // namespace gavel::staff
