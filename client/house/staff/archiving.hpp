// Archives a sale, for the CLI and for HTTP.
#pragma once

#include "client/remote/house/remote_sale.hpp"

namespace gavel::staff {

/// The reply's message is a warning if the sale has hammer prices that no settlement will pay out.
cli::ClusterResult<sale::Done> archive_sale(cli::Cluster& cluster, cli::RemoteSale& remote, bool unsettled);

}  // namespace gavel::staff
