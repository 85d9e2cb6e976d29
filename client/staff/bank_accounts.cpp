#include "client/staff/bank_accounts.hpp"

#include <utility>

#include "common/requests/payouts.hpp"

namespace gavel::staff {

cli::ClusterResult<BankAccounts> read_bank_accounts(cli::Cluster& cluster, const std::set<people::PersonId>& ids) {
  BankAccounts all;
  for (auto next = ids.begin(); next != ids.end();) {
    people::AskBankAccounts ask;
    while (next != ids.end() && ask.people.size() < people::kMaxBankAccounts) ask.people.push_back(*next++);
    auto page = cluster.call(ask);
    if (!page) return cli::fail(page.error());
    page->accounts.resize(ask.people.size());  // A cluster that has no people yet gives an empty response.
    for (std::size_t i = 0; i < ask.people.size(); ++i) all[ask.people[i]] = std::move(page->accounts[i]);
  }
  return all;
}

}  // namespace gavel::staff
