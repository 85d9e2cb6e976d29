// Changes that only a draft allows. For admins.
#pragma once

#include <string>

#include "client/remote/house/remote_sale.hpp"

namespace gavel::staff {

cli::ClusterResult<bool> is_draft_sale(cli::Cluster& cluster, const std::string& id);

/// Every amount keeps its figure.
cli::ClusterResult<void> set_draft_currency(cli::Cluster& cluster, cli::RemoteSale& draft, Currency currency);

/// Deletes the lots, and archives the empty draft, which frees its replicas. Its ID stays taken. It fails if the
/// catalogue no longer has that edition.
cli::ClusterResult<void> delete_draft(cli::Cluster& cluster, cli::RemoteSale& draft,
                                      std::optional<std::uint64_t> edition);

}  // namespace gavel::staff
