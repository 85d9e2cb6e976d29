// Reads the bank accounts of many people.
#pragma once

#include <map>
#include <set>

#include "client/remote/cluster.hpp"
#include "common/wire/people/bank_accounts.hpp"

namespace gavel::staff {

using BankAccounts = std::map<people::PersonId, people::BankAccountNow>;

/// Has an entry for each ID. It is empty if the person is unknown or has no account.
cli::ClusterResult<BankAccounts> read_bank_accounts(cli::Cluster& cluster, const std::set<people::PersonId>& ids);

}  // namespace gavel::staff
