// Changes consignors' standing terms. A new commission also applies to lots that are sold but not settled, so staff
// choose for each such sale whether it does.
#pragma once

#include <optional>
#include <vector>

#include "client/remote/cluster.hpp"
#include "common/house/ledger/books.hpp"
#include "common/wire/ledger/office.hpp"
#include "common/wire/ledger/standing_terms.hpp"

namespace gavel::staff {

/// What new standing terms would change in one sale.
struct CommissionChange {
  wire::Doubt doubt = {};
  std::vector<ledger::PutAgreement> agreements = {};  ///< They keep the present commissions.
};

/// Nothing if every sold, unsettled lot keeps its commission. `wanted` is sorted by person.
std::optional<CommissionChange> commission_change_in(ledger::Books books, const ledger::StandingTermsList& wanted);

/// Call it before the first write. Resolves the doubt of each sale together with the task's `other_doubts`, and then
/// stores an agreement wherever the answer keeps the old commission.
cli::ClusterResult<void> resolve_commissions(cli::Cluster& cluster, std::vector<ledger::StandingTerms> wanted,
                                             wire::Doubts other_doubts = {});

cli::ClusterResult<ledger::OfficeDone> set_standing_terms(cli::Cluster& cluster,
                                                          const ledger::SetStandingTerms& command);

}  // namespace gavel::staff
