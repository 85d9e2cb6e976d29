// The part of an import of people that only admins may do: consignors' bank accounts and standing commissions.
#pragma once

#include "client/house/office/people/person_import.hpp"
#include "client/house/staff/progress.hpp"
#include "client/remote/house/people_queries.hpp"
#include "common/wire/ledger/standing_terms.hpp"

namespace gavel::staff {

/// Compares the rows with what is stored, and adds the changes to the plan. No bank account is replaced or removed.
cli::ClusterResult<void> plan_payee_details(cli::Cluster& cluster, office::PeoplePlan& plan);

/// The new commissions of the people who are already stored.
std::vector<ledger::StandingTerms> changed_commissions(const std::vector<office::PersonLine>& lines);

/// Stores the changes. New people's lines must have their IDs.
cli::ClusterResult<void> save_payee_details(cli::Cluster& cluster, const std::vector<office::PersonLine>& lines,
                                            const Progress& progress);

}  // namespace gavel::staff
