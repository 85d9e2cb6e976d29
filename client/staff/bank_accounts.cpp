#include "client/staff/bank_accounts.hpp"

#include <utility>

#include "client/remote/slices.hpp"
#include "common/requests/payouts.hpp"

namespace gavel::staff {

cli::ClusterResult<BankAccounts> read_bank_accounts(cli::Cluster& cluster, const std::set<people::PersonId>& ids) {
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
