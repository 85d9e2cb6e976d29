// Reads and sets the closing date of the books.
#pragma once

#include "client/remote/cluster.hpp"
#include "common/wire/ledger/closing.hpp"

namespace gavel::staff {

cli::ClusterResult<ledger::ClosedPeriod> closed_period(cli::Cluster& cluster);
/// An empty `last_day` removes the closing date. `seen` is as in ledger::SetClosingDate.
cli::ClusterResult<ledger::ClosedPeriod> close_books(cli::Cluster& cluster, const std::string& last_day,
                                                     const std::optional<std::string>& seen);

}  // namespace gavel::staff
